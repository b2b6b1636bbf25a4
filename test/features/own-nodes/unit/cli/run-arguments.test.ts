import assert from "node:assert/strict";
import { test } from "node:test";
import {
  readRunArguments,
  runOptions,
} from "../../../../../src/features/own-nodes/cli/run-arguments.ts";
import { subcommand } from "../../../../../src/hosts/cli/subcommand.ts";

/** What the line asks for, or else the exit code and all that is printed. */
async function read(line: string): Promise<unknown> {
  let asked: unknown;
  let printed = "";
  const print = (text: string) => void (printed += text);
  const { start } = subcommand({
    name: "run",
    options: runOptions,
    help: "the help",
    run(parsed) {
      asked = readRunArguments(parsed);
      return Promise.resolve(0);
    },
  });
  const terminal = { out: print, err: print, version: () => Promise.resolve("") };
  const exitCode = await start(line.split(" "), terminal);
  return asked ?? `${exitCode}\n${printed}`;
}

test("all words after -- are the command, also those that look like our options", async () => {
  assert.deepEqual(
    await read("--wire udp --nodes 5 --task 3 --seconds 1.5 --faults --seed 0 -- go --help -- x"),
    {
      flags: { wire: "udp", nodes: 5, task: 3, command: ["go", "--help", "--", "x"] },
      seconds: 1.5,
      hasFaults: true,
      seed: 0,
      out: undefined,
      isJson: false,
      isVerbose: false,
    },
  );
  assert.equal(await read("--help"), "0\nthe help");
});

test("a wrong argument gets a sentence that names it", async () => {
  const cases = [
    ["--wire tcp", /^--wire must be one of maelstrom, .*, not tcp$/],
    ["--nodes 0", /^--nodes needs a whole number from 1 to \d+, not 0$/],
    ["--nodes 2.5", /^--nodes needs/],
    ["--nodes 1000", /^--nodes needs/],
    ["--seed x", /^--seed needs/],
    ["--seconds 0", /^--seconds needs/],
    ["--seconds soon", /^--seconds needs .* not soon$/],
    ["--out run.txt", /\.rafttrace file$/],
    ["--format xml", /text or json, not xml$/],
    ["--fault", /^Unknown option '--fault'$/],
    ["python3 node.py", /a COMMAND goes after --/],
    ["--faults --", /^name a COMMAND after --$/],
  ] as const;
  for (const [line, sentence] of cases) {
    const result = await read(line);
    assert(typeof result === "string", line);
    const [exitCode, first = "", ...rest] = result.split("\n");
    assert.match(first.slice("raft-lab: ".length), sentence);
    assert.deepEqual([exitCode, ...rest], ["2", "See raft-lab run --help.", ""]);
  }
});
