import assert from "node:assert/strict";
import { test } from "node:test";
import { readOwnNodesArguments } from "../../../../../src/hosts/cli/run/run-arguments.ts";

const read = (line: string) => readOwnNodesArguments(line.split(" "));

test("all words after -- are the command, also those that look like our options", () => {
  assert.deepEqual(read("--wire udp --nodes 5 --seconds 1.5 --faults --seed 0 -- go --help -- x"), {
    flags: { wire: "udp", nodes: 5, command: ["go", "--help", "--", "x"] },
    seconds: 1.5,
    hasFaults: true,
    seed: 0,
    out: undefined,
    isJson: false,
  });
  assert.equal(read("--help"), null);
});

test("a wrong argument gets a sentence that names it", () => {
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
    ["python3 node.py", /a COMMAND stands after --/],
    ["--faults --", /^name a COMMAND after --$/],
  ] as const;
  for (const [line, sentence] of cases) {
    const answer = read(line);
    assert(typeof answer === "string", line);
    assert.match(answer, sentence);
  }
});
