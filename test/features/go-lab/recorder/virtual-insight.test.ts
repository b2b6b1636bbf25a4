/** The prints and the variables of the stand-in lab in virtual time. All runs share one build. */
import assert from "node:assert/strict";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Run } from "../../../../src/run/index.ts";
import { BuildCache, findGo, seedText } from "../../../../src/features/go-lab/index.ts";
import { oneRunSource } from "../../../../src/features/go-lab/one-run-source.ts";
import { openRun, runMetadataOf, saveRun } from "../../../../src/sources/saved/index.ts";
import { recogniseVariables, variablesAfter, type Variables } from "../../../../src/trace/index.ts";
import { changedLab, raftFileChanges } from "./changed-lab.ts";

const statements = {
  made: 'DPrintf("S%d is made", me)',
  asked: 'rf.say("is asked in term %d", args.Term)',
  leads: 'DPrintf("S%d leads", rf.me)',
};

const seed = {
  number: 1,
  faults: "own",
  isRace: false,
  identity: "abcd",
  test: "TestRestart2C",
} as const;

const builds = new BuildCache();
let [go, root] = ["", ""];
let seen: Awaited<ReturnType<typeof ran>>;

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const inside = raftFileChanges([
    ["\tapplied     *sync.Cond\n", "$&\textra sample\n"],
    ["\tgo rf.tick()\n", `\trf.extra.fill(rf)\n\t${statements.made}\n$&`],
    ["reply *RequestVoteReply) {\n", `$&\t${statements.asked}\n`],
    ["\t\t\t\trf.role = leader\n", `$&${statements.leads}\nrf.extra.job = &working{&rf.me}\n`],
  ]);
  const debug = ["raft/util.go", "Debug = false", "Debug = true"] as const;
  root = await changedLab([...inside, debug], ["insight.go"]);
  seen = await ran({});
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

async function ran(environment: Readonly<Record<string, string>>) {
  let [output, schedule] = ["", ""];
  const options = {
    folder: join(root, "raft"),
    run: seed.test,
    go,
    seed,
    environment,
    onOutput: (text: string) => void (output += text),
    onSchedule: (text: string) => void (schedule = text),
  };
  const run = new Run(oneRunSource(options, builds));
  const result = await run.start(new AbortController().signal);
  return { run, result, output, schedule, events: run.history.events(0, run.history.count) };
}

/** The variables of a node after each of its changes. */
function* statesOf(node: string | null): Generator<Variables> {
  let variables: Variables = new Map();
  for (const event of seen.events) {
    if (event.kind !== "variablesChanged" || event.node !== node) continue;
    variables = variablesAfter(variables, event.changes);
    yield variables;
  }
}

test("the run is the same without insight, and prints the same", async () => {
  const blind = await ran({ RAFTLAB_INSIGHT: "0" });
  assert.deepEqual([seen.result.exitCode, seen.result.missing], [0, []]);
  assert.notEqual(seen.schedule, "");
  assert.equal(seen.schedule, blind.schedule);
  assert(!blind.events.some(({ kind }) => kind === "printed" || kind === "variablesChanged"));
  const [own, other] = [seen, blind].map(({ output }) => output.match(/S\d .{1,40}/g)?.toSorted());
  assert.deepEqual(own, other);
  const prints = seen.events.filter((event) => event.kind === "printed");
  assert(prints.length > 0 && prints.every(({ text }) => own?.includes(text)));
});

test("a print has its node, and the line that called the wrapper", async () => {
  const lines = (await readFile(join(root, "raft", "raft.go"), "utf8")).split("\n");
  const prints = seen.events.filter((event) => event.kind === "printed");
  for (const { node, text } of prints) assert.equal(node, `n${/^S(\d) /.exec(text)?.[1]}`, text);
  const locations = prints.map(({ file, line }) => `${file} ${lines[line - 1]?.trim()}`);
  const expected = Object.values(statements).map((statement) => `raft.go ${statement}`);
  assert.deepEqual(new Set(locations), new Set(expected));
});

test("a print stands at its moment: after the deciding vote, and before the first heartbeat", () => {
  const print = seen.events.find((each) => each.kind === "printed" && each.text.endsWith("leads"));
  assert(print !== undefined);
  const [change, role] = seen.events.slice(print.seq + 1).filter(({ node }) => node === print.node);
  assert(change?.kind === "variablesChanged" && role?.kind === "roleChanged");
  assert.equal(role.role, "leader");
  assert(role.time - print.time < 0.1);
  const earlier = seen.events.slice(0, print.seq).filter((event) => event.kind === "sent");
  assert(earlier.some(({ message }) => message.kind === "RequestVoteReply"));
  assert(!earlier.some(({ message }) => message.kind === "AppendEntries"));
});

test("values of every kind are read, but no locks, channels, timers or peers", () => {
  const [first] = statesOf("n1");
  assert.deepEqual(Object.fromEntries(first ?? []), {
    me: "1",
    isDead: "false",
    role: "follower",
    currentTerm: "0",
    votedFor: "-1",
    log: "1 item",
    start: "0",
    snapshot: "0 bytes",
    commitIndex: "0",
    lastApplied: "0",
    nextIndex: "[0, 0, 0]",
    matchIndex: "[0, 0, 0]",
    "extra.name": '"a \\"b\\""',
    "extra.ratio": "0.5",
    "extra.timeout": "150ms",
    "extra.weather": "rainy",
    "extra.calls": "-3",
    "extra.isAwake": "true",
    "extra.boxed": '"sleepy"',
    "extra.nobody": "nil",
    "extra.short": "[true, false]",
    "extra.long": "40 items",
    "extra.byPeer": "{0: 5, 1: 7}",
    "extra.job": "resting",
    "extra.job.naps": "2",
  });
});

test("nextIndex follows the entries, and only what changes is written", () => {
  const elected = seen.events.find((each) => each.kind === "roleChanged" && each.role === "leader");
  const change = seen.events[(elected?.seq ?? 0) - 1];
  assert(change?.kind === "variablesChanged");
  assert.deepEqual(Object.fromEntries(change.changes), {
    role: "leader",
    nextIndex: "[1, 1, 1]",
    "extra.job": "working",
    "extra.job.naps": null,
    "extra.job.done": change.node.slice(1),
  });
  const lists = [...statesOf(change.node)].map((each) => recogniseVariables(each).nextIndex?.value);
  assert(lists.some((list) => list?.includes(2)));
});

test("a diagnosis quotes the variables that it is about", async () => {
  const { result } = await ran({ RAFT_BREAK: "majority-holds-committed" });
  const quote = /\. Just before that, on node \d, matchIndex was \[[\d, ]{7}\]$/;
  assert.match(result.diagnoses[0]?.cause?.text ?? "", quote);
});

test("a saved run has the prints, the variables and the seed", async () => {
  const path = join(root, "run.rafttrace");
  await saveRun(seen.run.history, path, runMetadataOf(seen.run));
  assert((await readFile(path, "utf8")).startsWith('{"rafttrace":4}\n'));
  const opened = await openRun(path);
  assert(opened.kind === "run" && opened.problem === null);
  const about = { kind: "recording", test: seed.test, seed: seedText(seed) };
  assert.deepEqual(opened.run.description.about, about);
  assert.deepEqual(opened.history.events(0, opened.history.count), seen.events);
});
