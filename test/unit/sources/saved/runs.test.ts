import assert from "node:assert/strict";
import {
  appendFile,
  mkdtemp,
  readdir,
  readFile,
  rm,
  stat,
  symlink,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import type { Listener } from "../../../../src/cluster/index.ts";
import { citeRule } from "../../../../src/rules/index.ts";
import { History } from "../../../../src/run/history/index.ts";
import { findingOf } from "../../../support/findings.ts";
import { runSeed } from "../../../../tools/fuzz/index.ts";
import {
  openRun,
  RunStorage,
  saveRun,
  type RunMetadata,
} from "../../../../src/sources/saved/index.ts";
import { encodeEvent } from "../../../../src/sources/saved/codec/codec.ts";
import type { NodeHappening, TraceEvent } from "../../../../src/trace/index.ts";
import {
  fairWeather,
  RandomGenerator,
  Simulator,
} from "../../../../src/sources/simulator/index.ts";
import { paperTiming } from "../../../../src/raft/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import { observedRun, ObservedRunBuilder } from "../../../support/observed-run.ts";
import { historyOf, simulateRun } from "../../run/history/runs.ts";
import { longTest } from "../../../support/long-test.ts";

// Tests that a run can be saved to a file and opened again, even if the end of the file is missing.

const about: RunMetadata = {
  members: [{ id: "n1", name: "node1", address: "127.0.0.1:8000" }],
  date: 1_700_000_000_000,
  run: { kind: "scenario", name: "figure-8" },
};

async function folderOf(context: TestContext): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-runs-"));
  context.after(() => rm(folder, { recursive: true }));
  return folder;
}

/** The history of a file that holds a run, and why it ends early. */
async function opened(path: string) {
  const found = await openRun(path);
  assert(found.kind === "run", found.kind === "refused" ? found.problem.text : "");
  return found;
}

async function refusal(path: string, text: string): Promise<string> {
  await writeFile(path, text);
  const found = await openRun(path);
  assert.equal(found.kind, "refused");
  return `${found.problem?.kind}: ${found.problem?.text}`;
}

function assertSame(one: History, other: History): void {
  assert.deepEqual([one.start, one.count], [other.start, other.count]);
  assert.deepEqual(one.events(0, one.count), other.events(0, other.count));
  for (const seq of [one.start.seq + 100, one.count]) {
    const [here, there] = [one.moment(seq), other.moment(seq)];
    assert.deepEqual([here.states, here.inFlight], [there.states, there.inFlight]);
  }
}

test("a run that was saved is opened as it was", async (context) => {
  const path = join(await folderOf(context), "run.rafttrace");
  const run = historyOf(simulateRun(3, 60).events);
  const shares: number[] = [];
  await saveRun(run, path, about, { progress: (share) => shares.push(share) });
  const found = await opened(path);
  assertSame(found.history, run);
  assert.deepEqual([found.about, found.problem], [about, null]);
  assert.equal(shares.at(-1), 1);
});

longTest(
  "so is one that has forgotten its beginning, and no check finds fault with it",
  async (context) => {
    const path = join(await folderOf(context), "run.rafttrace");
    // Tries seeds until a run has a copy of a message whose original had already arrived.
    let copies = 0;
    for (let seed = 1; copies === 0; seed++) {
      const events: TraceEvent[] = [];
      runSeed(seed, (event) => events.push(event), { profile: "replays" });
      const run = historyOf(events, 512);
      if (run.start.seq === 0) continue;
      await saveRun(run, path, about);
      const { history, verdicts } = await opened(path);
      assertSame(history, run);
      assert.deepEqual(history.findings, []);
      assert.equal(verdicts.get("committed-stays")?.kind, "notJudged");
      copies += (await readFile(path, "utf8")).split('"record":"landed"').length - 1;
    }
  },
);

longTest("what a check finds in a run it finds again when the run is opened", async (context) => {
  const path = join(await folderOf(context), "run.rafttrace");
  const { events } = simulateRun(3, 60);
  const last = events.at(-1);
  const leader = events.find((event) => event.kind === "roleChanged" && event.role === "leader");
  assert(last !== undefined && leader?.kind === "roleChanged");
  const [seq, node] = [last.seq + 1, leader.node === "n1" ? "n2" : "n1"];
  const run = historyOf([...events, { ...leader, seq, time: last.time, node }]);
  await saveRun(run, path, about);
  const { findings } = (await opened(path)).history;
  assert(findings.some(({ code, at }) => code === "election-safety" && at.seq === seq));
});

test("whoever stops saving or opening a run leaves no trace of it", async (context) => {
  const folder = await folderOf(context);
  const path = join(folder, "run.rafttrace");
  const run = historyOf(simulateRun(3, 60).events);
  const [saving, opening] = [new AbortController(), new AbortController()];
  const isAborted = { name: "AbortError" };
  const stopped = saveRun(run, path, about, {
    signal: saving.signal,
    progress: () => saving.abort(),
  });
  await assert.rejects(stopped, isAborted);
  assert.deepEqual(await readdir(folder), []);
  await saveRun(run, path, about);
  opening.abort();
  await assert.rejects(openRun(path, { signal: opening.signal }), isAborted);
});

test("a file that holds no run is refused with a sentence", async (context) => {
  const path = join(await folderOf(context), "run.rafttrace");
  assert.equal(await refusal(path, ""), "empty: The file is empty.");
  assert.equal(
    await refusal(path, "PK\u0003\u0004\n"),
    "foreign: Line 1 does not begin a run that Raft Lab has saved.",
  );
  assert.equal(
    await refusal(path, '{"rafttrace":5}\n{"kind":"better"}\n'),
    "newer: Line 1 begins a trace of version 5, and this version of Raft Lab reads 1 to 4.",
  );
  assert.equal(await refusal(path, '{"rafttrace":2}\n'), "empty: The file contains no events.");
  assert.match(
    await refusal(path, '{"rafttrace":2}\n{"record":"node"}\n'),
    /^damaged: Line 2 is damaged \(.+\)\. Nothing of the run can be shown without it\.$/,
  );
});

test("what a scenario found fault with is saved, as bookmarks are, and what a check found is found again", async (context) => {
  const path = join(await folderOf(context), "run.rafttrace");
  const run = historyOf(simulateRun(3, 60).events);
  const at = run.eventBefore(400) ?? assert.fail();
  const failure = {
    ...citeRule("scenario", "scenario"),
    certainty: "proved",
    text: "Line 6.",
    details: "n2 leads",
    at,
    because: [],
  } as const;
  run.addFinding(failure);
  run.addFinding(findingOf("log-matching", "This is no longer so.", at));
  const bookmarks = [0, 7, run.count].map((seq) => ({ seq, text: `event ${seq}` }));
  await saveRun(run, path, about, { bookmarks });
  const found = await opened(path);
  assert.deepEqual([found.history.findings, found.bookmarks], [[failure], bookmarks]);
});

test("a damaged run is shown up to the damage, and a torn one up to its last whole line", async (context) => {
  const path = join(await folderOf(context), "run.rafttrace");
  const run = historyOf(simulateRun(3, 60).events);
  await saveRun(run, path, about);
  const lines = (await readFile(path, "utf8")).split("\n");
  const damaged = lines.with(502, (lines[502] ?? "").replace(":", ""));
  await writeFile(path, damaged.join("\n"));
  const found = await opened(path);
  assert.equal(found.history.count, 500);
  assert.deepEqual(found.problem, {
    kind: "damaged",
    line: 503,
    text: "Line 503 is damaged (not JSON). The run ends before it.",
  });

  const half = lines.slice(0, 601).join("\n");
  await writeFile(path, half.slice(0, -10));
  const torn = await opened(path);
  assert.equal(torn.history.count, 598);
  assert.deepEqual(torn.problem, {
    kind: "torn",
    line: 601,
    text: "Line 601 is incomplete, as after a crash. The run ends before it.",
  });
  await writeFile(path, half);
  assert.deepEqual((await opened(path)).problem, null);
});

test("a byte order mark, Windows' ends of lines and version 1 do no harm", async (context) => {
  const path = join(await folderOf(context), "run.rafttrace");
  const { events } = simulateRun(3, 20);
  const lines = ['\ufeff{"rafttrace":1}', ...events.map(encodeEvent), ""];
  await writeFile(path, lines.join("\r\n"));
  const found = await opened(path);
  assertSame(found.history, historyOf(events));
  assert.deepEqual([found.about, found.problem], [null, null]);
  assert.deepEqual(
    found.members.map(({ id, name }) => `${id} ${name}`),
    ["n1 node1", "n2 node2", "n3 node3", "n4 node4", "n5 node5"],
  );
  const again = join(path, "../again.rafttrace");
  await saveRun(found.history, again, { members: found.members, date: null, run: null });
  assert.deepEqual((await opened(again)).members, found.members);
});

const withLinks = { skip: process.platform === "win32" && "links need rights" };

test("a link leads to the run that it names", withLinks, async (context) => {
  const folder = await folderOf(context);
  const [path, link] = [join(folder, "run.rafttrace"), join(folder, "link.rafttrace")];
  const run = historyOf(simulateRun(3, 20).events);
  await saveRun(run, path, about);
  await symlink(path, link);
  assertSame((await opened(link)).history, run);
});

test("a run that was saved as version 2 is opened for ever", async () => {
  const path = join(import.meta.dirname, "../../../fixtures/runs/version-2.rafttrace");
  const { about: said, history, problem, verdicts } = await opened(path);
  assert.deepEqual(
    [problem, history.start.seq, history.count, said?.run],
    [null, 2560, 3081, { kind: "scenario", name: "Messages come twice" }],
  );
  const state = history.moment(3081).states.get("n1");
  assert.deepEqual([state?.commitIndex, state?.currentTerm], [80, 8]);
  assert.deepEqual(
    history.findings.map(({ code, details, at }) => [code, details, at.seq]),
    [["scenario", "n2 leads", 3075]],
  );
  assert([...verdicts.values()].every(({ kind }) => kind !== "broken"));
});

/** A storage whose cluster has these listeners. */
function storageOf(
  history: History,
  folder: string,
  { limit, listeners = new Set() }: { limit?: number; listeners?: Set<Listener> } = {},
): RunStorage {
  const subscribe = (listener: Listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  return new RunStorage({
    cluster: { subscribe },
    history,
    path: join(folder, "run.rafttrace"),
    previousPath: join(folder, "run before.rafttrace"),
    about,
    ...(limit !== undefined && { limit }),
    failed: (error) => assert.fail(String(error)),
  });
}

/** Lets something happen to a node, and tells the listeners of its cluster. */
function happen(run: History, listeners: Set<Listener>, happening: NodeHappening): void {
  const event = { seq: run.count, time: run.end, node: "n1", ...happening };
  run.take(event);
  for (const listener of listeners) listener(event);
}

longTest(
  "a run that is kept can be opened at any time, and the one before it, too",
  async (context) => {
    const folder = await folderOf(context);
    const path = join(folder, "run.rafttrace");
    const { events } = simulateRun(3, 60);
    const run = new History();
    const storage = storageOf(run, folder);
    for (const event of events) {
      run.take(event);
      if (event.seq % 400 !== 7) continue;
      await storage.save();
      assertSame((await opened(path)).history, run);
    }
    await storage.close();
    assertSame((await opened(path)).history, run);

    const next = historyOf(simulateRun(4, 20).events);
    await storageOf(next, folder).close();
    assertSame((await opened(path)).history, next);
    assertSame((await opened(join(folder, "run before.rafttrace"))).history, run);
  },
);

longTest(
  "a full file loses its older half, and somebody else's words are not read as ours",
  async (context) => {
    const folder = await folderOf(context);
    const path = join(folder, "run.rafttrace");
    const { events } = simulateRun(3, 200);
    const [run, limit] = [new History(), 200_000];
    const storage = storageOf(run, folder, { limit });
    let begins = 0;
    for (const event of events) {
      run.take(event);
      if (event.seq % 300 !== 0) continue;
      await storage.save();
      assert((await stat(path)).size < 2 * limit);
      const { history, problem } = await opened(path);
      assert.equal(problem, null);
      assert.equal(history.count, run.count);
      assert.deepEqual(history.moment(run.count).states, run.moment(run.count).states);
      if (history.start.seq > begins) begins = history.start.seq;
      if (event.seq % 900 === 0) await appendFile(path, "typed by somebody\n");
    }
    await storage.close();
    assert(begins > 0, "the file never was full");
  },
);

test("what a killed process left behind is removed when the next run is kept", async (context) => {
  const folder = await folderOf(context);
  await writeFile(join(folder, ".run.rafttrace.0123456789abcdef.raft-lab"), "half of a run");
  const storage = storageOf(historyOf(simulateRun(4, 20).events), folder);
  await storage.close();
  assert.deepEqual(await readdir(folder), ["run.rafttrace"]);
});

longTest(
  "a full file drops its older half, also if later events refer to what was in it",
  async (context) => {
    const folder = await folderOf(context);
    const path = join(folder, "run.rafttrace");
    const simulator = new Simulator({
      seed: 5,
      size: 3,
      timing: paperTiming,
      weather: fairWeather,
    });
    const run = new History();
    simulator.subscribe((event) => run.take(event));
    const limit = 400_000;
    const storage = storageOf(run, folder, { limit });
    // The file has a long text once. All events with this text refer to it.
    const long = "a long text ".repeat(12_000);
    const starts = new Set<number>();
    for (let turn = 0; turn < 220; turn++) {
      const value = turn > 100 && turn < 150 && turn % 4 === 0 ? long : turn;
      const command = JSON.stringify({ [`x${turn % 7}`]: value });
      for (let copy = 0; copy < 4; copy++) {
        simulator.act(`s${turn}.${copy}`, { kind: "submit", node: null, command });
      }
      // A node that starts with a long log refers to an earlier log.
      if (turn > 150 && turn % 6 === 0) simulator.act(`c${turn}`, { kind: "crash", node: "n2" });
      if (turn > 150 && turn % 6 === 1) simulator.act(`r${turn}`, { kind: "restart", node: "n2" });
      simulator.runUntil(simulator.now + 20);
      await storage.save();
      if (turn % 8 !== 0) continue;
      const { history, problem, verdicts } = await opened(path);
      const { seq } = history.start;
      starts.add(seq);
      assert.equal(problem, null);
      assert([...verdicts.values()].every(({ kind }) => kind !== "broken"));
      assert.deepEqual(history.events(seq, run.count), run.events(seq, run.count));
      for (const at of [seq, run.count]) {
        const [there, here] = [history.moment(at), run.moment(at)];
        assert.deepEqual([there.states, there.inFlight], [here.states, here.inFlight]);
      }
    }
    await storage.close();
    assert.deepEqual(await readdir(folder), ["run.rafttrace"]);
    assert(starts.size > 5, "the file was not full often enough");
  },
);

longTest(
  "what happens is written within a second, and heartbeats with what comes after them",
  async (context) => {
    context.mock.timers.enable({ apis: ["setTimeout"] });
    const folder = await folderOf(context);
    const path = join(folder, "run.rafttrace");
    const run = historyOf(simulateRun(3, 20).events);
    const listeners = new Set<Listener>();
    const storage = storageOf(run, folder, { listeners });
    const isWhole = async () => (await opened(path)).history.count === run.count;
    const isWrittenAfter = async (seconds: number): Promise<boolean> => {
      context.mock.timers.tick(seconds * 1000);
      await storage.settled();
      return await isWhole();
    };
    const take = (happening: NodeHappening): void => happen(run, listeners, happening);
    assert.equal(await isWrittenAfter(1), true);
    take({ kind: "woke" });
    assert.equal(await isWrittenAfter(60), false);
    take({ kind: "leaderKnown", leaderId: null });
    assert.equal(await isWrittenAfter(1), true);
    for (let count = 0; count < 20_001; count++) take({ kind: "woke" });
    assert.equal(await isWrittenAfter(1), false);
    take({ kind: "leaderKnown", leaderId: null });
    assert.equal(await isWrittenAfter(1), true);
    // A later event does not delay the write.
    take({ kind: "leaderKnown", leaderId: null });
    assert.equal(await isWrittenAfter(0.5), false);
    take({ kind: "leaderKnown", leaderId: null });
    assert.equal(await isWrittenAfter(0.5), true);
    take({ kind: "woke" });
    assert.equal(await isWrittenAfter(1), false);
    await storage.close();
    assert.equal(await isWhole(), true);
    assert.equal(listeners.size, 0);
  },
);

/** Keeps a run, lets it rest until the history has forgotten all work, and closes it after `last`. */
async function savedOverLongRest(context: TestContext, last: NodeHappening) {
  const folder = await folderOf(context);
  const run = historyOf(simulateRun(3, 20).events, 4096);
  const listeners = new Set<Listener>();
  const storage = storageOf(run, folder, { listeners });
  await storage.save();
  const work = run.count;
  for (let count = 0; count < 20_001; count++) happen(run, listeners, { kind: "woke" });
  happen(run, listeners, last);
  await storage.close();
  return { run, work, saved: (await opened(join(folder, "run.rafttrace"))).history };
}

longTest(
  "a long rest before the stop does not push the work out of the saved run",
  async (context) => {
    const { work, saved } = await savedOverLongRest(context, { kind: "woke" });
    assert.deepEqual([saved.start.seq, saved.count], [0, work]);
  },
);

test("work after a long rest is kept, with the past that the history still has", async (context) => {
  const { run, saved } = await savedOverLongRest(context, { kind: "leaderKnown", leaderId: null });
  assertSame(saved, run);
});

longTest(
  "whichever number of a saved run is changed, the file is opened or refused",
  async (context) => {
    const path = join(await folderOf(context), "run.rafttrace");
    await saveRun(historyOf(simulateRun(3, 60).events, 512), path, about);
    const text = await readFile(path, "utf8");
    const numbers = [...text.matchAll(/(?<=[:[,])\d+/g)];
    const random = new RandomGenerator(7);
    const ends = new Set<string>();
    for (let i = 0; i < caseCount(90); i++) {
      // Half of the changes are in the moment at the beginning of the file. It is much shorter than
      // the events, but more can go wrong in it.
      const match = numbers[random.below(i % 2 === 0 ? 400 : numbers.length)];
      assert(match !== undefined);
      const { 0: number, index } = match;
      const other = random.pick([0, 1, Number(number) + 1, 1_000_000]);
      await writeFile(path, text.slice(0, index) + other + text.slice(index + number.length));
      const found = await openRun(path);
      ends.add(found.problem?.kind ?? "whole");
    }
    assert(ends.has("damaged"));
  },
);

test("an opened recording has the same events, findings and field names as the saved one", async (context) => {
  const path = join(await folderOf(context), "recorded.rafttrace");
  const events = observedRun();
  const run = historyOf(events);
  const [at, earlier] = [events[40], events[12]];
  assert(at !== undefined && earlier !== undefined);
  const found = {
    ...citeRule("observed", "log-matching"),
    certainty: "likely",
    text: "n1 says so.",
  } as const;
  run.addFinding({ ...found, method: "AppendEntries", at, because: [earlier] });
  const recording = { kind: "recording", test: "TestBackup3B" } as const;
  await saveRun(run, path, { members: [], date: null, run: recording });
  const read = await opened(path);
  assertSame(read.history, run);
  assert.deepEqual(read.history.findings, run.findings);
  assert.deepEqual(read.history.timeline.chapters, run.timeline.chapters);
  assert.deepEqual([read.about?.run, read.problem], [recording, null]);
});

test("a check that needs events which a recording lacks reports the recording as not checked", async (context) => {
  const path = join(await folderOf(context), "recorded.rafttrace");
  const observer = new ObservedRunBuilder();
  for (const name of ["TestOne", "TestTwo"]) {
    const leader = name === "TestOne" ? "n0" : "n1";
    observer.begin(name, 3);
    observer.elect(leader, 1, ["n2"]);
    observer.tell(leader, "n2", heartbeat);
  }
  const recording = { kind: "recording", test: "all" } as const;
  const save = () =>
    saveRun(historyOf(observer.events), path, { members: [], date: null, run: recording });
  await save();
  // Both tests have a leader in term 1. That breaks no rule, because each test has its own cluster.
  assert.deepEqual((await opened(path)).verdicts.get("election-safety"), { kind: "holds" });
  observer.tell("n0", "n2", heartbeat);
  await save();
  const { verdicts } = await opened(path);
  assert.equal(verdicts.get("election-safety")?.kind, "broken");
  const logs = verdicts.get("log-matching");
  assert(logs?.kind === "notJudged");
  assert(logs.missing.includes("started"));
  const checked = [...verdicts].filter(([, { kind }]) => kind !== "notJudged").map(([id]) => id);
  assert.deepEqual(checked, ["election-safety", "one-vote-per-term"]);
});

test("a recording breaks one-vote-per-term only if the recorder has found two votes", async (context) => {
  const path = join(await folderOf(context), "recorded.rafttrace");
  const observer = new ObservedRunBuilder();
  observer.begin("TestOne", 3);
  observer.elect("n0", 1, ["n2"]);
  // The node votes in term 2, but its reply has the term that it had before.
  observer.tell("n1", "n2", { kind: "RequestVote", term: 2, lastLogIndex: 0, lastLogTerm: 0 });
  observer.tell("n2", "n1", { kind: "RequestVoteReply", term: 1, voteGranted: true });
  const run = historyOf(observer.events);
  const verdict = async () => {
    await saveRun(run, path, { members: [], date: null, run: { kind: "recording", test: "" } });
    return (await opened(path)).verdicts.get("one-vote-per-term")?.kind;
  };
  assert.equal(await verdict(), "holds");
  const at = observer.events.at(-1);
  assert(at !== undefined);
  const cited = citeRule("observed", "one-vote-per-term");
  run.addFinding({ ...cited, certainty: "proved", text: "node 2 votes twice", at, because: [] });
  assert.equal(await verdict(), "broken");
});

const heartbeat = {
  kind: "AppendEntries",
  term: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
} as const;
