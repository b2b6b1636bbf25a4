import assert from "node:assert/strict";
import { test } from "node:test";
import { observedEventKinds } from "../../../src/rules/checks/index.ts";
import { citeRule } from "../../../src/rules/index.ts";
import { excerptOf } from "../../../src/run/history/index.ts";
import { feedEvents, Run, untilAborted, type RunSource } from "../../../src/run/index.ts";
import { parseScenario, runScenario } from "../../../src/sources/scenario/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";
import { sessionOptionsOf } from "../../../src/views/presenter/index.ts";
import { historyOf } from "./history/runs.ts";
import { readFileSync } from "node:fs";
import { join } from "node:path";

const never = new AbortController().signal;

/** A run in which an entry is committed that no majority holds. */
const events = ((): readonly TraceEvent[] => {
  const path = join(import.meta.dirname, "../../../scenarios/without-majority-commits.raft");
  const parsed = parseScenario(readFileSync(path, "utf8"));
  assert(parsed.kind === "scenario");
  const all: TraceEvent[] = [];
  runScenario(parsed.scenario, (event) => all.push(event));
  return all;
})();

/** A run whose source feeds all events, unless `source` says otherwise. */
function runOf(source: Partial<RunSource>): Run {
  return new Run({
    description: { about: null, recorded: "everything" },
    feed: (into, signal) => feedEvents(events, into, signal),
    ...source,
  });
}

async function rulesBrokenIn(source: Partial<RunSource>): Promise<readonly unknown[]> {
  const run = runOf(source);
  const heard: unknown[] = [];
  await run.start(never, { onFinding: ({ rule }) => heard.push(rule) });
  assert.deepEqual(
    heard,
    run.history.findings.map(({ rule }) => rule),
  );
  return heard;
}

test("the checks run over the events of a source, as far as it records what they need", async () => {
  assert((await rulesBrokenIn({})).includes("leader-completeness"));
  const description = { about: null, recorded: observedEventKinds };
  assert(!(await rulesBrokenIn({ description })).includes("leader-completeness"));
});

test("no check runs over a source that brings its own findings", async () => {
  assert.deepEqual(await rulesBrokenIn({ bringsFindings: true }), []);
});

test("a source can begin at a later moment, and name the events of a finding by number", async () => {
  const { events: later, ...beginning } = excerptOf(historyOf(events), 20, []);
  const finding = { ...citeRule("scenario", "scenario"), certainty: "proved", text: "" } as const;
  const run = runOf({
    bringsFindings: true,
    async feed(into, signal) {
      into.begin(beginning);
      await feedEvents(later, into, signal);
      into.note({ ...finding, at: 30, because: [5, 25] });
      into.note({ ...finding, at: 5, because: [] });
    },
  });
  await run.start(never);
  assert.deepEqual([run.history.start.seq, run.history.count], [20, events.length]);
  assert.deepEqual(run.history.findings, [{ ...finding, at: events[30], because: [events[25]] }]);
});

test("an action that has not ended when its run ends is answered as stopped", async () => {
  const asked: unknown[] = [];
  const control = {
    act: (_id: string, action: unknown) => void asked.push(action),
    readTime: () => 0,
  };
  const run = runOf({ control, feed: (_into, signal) => untilAborted(signal) });
  const stopping = new AbortController();
  const ended = run.start(stopping.signal);
  const outcome = run.perform({ kind: "pause" }, never);
  assert.deepEqual([asked, run.isGoingOn], [[{ kind: "pause" }], true]);
  stopping.abort();
  assert.equal(run.isGoingOn, false);
  await ended;
  assert.deepEqual(await outcome, { kind: "stopped" });
});

test("a test whose source fails has ended without a verdict", async () => {
  const description = { about: null, recorded: observedEventKinds, verdict: { outcome: null } };
  const run = runOf({ description, feed: () => Promise.reject(new Error("no Go")) });
  const { source } = sessionOptionsOf(run);
  assert.deepEqual([source().state, source().verdict], ["running", { outcome: null }]);
  await assert.rejects(run.start(never), /no Go/);
  assert.deepEqual([source().state, source().verdict], ["ended", { outcome: "unfinished" }]);
});
