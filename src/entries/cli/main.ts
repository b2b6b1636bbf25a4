#!/usr/bin/env node
/** The command `raft-lab`: shows in a terminal what the editor says about the files of nodes. */
import { readFile, realpath } from "node:fs/promises";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { isMainThread } from "node:worker_threads";
import { hasErrorCode, serveJobs } from "../../platform/node/index.ts";
import { runCommandLine } from "./command-line.ts";
import { errorExitCode } from "../../hosts/cli/failure.ts";
import { cliFeatures } from "./features.ts";

// The command is one file, so its thread runs this file, too.
if (isMainThread) void main();
else
  void serveJobs(Object.fromEntries(cliFeatures.flatMap(({ jobs = {} }) => Object.entries(jobs))));

async function main(): Promise<void> {
  const exitCode = await runCommandLine(process.argv.slice(2), {
    out: printerTo(process.stdout),
    err: printerTo(process.stderr),
    version,
    interrupted,
    ...(process.stdin.isTTY && process.stdout.isTTY ? { ask } : {}),
    markingThread: { module: await programFile(), job: "submissions" },
    searchThread: { module: await programFile(), job: "search" },
    checkThread: { module: await programFile(), job: "testWorker" },
    programFolder: dirname(await programFile()),
    isErrOnScreen: process.stderr.isTTY,
  });
  process.exitCode ??= exitCode;
}

/**
 * A program such as `head` closes our output when it has read enough. That is no error: the printing ends,
 * and the work goes on. But if the output goes to a file on a full disk, the user must learn that it is cut.
 */
function printerTo(stream: NodeJS.WriteStream): (text: string) => void {
  let isOpen = true;
  stream.on("error", (error) => {
    const isCut = isOpen && stream === process.stdout && hasErrorCode(error, "ENOSPC", "EDQUOT");
    isOpen = false;
    if (!isCut) return;
    process.stderr.write("raft-lab: the output cannot be written: the disk is full\n");
    process.exitCode = errorExitCode;
  });
  return (text) => void (isOpen && stream.write(text));
}

/** Ctrl+C and Ctrl+D close the question without an answer. */
function ask(question: string): Promise<string | null> {
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  return new Promise((resolve) => {
    lines.on("close", () => resolve(null));
    lines.question(question, (answer) => {
      resolve(answer);
      lines.close();
    });
  });
}

/** npm installs the command as a link to this file. */
function programFile(): Promise<string> {
  return realpath(process.argv[1] ?? ".");
}

/** From now on, Ctrl+C does not end the process. It aborts the signal, and the command ends by itself. */
function interrupted(): AbortSignal {
  const stopping = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => stopping.abort());
  return stopping.signal;
}

/** Reads the version from the nearest package.json above this program. */
async function version(): Promise<string> {
  let folder = dirname(await programFile());
  for (;;) {
    const text = await readFile(join(folder, "package.json"), "utf8").catch(() => undefined);
    const found = /"version": "([^"]*)"/.exec(text ?? "")?.[1];
    if (found !== undefined) return found;
    if (dirname(folder) === folder) return "unknown";
    folder = dirname(folder);
  }
}
