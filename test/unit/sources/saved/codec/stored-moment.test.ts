import assert from "node:assert/strict";
import { test } from "node:test";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import {
  decodeTrace,
  TraceDecoder,
  TraceEncoder,
  type TraceMetadata,
} from "../../../../../src/sources/saved/codec/codec.ts";
import type { Moment, TraceEvent } from "../../../../../src/trace/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { longTest } from "../../../../support/long-test.ts";
import { virtualRun } from "../../../../support/virtual-run.ts";
import { historyOf, runWithMembershipChanges, simulateRun } from "../../../run/history/runs.ts";

// A trace may begin with any moment. Read back, the moment must be the same.

const about: TraceMetadata = {
  members: [{ id: "n1", name: "node1", address: "127.0.0.1:8000" }],
  date: 1_700_000_000_000,
  run: { kind: "simulation", recipe: { seed: 7, actions: [[1, { kind: "crash" }]] } },
};

function written(from: Moment, events: readonly TraceEvent[]): readonly string[] {
  const encoder = new TraceEncoder();
  const lines = [...encoder.beginning(about, from)];
  for (const event of events) lines.push(...encoder.event(event));
  return lines.filter((line) => line !== "");
}

function read(lines: readonly string[]) {
  const decoder = new TraceDecoder();
  const events = lines.flatMap((line) => decoder.take(line) ?? []);
  return { about: decoder.about, from: decoder.from, events, problems: decoder.problems };
}

/** The moment with only the members that its type names. Views have more. */
function plain(moment: Moment): Moment {
  const nodes = [...moment.view.nodes].map(([id, node]) => {
    const { snapshot: _, ...seen } = { snapshot: null, ...node };
    return [id, seen] as const;
  });
  return { ...moment, view: { ...moment.view, nodes: new Map(nodes) } };
}

longTest("a trace that begins with any moment of a stormy run is read back as it was", () => {
  for (let seed = 0; seed < caseCount(40); seed++) {
    const { events } = simulateRun(seed, 30, true);
    const history = historyOf(events);
    const random = new RandomGenerator(seed);
    for (let i = 0; i < 4; i++) {
      const from = history.moment(1 + random.below(events.length));
      const rest = events.slice(from.seq, from.seq + 20);
      const decoded = read(written(from, rest));
      assert.deepEqual(decoded, { about, from: plain(from), events: rest, problems: [] });
    }
  }
});

longTest("so is one of a cluster whose members change", () => {
  const { events } = runWithMembershipChanges();
  const history = historyOf(events);
  for (let seq = 1; seq <= events.length; seq += Math.ceil(events.length / caseCount(200))) {
    const from = history.moment(seq);
    assert.deepEqual(read(written(from, [])).from, plain(from), `moment ${seq}`);
  }
});

test("so is one of a test in virtual time, with the variables of its nodes", () => {
  const from = historyOf(virtualRun()).moment(100);
  assert.equal(from.view.nodes.get("n0")?.variables?.get("state"), "Leader");
  assert.deepEqual(read(written(from, [])).from, plain(from));
});

test("the logs of all nodes take little more room than one", () => {
  const { events } = simulateRun(3, 200);
  const { view } = historyOf(events).moment(events.length);
  const entries = written(historyOf(events).moment(events.length), []).flatMap(
    (line) => line.match(/"command":/g) ?? [],
  ).length;
  const longest = Math.max(...[...view.nodes.values()].map(({ log }) => log.length));
  assert(longest > 50);
  assert(entries < 2 * longest, `${entries} entries written, ${longest} in the longest log`);
});

test("a moment without one of its lines is no moment, or one that says so", () => {
  const { events } = simulateRun(5, 30);
  const lines = written(historyOf(events).moment(events.length), []);
  for (const [at, line] of lines.entries()) {
    if (!line.includes('"record":"log"')) continue;
    const { problems } = decodeTrace(lines.toSpliced(at, 1).join("\n"));
    assert(problems.length > 0, line);
  }
});
