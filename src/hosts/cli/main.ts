#!/usr/bin/env node
/** The command `raft-lab`: shows in a terminal what the editor says about the files of nodes. */
import { readFile, realpath } from "node:fs/promises";
import { dirname, join } from "node:path";
import { run } from "./run.ts";

// A program such as `head` closes our output when it has read enough. That is no error.
process.stdout.on("error", () => process.exit());
void run(process.argv.slice(2), {
  out: (text) => process.stdout.write(text),
  err: (text) => process.stderr.write(text),
  version,
  interrupted,
}).then((code) => {
  process.exitCode = code;
});

/** From now on, Ctrl+C does not end the process. It aborts the signal, and the command ends by itself. */
function interrupted(): AbortSignal {
  const stopping = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => stopping.abort());
  return stopping.signal;
}

/** Reads the version from the nearest package.json above this program. */
async function version(): Promise<string> {
  let folder = dirname(await realpath(process.argv[1] ?? "."));
  for (;;) {
    const text = await readFile(join(folder, "package.json"), "utf8").catch(() => undefined);
    const found = /"version": "([^"]*)"/.exec(text ?? "")?.[1];
    if (found !== undefined) return found;
    if (dirname(folder) === folder) return "unknown";
    folder = dirname(folder);
  }
}
