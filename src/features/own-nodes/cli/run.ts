import { join } from "node:path";
import { counted } from "../../../cluster/index.ts";
import { oneLine, escapeJsonForTerminal } from "../../../sources/file-text/index.ts";
import {
  commandLinesOf,
  findRaftosPythons,
  loadSetup,
  proposeSetup,
  runNameOf,
  setupMistakeText,
  setupName,
  setupOfFlags,
  StartFailure,
  wireNames,
  type Setup,
  type SetupFlags,
} from "../index.ts";
import { embeddedRunName } from "../../../sources/saved/index.ts";
import { exitCodeOf } from "../../../hosts/cli/check/exit-code.ts";
import { errorExitCode, UsageError } from "../../../hosts/cli/failure.ts";
import { subcommand } from "../../../hosts/cli/subcommand.ts";
import { readRunArguments, runOptions, type RunArguments } from "./run-arguments.ts";
import { executeOwnNodes } from "./execute-own-nodes.ts";
import { accountOfRun, ownNodesJson, ownNodesText } from "./own-nodes-report.ts";
import { refuseUnwritable } from "../../../hosts/cli/out-file.ts";
import { saveRunToOutFile } from "../../../hosts/cli/save-run-file.ts";
import type { Terminal } from "../../../hosts/cli/terminal.ts";

const help = `Usage: raft-lab run [--wire W] [--nodes N] [--seconds S] [--faults] [--seed N]
                    [--task N] [--out FILE.rafttrace] [--format text|json] [--verbose]
                    [-- COMMAND…]

run starts your own Raft nodes, in any language, reads the messages between them, and
reports what works and which rules of Raft they break.
Clients write and read, if their protocol is known.
${setupName} in the current folder says how to start a node. Without this file and
without a COMMAND, run starts nothing and prints a proposal for the file.
What the nodes write in their copies of the project is kept in raft-lab-runs.

  --wire W       how the nodes talk: ${wireNames.join(", ")}
  --nodes N      the number of nodes
  --task N       which of the file's "tasks" to start; by default the first
  --seconds S    how long to run after the first election: 10, or with --faults until
                 each step was taken once. A short run leaves out the last steps, and a
                 long one repeats them. Slow elections make the run longer. run waits 30
                 seconds for the first message, and 10 to 30 seconds for a leader
  --faults       cut off the leader and a follower, repeat, lose and delay messages,
                 and restart one node and then all
  --seed N       choose the same faults again. Your nodes keep their own clocks, so the
                 run itself will differ
  --out FILE     save the run as a .rafttrace file, for VS Code, raft-lab report and
                 raft-lab mark. If FILE exists, it is kept under another name
  --format FORM  text or json; with json, the progress goes to stderr
  --verbose      also list what was not read, checked or reached
  -- COMMAND…    the program that is one node, and its arguments. No shell is used.
                 {id}, {port} and {peers} are replaced for each node

--wire, --nodes and COMMAND override the file.

The exit code is 0 if no broken rule is found, and 1 if one is, or if a node
dies of an error. It is 2 if the command or the file is wrong, if the nodes cannot start,
or if FILE cannot be written. It is 3 if no node was seen to lead, if a row says "no", or if
checking was cut off. It is 130 if you stop the command; it then ends all nodes, and still
reports and saves.
`;

const exitCodes = { wrong: errorExitCode, stopped: 130 } as const;

export const runSubcommand = subcommand({
  name: "run",
  options: runOptions,
  help,
  run: (parsed, terminal) => runOwnNodes(readRunArguments(parsed), terminal),
});

async function runOwnNodes(options: RunArguments, terminal: Terminal): Promise<number> {
  const setup = await setupFor(options.flags, options.isJson, terminal);
  if (typeof setup === "number") return setup;
  await refuseUnwritable(options.out);
  const signal = terminal.interrupted?.() ?? new AbortController().signal;
  const seed = options.seed ?? Math.floor(Math.random() * 1_000_000);
  const write = options.isJson ? terminal.err : terminal.out;
  const commands = commandLinesOf(setup).map((line) => `  ${oneLine(line)}\n`);
  const nodes = counted(setup.nodes.length, "node");
  write(
    `Starting ${nodes} on the wire ${setup.wire}, with the seed ${seed}:\n${commands.join("")}\n`,
  );
  let ended;
  try {
    ended = await executeOwnNodes(
      setup,
      { ...options, seed, name: runNameOf(setup) },
      { report: write },
      signal,
    );
  } catch (error) {
    if (!(error instanceof StartFailure)) throw error;
    const lines = error.message.split("\n").map((line) => `${oneLine(line)}\n`);
    terminal.err(`raft-lab: ${lines.join("")}`);
    return exitCodes.wrong;
  }
  terminal.out(options.isJson ? ownNodesJson(ended) : ownNodesText(ended, options.isVerbose));
  const { all = [], chosen = 0 } = setup.tasks ?? {};
  const next = all.find((task) => task > chosen);
  if (next !== undefined)
    write(`This was task ${chosen}. Continue with: raft-lab run --task ${next}\n`);
  const folder = ended.result.kept?.folder;
  // With the run beside them, the files of raftos are all that a report needs.
  if (setup.wire === "raftos" && folder != null)
    await saveRunToOutFile(
      ended.run,
      join(setup.project, folder, embeddedRunName),
      terminal,
      ended.steps,
    );
  if (
    options.out !== undefined &&
    !(await saveRunToOutFile(ended.run, options.out, terminal, ended.steps))
  ) {
    return exitCodes.wrong;
  }
  if (signal.aborted) return exitCodes.stopped;
  return exitCodeOf(accountOfRun(ended));
}

/** Reads the setup of the current folder. Without one, it says why, and returns the exit code. */
async function setupFor(
  flags: SetupFlags,
  isJson: boolean,
  terminal: Terminal,
): Promise<Setup | number> {
  const project = process.cwd();
  let loaded = await loadSetup(project, flags);
  // In `raft-lab run > raft-nodes.jsonc`, the shell makes an empty file before we start.
  const isEmpty = loaded?.kind === "mistaken" && loaded.isEmpty === true;
  if (isEmpty) loaded = undefined;
  if (loaded === undefined && flags.command !== undefined) {
    if (flags.wire === undefined) {
      throw new UsageError(`specify how the nodes communicate: --wire ${wireNames.join("|")}`);
    }
    loaded = setupOfFlags(project, flags);
  }
  if (loaded?.kind === "read") return loaded.setup;
  if (loaded !== undefined) throw new UsageError(...loaded.mistakes.map(setupMistakeText));
  const { text } = await proposeSetup(project, findRaftosPythons);
  terminal.err(
    isEmpty
      ? `raft-lab: ${setupName} was empty, so nothing was started, and a suggested file is printed.\nCheck the suggestion in the file, and run the command again.\n`
      : `raft-lab: this folder has no ${setupName}, so nothing was started. Here is a suggested file.\nCheck it, save it under that name, and run the command again.\n\n`,
  );
  (isJson ? terminal.err : terminal.out)(escapeJsonForTerminal(text));
  return exitCodes.wrong;
}
