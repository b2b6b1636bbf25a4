/** Small programs whose result was once wrong. Each runs as in `raft-lab run`, and its text is read. */
import assert from "node:assert/strict";
import { copyFile, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite, test } from "node:test";
import {
  executeOwnNodes,
  type FinishedOwnNodesRun,
} from "../../../../src/features/own-nodes/cli/execute-own-nodes.ts";
import {
  accountOfRun,
  ownNodesText,
} from "../../../../src/features/own-nodes/cli/own-nodes-report.ts";
import type { Run } from "../../../../src/run/index.ts";
import { readSetup } from "../../../../src/features/own-nodes/setup/index.ts";
import { debianPython } from "../../../../tools/setup/python.mjs";

interface Case {
  readonly name: string;
  /** The content of `raft-nodes.jsonc`. */
  readonly setup: object;
  /** A file of the folder `cases`, which is alone in its project. By default node.py. */
  readonly program?: string;
  readonly hasFaults?: boolean;
  /** The length of the series. With `until`, it may be much longer than the case needs. */
  readonly seconds: number;
  /** Stops the run as soon as it holds. `said` is the progress so far. */
  until?(run: Run, said: string): boolean;
  /** `text` is what follows the progress. */
  verify(text: string, ended: FinishedOwnNodesRun): void;
}

const maelstrom = (...flags: readonly string[]) => ({
  wire: "maelstrom",
  command: [debianPython, "node.py", "maelstrom", ...flags],
});

const http = (...flags: readonly string[]) => ({
  wire: "http",
  command: [debianPython, "node.py", "http", "{port}", "{peers}", ...flags],
});

const hasLeader = ({ history }: Run) =>
  [...history.view.nodes.values()].some(({ role }) => role === "leader");

const cases: readonly Case[] = [
  {
    name: "the program without a flag breaks no rule on Maelstrom's wire",
    setup: maelstrom(),
    seconds: 60,
    until: hasLeader,
    verify: (_, ended) => assert.ok(ended.leaders.length > 0 && !accountOfRun(ended).hasError),
  },
  {
    name: "bodies without a type are carried, and show a leader",
    setup: maelstrom("untyped"),
    seconds: 60,
    until: hasLeader,
    verify: (_, ended) => assert.ok(ended.leaders.length > 0 && !accountOfRun(ended).hasError),
  },
  {
    name: "a Python that ignores its environment calls through the router with {peers}",
    setup: { wire: "http", command: http().command.toSpliced(1, 0, "-I") },
    seconds: 60,
    until: hasLeader,
    verify: (_, ended) => assert.ok(ended.leaders.length > 0 && !accountOfRun(ended).hasError),
  },
  {
    name: "a leader that exits with 1 at its twelfth entry breaks a rule, and its last line is shown",
    setup: { ...maelstrom("leader-falls"), copy: true },
    seconds: 120,
    until: ({ history }) => history.findings.length > 0,
    verify(text, ended) {
      assert.ok(accountOfRun(ended).hasError);
      assert.match(text, /^error .* dies with exit code 1\.\n +\| the leader gives up at/m);
      assert.match(
        text,
        /^\n(?:.+\n){5}\n\d of 3 nodes died .*\nExercised: .*\nLeaders: .*\n\nThe failure:\nerror /,
      );
      assert.match(text, /twelfth entry, in <n\d's copy>$/m);
    },
  },
  {
    name: "without a write, the result says that elections work, and points to the client",
    setup: http(),
    seconds: 60,
    until: hasLeader,
    verify(text, ended) {
      assert.ok(!accountOfRun(ended).hasError);
      assert.match(text, /^Elects a leader +yes .*\nReplicates +not tested .* "client" in /m);
      assert.doesNotMatch(text, /Not checked|save and apply/);
    },
  },
  {
    name: "a trial vote under another name accuses nobody",
    setup: maelstrom("sounds-out"),
    seconds: 60,
    until: hasLeader,
    verify(_, ended) {
      const { findings, result } = ended;
      assert.deepEqual(findings, []);
      assert.equal(result.guesses.find(({ name }) => name === "canvass")?.kind, "PreVote");
      assert.doesNotMatch(ownNodesText(ended, true), /What the messages seem to be/);
    },
  },
  {
    name: "a heartbeat with an unknown name shows its leader",
    setup: maelstrom("odd-beat"),
    seconds: 60,
    until: hasLeader,
    verify: (_, ended) => assert.ok(ended.leaders.length > 0 && !accountOfRun(ended).hasError),
  },
  {
    name: "a finding names its message, and guesses no line of code",
    program: "decoy.py",
    setup: { wire: "http", command: [debianPython, "decoy.py", "{index}", "{port}", "{peers}"] },
    seconds: 60,
    until: ({ history }) => history.findings.some(({ rule }) => rule === "old-terms-are-refused"),
    verify(_, { findings }) {
      const finding = findings.find(({ rule }) => rule === "old-terms-are-refused");
      assert.deepEqual([finding?.method, finding?.places], ["AppendEntries", undefined]);
    },
  },
  {
    name: "reads-when-idle: a cut-off leader is asked to read before it gets a write",
    setup: maelstrom("reads-when-idle"),
    hasFaults: true,
    seconds: 120,
    until: ({ history }) => history.findings.length > 0,
    verify: (text) => assert.match(text, /^error .*answered a read/m),
  },
  {
    name: "confirms-alone: a leader that confirms a write alone gets an error, although nobody can read",
    setup: {
      ...http("confirms-alone"),
      client: { write: { call: "PUT /kv/{key}", request: { value: "{value}" } } },
    },
    hasFaults: true,
    seconds: 120,
    until: ({ history }) => history.findings.length > 0,
    verify: (text) => assert.match(text, /^error .*confirmed the write/m),
  },
  {
    name: "the complaint of a leader that rejects each write is quoted",
    setup: {
      ...http("choosy"),
      client: { write: { call: "PUT /kv/{key}", request: { value: "{value}" } } },
    },
    seconds: 60,
    until: ({ history }) =>
      history.events(history.start.seq, history.count).some(({ kind }) => kind === "unanswered"),
    verify: (text) =>
      assert.match(text, /To a write, node\d answered status 400, .*amount is missing/),
  },
  {
    name: "a receipt in the program's own words is learned to confirm a write",
    setup: {
      ...http("plain-receipt"),
      client: { write: { call: "PUT /kv/{key}", request: { value: "{value}" } } },
    },
    seconds: 60,
    until: ({ history }) =>
      history
        .events(history.start.seq, history.count)
        .some((event) => event.kind === "answered" && event.answer.kind === "confirmed"),
    verify: (_, ended) =>
      assert.match(ended.result.clientReading?.lines?.join("") ?? "", /kept at a majority/),
  },
  {
    name: "a write is found by its effect, and shows a leader that commits too early",
    program: "board.py",
    setup: { wire: "http", command: [debianPython, "board.py", "{port}", "{peers}"] },
    hasFaults: true,
    seconds: 120,
    until: ({ history }) => history.findings.some(({ certainty }) => certainty === "proved"),
    verify(text, { findings }) {
      assert.match(text, /"call": "POST \/sticker", "request": \{ "sticker"/);
      const error = findings.find(({ certainty }) => certainty === "proved");
      assert.match(error?.text ?? "", /entry \d+ is committed, but only 1 node of 3/);
    },
  },
];

async function runCase(each: Case, project: string): Promise<FinishedOwnNodesRun> {
  const { program = "node.py", seconds, hasFaults = false } = each;
  await copyFile(join(import.meta.dirname, "cases", program), join(project, program));
  const parsed = readSetup(JSON.stringify(each.setup), project);
  assert.ok(parsed.kind === "read", JSON.stringify(parsed));
  const stopping = new AbortController();
  let said = "";
  const progress = {
    report: (text: string) => void (said += text),
    onChange: (run: Run) => (each.until?.(run, said) === true ? stopping.abort() : undefined),
  };
  const asked = { name: "case", seed: 7, seconds, hasFaults };
  return await executeOwnNodes(parsed.setup, asked, progress, stopping.signal);
}

suite("the result of a run says what happened", { concurrency: 3 }, () => {
  for (const each of cases) {
    void test(each.name, async (context) => {
      const project = await mkdtemp(join(tmpdir(), "raft-lab-case-"));
      context.after(() => rm(project, { recursive: true, force: true }));
      const ended = await runCase(each, project);
      each.verify(ownNodesText(ended), ended);
    });
  }
});
