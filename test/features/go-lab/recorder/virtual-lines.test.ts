/** The lines that ran, in the stand-in lab. All runs but those of the lab that refuses probes share one build. */
import assert from "node:assert/strict";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { SourceLocation } from "../../../../src/rules/index.ts";
import { BuildCache, findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import type { RunnableSeed } from "../../../../src/features/go-lab/request/seed.ts";
import { parseDiagnosis, type TraceEvent } from "../../../../src/trace/index.ts";
import { formatSourceLocation, formatSupportingLine } from "../../../../src/views/wording/index.ts";
import { runsFewerCases } from "../../../support/case-count.ts";
import { changedLab, raftFileChanges } from "./changed-lab.ts";

const isRace = process.env["RAFT_LAB_RACE"] === "1";

const inCode = raftFileChanges([
  ["\tapplied     *sync.Cond\n", "$&\tscribbles scribbles\n"],
  [
    "\tgo rf.tick()\n",
    "\trf.scribbles = scribbles{sorted: []int{3, 2, 1}, byPeer: map[int]int{}}\n$&",
  ],
  ["\trf.currentTerm++\n", '$&\trf.scribble()\n\tif broken == "stumbles" {\nrf.stumble()\n}\n'],
  [
    "\tisOld := rf.adopt(args.Term)\n",
    `\tisNews := broken == "newer term wins" && args.Term > rf.currentTerm
$&	if isNews {
		rf.votedFor, reply.Term, reply.VoteGranted = args.CandidateId, args.Term, true
		rf.persist()
		return
	}
	if broken == "clears the vote" && rf.role == follower {
		rf.forget()
	}
`,
  ],
  [
    "\tif isBehind &&",
    'if broken == "asks a helper" {\nisBehind = rf.isAhead(args.LastLogTerm)\n}\n$&',
  ],
  [
    "func (rf *Raft) wait() {",
    "func (rf *Raft) isAhead(term int) bool {\nreturn term < 0\n}\n\n$&",
  ],
  ["\t\tif reply.Success {", 'if broken == "steps down" {\nrf.role = follower\n}\n$&'],
  ["func (rf *Raft) wait() {", "func (rf *Raft) forget() { rf.votedFor = -1 }\n\n$&"],
]);

/** probed.go has generic code. */
const changes = [...inCode, ["go.mod", "go 1.15", "go 1.18"]] as const;

/** Our import has this name. */
const refusesProbes = raftFileChanges([["func (rf *Raft) wait() {", "var raftlabLines int\n\n$&"]]);

const builds = new BuildCache();
let [go, root, plain] = ["", "", ""];
let seen: Awaited<ReturnType<typeof ran>>;

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  root = await changedLab(changes, ["probed.go"]);
  plain = await changedLab([...changes, ...refusesProbes], ["probed.go"]);
  seen = await ran();
});

after(async () => {
  await builds.close();
  for (const each of [root, plain]) await rm(each, { recursive: true, force: true });
});

async function ran(bug = "", chosen: Partial<RunnableSeed> = {}, more = {}, lab = root) {
  const events: TraceEvent[] = [];
  let [output, schedule] = ["", ""];
  const options = {
    folder: join(lab, "raft"),
    run: ".",
    go,
    isRace,
    seed: { number: 1, faults: "own", test: "TestRestart2C", ...chosen } as const,
    environment: { RAFT_BREAK: bug },
    onEvent: (event: TraceEvent) => void events.push(event),
    onOutput: (text: string) => void (output += text),
    onSchedule: (text: string) => void (schedule = text),
  };
  return { ...(await recordTests({ ...options, ...more }, builds)), events, output, schedule };
}

/** The writes of a run, each with the text of its line. */
async function writesIn(events: readonly TraceEvent[]) {
  const linesIn = async (name: string) => {
    return [name, (await readFile(join(root, "raft", name), "utf8")).split("\n")] as const;
  };
  const files = new Map(await Promise.all(["raft.go", "probed.go"].map(linesIn)));
  return events
    .flatMap((event) => (event.kind === "variablesChanged" ? (event.writes ?? []) : []))
    .map((write) => ({ ...write, code: files.get(write.file)?.[write.line - 1]?.trim() ?? "" }));
}

/** The locations of the first finding of a rule, as a user reads them, but without numbers of lines. */
async function locationsOf(bug: string, rule: string, name: string): Promise<readonly string[]> {
  for (let number = 1; number <= 40; number++) {
    const { findings, diagnoses } = await ran(bug, { number, test: name });
    const locations = findings.find((each) => each.rule === rule)?.places;
    if (locations === undefined) continue;
    for (const each of diagnoses)
      assert.deepEqual(parseDiagnosis(JSON.stringify(each))?.cause, each.cause);
    return locations.flatMap(textsOf).map((text) => text.replace(/\.go:\d{1,4}/, ""));
  }
  return assert.fail(`${rule} is not broken`);
}

function textsOf(location: SourceLocation): readonly string[] {
  const related = (location.related ?? []).map(
    (each) => `${formatSupportingLine(each)}: ${each.code}`,
  );
  return [`${formatSourceLocation(location)}: ${location.code}`, ...related];
}

test("the probes change neither the program nor the run, whichever faults it has", async () => {
  assert.deepEqual([seen.exitCode, seen.missing, seen.findings], [0, [], []], seen.output);
  const kinds = ["harsh", "own"] as const;
  for (const faults of runsFewerCases ? kinds.slice(0, 1) : kinds) {
    const seed = { faults, number: 2, test: "TestManyCommands2C" };
    const [awake, asleep, without] = [
      await ran("", seed),
      await ran("", seed, { environment: { RAFTLAB_INSIGHT: "0" } }),
      await ran("", seed, {}, plain),
    ];
    assert.notEqual(awake.schedule, "");
    assert.deepEqual([asleep.schedule, without.schedule], [awake.schedule, awake.schedule]);
    const added = new Set(["statement", "step", "writes"]);
    const [own, other] = [awake, without].map(({ events }) => {
      return JSON.stringify(events, (key, value: unknown) => (added.has(key) ? undefined : value));
    });
    assert(own === other, "the events differ");
  }
});

test("a Raft that cannot be built with probes runs without them, and the result says so", async () => {
  const { exitCode, missing, events } = await ran("", {}, {}, plain);
  assert.equal(exitCode, 0);
  assert.match(missing.join(), /^The lines that ran are not recorded: .{1,200}raftlabLines/);
  assert(events.some(({ kind }) => kind === "variablesChanged"));
  assert.deepEqual(await writesIn(events), []);
});

test("each change of a variable has the line that made it, however that line writes", async () => {
  const changed = seen.events.filter((event) => event.kind === "variablesChanged");
  for (const { changes: all, writes = [] } of changed) {
    const isFirst = all.some(([name]) => name === "me");
    const names = new Set(writes.map(({ name }) => name));
    // Make's writes are recorded only from readPersist on.
    if (isFirst) assert(names.has("scribbles.sorted") && !names.has("me"));
    else
      assert.deepEqual(
        [...names],
        all.map(([name]) => name),
      );
  }
  const writes = await writesIn(
    changed.filter((each) => each.changes.every(([name]) => name !== "me")),
  );
  const scribbled = writes.filter(({ name }) => name.startsWith("scribbles."));
  assert.equal(new Set(scribbled.map(({ name }) => name)).size, 6);
  for (const { name, index, code } of scribbled) {
    const target = name.slice("scribbles.".length) + (index === undefined ? "" : `[${index}]`);
    assert(code.endsWith(`// writes ${target}`), `${target}: ${code}`);
  }
  for (const { name, code } of writes.filter((each) => !scribbled.includes(each))) {
    assert(code.includes(`rf.${name}`), `${name}: ${code}`);
  }
  const peers = writes.filter(({ name }) => name === "nextIndex").map(({ index }) => index);
  assert.deepEqual(new Set(peers), new Set(["0", "1", "2"]));
});

test("statements are counted alike in each run, and what a node does has the start of its step", async () => {
  assert.deepEqual((await ran()).events, seen.events);
  const own = seen.events.filter((event) => event.node !== null);
  const counts = own.map(({ statement = 0 }) => statement);
  assert.deepEqual(
    counts,
    counts.toSorted((one, other) => one - other),
  );
  for (const { kind, statement = 0, step = 0 } of own) {
    if (kind === "sent" || kind === "saved") assert(step > 0 && step <= statement, kind);
    if (kind === "received" || kind === "applied") assert.equal(step, 0);
  }
  // A voter adopts the term, saves and answers in one step, which begins after the request has arrived.
  const vote = own.find((each) => each.kind === "sent" && each.message.kind === "RequestVoteReply");
  const ofVoter = own.filter(({ node, seq }) => node === vote?.node && seq <= vote.seq);
  const [arrival, ...work] = ofVoter.slice(ofVoter.findIndex(({ kind }) => kind === "received"));
  assert.deepEqual(new Set(work.map(({ step }) => step)), new Set([vote?.step]));
  assert(work.length >= 3 && (arrival?.statement ?? Infinity) < (vote?.step ?? 0));
  // The ticker has slept before each election, so no two of them share a step.
  const elections = (await writesIn(own)).filter(({ code }) => code === "rf.currentTerm++");
  assert(elections.length > 1 && elections.every(({ statement, step }) => statement - step < 9));
});

test("a loop that spins is counted, but makes the recording no longer", async () => {
  const { events } = await ran("spins");
  const spins = (await writesIn(events)).filter(({ name }) => name === "scribbles.spins");
  assert(spins.length > 0 && spins.every(({ statement, step }) => statement - step > 300_000));
  assert.equal(
    (await writesIn(events)).length,
    (await writesIn(seen.events)).length + spins.length,
  );
  assert.equal(events.length, seen.events.length);
  assert(spins.length < 9);
});

test("a wrong vote leads to the line that wrote the reply, with its condition", async () => {
  assert.deepEqual(
    await locationsOf("newer term wins", "vote-for-up-to-date-log", "TestBehind2B"),
    [
      "set VoteGranted to true at raft, in RequestVote: rf.votedFor, reply.Term, reply.VoteGranted = args.CandidateId, args.Term, true",
      "under the condition at raft: if isNews {",
    ],
  );
});

test("of two lines that grant a vote, only the one that ran is named", async () => {
  const rule = "vote-for-up-to-date-log";
  const [first, second, ...rest] = await locationsOf(rule, rule, "TestBehind2B");
  assert.equal(first, "set VoteGranted to true at raft, in RequestVote: reply.VoteGranted = true");
  assert.match(second ?? "", /^under the condition at raft: if isFree/);
  assert.deepEqual(rest, []);
});

test("a write in a function that decides nothing is shown at its call", async () => {
  const rule = "majority-holds-committed";
  const locations = await locationsOf(rule, "quorum-holds-committed", "TestBasicAgree2B");
  const at = locations.findIndex((text) => text.startsWith("set"));
  assert.deepEqual(locations.slice(at, at + 3), [
    "set commitIndex to 1 at raft, in Start: rf.commit(rf.last())",
    `under the condition at raft: if broken == "${rule}" {`,
    "through raft, in commit: rf.commitIndex = index",
  ]);
});

test("two votes in a term lead to the line that cleared the first", async () => {
  const locations = await locationsOf(
    "clears the vote",
    "one-vote-per-term",
    "TestManyElections2A",
  );
  assert.deepEqual(locations.slice(0, 2), [
    "set votedFor to -1 at raft, in forget: func (rf *Raft) forget() { rf.votedFor = -1 }",
    "called from raft, in RequestVote: rf.forget()",
  ]);
});

test("an unsaved vote leads to the line that noted it", async () => {
  const [first = ""] = await locationsOf("vote-is-saved", "vote-is-saved", "TestRestart2C");
  assert.match(first, /^set votedFor to \d at raft, in RequestVote: rf\.votedFor = args/);
});

test("an unsaved entry leads to the line that appended it", async () => {
  const [first = ""] = await locationsOf("entries-are-saved", "entries-are-saved", "TestRestart2C");
  assert.match(first, /^set log to 2 items at raft, in AppendEntries: rf\.log = append/);
});

test("a leader that falls silent leads to the line at which it stepped down", async () => {
  assert.deepEqual(await locationsOf("steps down", "leader-sends-heartbeats", "TestBasicAgree2B"), [
    "set role to follower at raft, in send: rf.role = follower",
    'under the condition at raft: if broken == "steps down" {',
  ]);
});

test("a panic on an index has the lines of its stack, and no guess at where the index comes from", async () => {
  const locations = (await ran("stumbles")).diagnoses[0]?.cause?.places ?? [];
  assert.equal(locations.at(-1)?.code, "_ = rf.log[rf.lastApplied]");
  assert(locations.every(({ precision }) => precision === "exact"));
});

test("a wrong vote has the return of the function that has compared the logs, and then the grant", async () => {
  const texts = await locationsOf("asks a helper", "vote-for-up-to-date-log", "TestBehind2B");
  assert.deepEqual(texts.slice(0, 3), [
    "returned at raft, in isAhead: return term < 0",
    "called from raft, in RequestVote: isBehind = rf.isAhead(args.LastLogTerm)",
    "set VoteGranted to true at raft, in RequestVote: reply.VoteGranted = true",
  ]);
});
