import { spawnSync } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";

const virtual = ["--virtual", "--seed", "1", "--run"];

/** In real time, the tests share a process, and the nodes of one test print into the next. */
const runs = {
  election: [...virtual, "^TestReElection..$"],
  figure8: [...virtual, "^TestFigure8..$"],
  several: ["--run", "^Test(BasicAgree|Rejoin|Persist3)..$"],
};

/**
 * Runs tests of the MIT lab in the folder `lab` with its prints switched on. Writes each output and its recording
 * into the folder `savedFolder`. In the last run the nodes save nothing, so the test fails, often with two leaders in a term.
 */
export function recordLogs(lab: string, savedFolder: string, command: string): void {
  const scratch = mkdtempSync(join(tmpdir(), "recorded-logs-"));
  const copy = join(scratch, basename(lab));
  const record = (name: string, words: readonly string[]) => {
    const out = join(savedFolder, `${name}.rafttrace`);
    const { stderr } = spawnSync(
      process.execPath,
      [command, "record", copy, ...words, "--format", "json", "--out", out],
      {
        env: { ...process.env, VERBOSE: "1", DEBUG: "1" },
        timeout: 60_000,
        maxBuffer: 100_000_000,
      },
    );
    writeFileSync(join(savedFolder, `${name}.log`), stderr);
    return stderr.toString();
  };
  try {
    mkdirSync(savedFolder, { recursive: true });
    cpSync(dirname(lab), scratch, { recursive: true });
    changeSources(copy, withPrints);
    for (const [name, words] of Object.entries(runs)) if (!hasPrints(record(name, words))) return;
    changeSources(copy, (source) =>
      source.replace(/^func \(rf \*Raft\) persist\w*\(.*\) \{/gm, "$& return;"),
    );
    record("unsaved", [...virtual, "^TestPersist1..$"]);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** False if nearly all lines are those of Go, of the tester or of the recorder. */
export function hasPrints(output: string): boolean {
  const ofTools =
    /^(?:Recording|Test|PASS|FAIL|ok|exit|raft-lab|=== |--- |labgob|Fatal:|info:|\s+(?:\.\.\. |\S+\.go:)|$)/;
  return output.split("\n").filter((line) => !ofTools.test(line)).length >= 3;
}

function withPrints(source: string): string {
  return source.replace(
    /^(\s*(?:const |var )?\w*(?:debug|verbose)\w*(?: +\w+)? *= *)(false|0)\b/gim,
    (_all, front: string, value: string) => front + (value === "0" ? "1" : "true"),
  );
}

function changeSources(folder: string, changed: (source: string) => string): void {
  for (const name of readdirSync(folder).filter((each) => each.endsWith(".go"))) {
    const file = join(folder, name);
    writeFileSync(file, changed(readFileSync(file, "utf8")));
  }
}
