/**
 * `npm run bench -- logs:large [MEGABYTES [OLDER]]`: compares `raft-lab check` with lnav (Debian: apt install
 * lnav), which indexes the same file. The file is a log of etcd as the journal writes it; then one that is ten
 * times as long; then one that has nothing but elections. OLDER is the `raft-lab.cjs` of another commit, which
 * is then measured, too.
 *
 * The programs run three times, in turn, and the medians of their CPU times count. Only the ratios say
 * something. GNU time (Debian: apt install time) measures them.
 *
 * With `--exports`, it measures exports of both sizes instead, as CSV and as JSON. Each program runs once, without
 * lnav. `right` is 1 if the program has found all leaderships, under the names of their pods.
 */
import { spawnSync } from "node:child_process";
import { mkdtemp, open, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { figuresLine } from "../tools/fuzz/figures.ts";
import { exportLayouts, writeExport } from "./large-export.ts";
import { median } from "./median.ts";

const { values, positionals } = parseArgs({
  options: { exports: { type: "boolean", default: false } },
  allowPositionals: true,
});
const megabytes = Number(positionals[0] ?? 100);
const ids = ["a1a1a1a1a1a1a1a1", "b2b2b2b2b2b2b2b2", "c3c3c3c3c3c3c3c3"] as const;
/** `quietLines` is the number of other lines for each election. */
const logs = [
  { name: `${megabytes}mb`, bytes: megabytes * 1e6, quietLines: 20_000 },
  { name: `${megabytes * 10}mb`, bytes: megabytes * 1e7, quietLines: 20_000 },
  { name: "elections", bytes: megabytes * 1e6, quietLines: 0 },
];

interface Cost {
  readonly seconds: number;
  readonly megabytes: number;
  readonly printed: string;
}

const folder = await mkdtemp(join(tmpdir(), "raft-lab-bench-"));
const path = join(folder, "etcd.log");
const older = positionals[1];
const programs: Readonly<Record<string, () => Cost>> = {
  ...(values.exports ? {} : { lnav: lnavRun }),
  now: () => ownRun(join(import.meta.dirname, "../dist/raft-lab.cjs")),
  ...(older === undefined ? {} : { older: () => ownRun(resolve(older)) }),
};
const figures: Record<string, number> = {};
try {
  await (values.exports ? measureExports() : measurePlainLogs());
} finally {
  await rm(folder, { recursive: true, force: true });
}
console.log(figuresLine(figures));

async function measurePlainLogs(): Promise<void> {
  for (const { name, bytes, quietLines } of logs) {
    await writeLog(bytes, quietLines);
    const costs = [0, 1, 2].flatMap(() =>
      Object.entries(programs).map(([program, run]) => ({ program, cost: run() })),
    );
    const middle = (program: string, of: "seconds" | "megabytes") =>
      median(costs.filter((each) => each.program === program).map(({ cost }) => cost[of]));
    for (const program of Object.keys(programs)) {
      const seconds = middle(program, "seconds");
      figures[`${program}_seconds_${name}`] = rounded(seconds);
      figures[`${program}_memory_mb_${name}`] = Math.round(middle(program, "megabytes"));
      if (program === "lnav") continue;
      figures[`${program}_ratio_${name}`] = rounded(seconds / middle("lnav", "seconds"));
    }
  }
}

async function measureExports(): Promise<void> {
  for (const size of [megabytes, megabytes * 10]) {
    for (const [form, layout] of Object.entries(exportLayouts)) {
      const leaderships = await writeExport(path, layout, size * 1e6);
      for (const [program, run] of Object.entries(programs)) {
        const cost = run();
        const name = `${form}_${size}mb`;
        figures[`${program}_seconds_${name}`] = rounded(cost.seconds);
        figures[`${program}_memory_mb_${name}`] = Math.round(cost.megabytes);
        figures[`${program}_right_${name}`] = Number(
          cost.printed.includes(`Leaders: ${leaderships} leaderships (etcd-`),
        );
      }
    }
  }
}

function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}

function ownRun(program: string): Cost {
  return costOf([process.execPath, program, "check", path], process.env);
}

/** Runs lnav with a new home folder, so that it remembers nothing of the run before. */
function lnavRun(): Cost {
  const env = { ...process.env, HOME: join(folder, `home-${performance.now()}`) };
  return costOf(["lnav", "-n", "-c", ";select count(*) from syslog_log", path], env);
}

/** The command runs in the folder of the log, because lnav writes its samples where it runs. */
function costOf(command: readonly string[], env: NodeJS.ProcessEnv): Cost {
  const { stdout, stderr, status, error } = spawnSync("time", ["-f", "cost %U %S %M", ...command], {
    cwd: folder,
    env,
    encoding: "utf8",
    stdio: ["ignore", values.exports ? "pipe" : "ignore", "pipe"],
  });
  // An older command may misread an export, or find nothing in it.
  const isMisread = values.exports && (status === 1 || status === 3);
  if (status !== 0 && !isMisread)
    throw new Error(`${command.join(" ")} failed: ${error?.message ?? stderr}`);
  const [, user, system, kilobytes] = /^cost (\S+) (\S+) (\d+)$/m.exec(stderr) ?? [];
  return {
    seconds: Number(user) + Number(system),
    megabytes: Number(kilobytes) / 1000,
    printed: values.exports ? stdout : "",
  };
}

async function writeLog(bytes: number, quietLines: number): Promise<void> {
  const file = await open(path, "w");
  let [line, written, term] = [0, 0, 4];
  while (written < bytes) {
    let text = "";
    for (let i = 0; i < 5_000; i++) {
      line++;
      const date = new Date(Date.UTC(2025, 2, 2) + line * 37);
      const head = `Mar ${String(date.getUTCDate()).padStart(2)} ${date.toISOString().slice(11, 19)} host-a etcd[901]: `;
      if (quietLines > 0)
        text += `${head}finished scheduled compaction at ${line} (took ${line % 97}.3ms), ${"x".repeat(line % 60)}\n`;
      if (quietLines === 0 || line % quietLines === 0)
        text += election(++term)
          .map((args) => `${head}${args}\n`)
          .join("");
    }
    written += (await file.write(text)).bytesWritten;
  }
  await file.close();
}

function election(term: number): readonly string[] {
  const [leader, voter] = [ids[term % 3] ?? ids[0], ids[(term + 1) % 3] ?? ids[1]];
  return [
    `${leader} became candidate at term ${term}`,
    `${leader} received MsgVoteResp from ${voter} at term ${term}`,
    `${leader} became leader at term ${term}`,
  ];
}
