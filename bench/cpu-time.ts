import { readFileSync } from "node:fs";
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { GoLab, RecordOptions } from "../src/features/go-lab/index.ts";
import { writePlainOverlay } from "../src/features/go-lab/instrument/overlay.ts";
import { goTest, runGo } from "../src/features/go-lab/running/run-tests.ts";
import { prepareServers } from "../src/features/go-lab/running/server-processes.ts";

/** The time of this process and of the programs that have ended. */
export function cpuSeconds(): number {
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)?.split(" ") ?? [];
  return fields.slice(11, 15).reduce((sum, each) => sum + Number(each), 0) / 100;
}

/** The CPU time of plain tests, up to their first failure. A script around them notes it. */
export async function measurePlainRun(lab: GoLab, options: RecordOptions, scratch: string) {
  const config = { ...options, onOutput() {} };
  const plain = await mkdtemp(join(scratch, "plain-"));
  const servers = lab.shape === "processes" ? await prepareServers(lab, plain) : undefined;
  for (const build of servers?.builds ?? []) await runGo(["build", ...build], lab.root, config);
  const timer = join(plain, "timer");
  const move = servers === undefined ? "" : `cd '${servers.testFolder}'`;
  const script = `#!/usr/bin/env bash\n${move}\n"$@"\ncode=$?\nLC_ALL=C\ntimes > "$0.out"\nexit $code\n`;
  await writeFile(timer, script, { mode: 0o755 });
  const overlay = await writePlainOverlay(lab, plain);
  const flags = overlay === undefined ? [] : ["-overlay", overlay];
  flags.push("-vet=off", "-failfast", "-timeout=20m", "-exec", timer);
  const exitCode = await goTest(lab, options, flags, config);
  // The shell writes the time of the programs in its second line, like `0m1.250s 0m0.310s`.
  const [, line = ""] = (await readFile(`${timer}.out`, "utf8")).split("\n");
  const times = line.split(" ").map((time) => time.split("m").map(Number.parseFloat));
  const spent = times.reduce((sum, [minutes = 0, rest = 0]) => sum + 60 * minutes + rest, 0);
  return { seconds: spent, hasFailed: exitCode !== 0 };
}
