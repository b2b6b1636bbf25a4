import assert from "node:assert/strict";
import { test } from "node:test";
import { momentOfStatement } from "../../../../../src/run/history/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import { diffValue } from "../../../../../src/views/panel/programs/diff-value.ts";
import {
  allPrintsFilter,
  type PanelPicture,
  type PanelRequest,
  type PrintFilter,
} from "../../../../../src/views/panel/index.ts";
import { applyPanelUpdate, loadingPanelModel } from "../../../../../src/views/panel/model.ts";
import { listLines } from "../../../../../src/views/panel/events/print-list.ts";
import { PanelSession } from "../../../../../src/views/presenter/panel/panel-session.ts";
import { virtualRun, VirtualRunBuilder, virtualSource } from "../../../../support/virtual-run.ts";
import { NodeOutputLines } from "../../../../../src/views/presenter/node-output/node-output-lines.ts";
import { assertWellFormed } from "../../../../support/well-formed.ts";
import { historyOf } from "../../../run/history/runs.ts";

// Tests what the panel shows of a test in virtual time.

/** A page and its host. `ask` returns the page's picture after these requests. */
function panelOf(events: readonly TraceEvent[]) {
  const history = historyOf(events);
  const session = new PanelSession({ history, members: [], source: () => virtualSource });
  let model = loadingPanelModel;
  const ask = (...requests: readonly PanelRequest[]): PanelPicture => {
    for (const request of requests) assert.equal(session.request(request), undefined);
    const update = session.nextUpdate();
    if (update !== undefined) {
      assertWellFormed(update);
      model = applyPanelUpdate(model, update);
    }
    assert(model.picture !== null);
    return model.picture;
  };
  return { history, session, ask, selection: () => model.selection };
}

function listOf(picture: PanelPicture): readonly string[] {
  return listLines(picture, picture.prints?.choice.filter ?? "").map((line) =>
    "text" in line ? line.text : `${line.count} prints`,
  );
}

function choose(choice: Partial<PrintFilter>): PanelRequest {
  return { kind: "choosePrints", choice: { ...allPrintsFilter, ...choice } };
}

function programOf({ detail }: PanelPicture) {
  assert(detail?.kind === "node" && detail.program !== undefined);
  return detail.program;
}

const selectLeader = { kind: "select", selection: { kind: "node", node: "n0" } } as const;

/** Two nodes print 10,000 lines in turn between two events. The moment after `p0` is 5. */
const flood = (() => {
  const observer = new VirtualRunBuilder();
  observer.begin("TestFlood", 2);
  observer.at("n0", { kind: "termChanged", term: 1 });
  for (let at = 0; at < 10_000; at++) {
    observer.print(`n${at % 2}`, `p${at}`, at === 77 ? 9 : 120);
    observer.wait(1);
  }
  observer.at("n0", { kind: "termChanged", term: 2 });
  return observer.events;
})();

test("the node output of a test has its prints, and no line that the program has not printed", () => {
  const history = historyOf(virtualRun());
  const lines = new NodeOutputLines(history, [], { hasOwnLines: true });
  lines.read(() => false);
  assert.deepEqual(
    lines.between(0, lines.end).map(({ seq }) => seq),
    history.prints.all.filter(({ node }) => node !== null).map(({ seq }) => seq),
  );
});

test("thousands of prints are folded, except for those around the moment, and hide no event", () => {
  const picture = panelOf(flood).ask({ kind: "seek", seq: 5005 });
  const near = ["p4996", "p4997", "p4998", "p4999", "p5000", "p5001", "p5002", "p5003"];
  const [first, second] = picture.events.filter(({ icon }) => icon === "term");
  assert.deepEqual(listOf(picture).slice(3), [
    first?.text,
    "4996 prints",
    ...near,
    "4996 prints",
    second?.text,
  ]);
  assert(JSON.stringify(picture).length < 10_000);
});

test("the user can read the prints alone: all, those of a node, or those that match, however far away", () => {
  const { ask } = panelOf(flood);
  const ends = (choice: Partial<PrintFilter>) => {
    const list = listOf(ask(choose({ isAlone: true, ...choice })));
    return [list.length, list[0], list.at(-1)];
  };
  ask({ kind: "seek", seq: 5005 });
  assert.deepEqual(ends({}), [100, "p4941", "p5040"]);
  assert.deepEqual(ends({ node: "n1" }), [100, "p4881", "p5079"]);
  assert.deepEqual(ends({ filter: " Node 1" }), [100, "p4881", "p5079"]);
  assert.deepEqual(ends({ filter: "P999" }), [11, "p999", "p9999"]);
  assert.deepEqual(ends({ filter: "raft.go:9" }), [1, "p77", "p77"]);
  assert.deepEqual(listOf(ask(choose({ filter: "raft.go:9" }))), ["p77"]);
});

test("while a test goes on, each print is in the list once, on a line or in a fold", () => {
  const events = virtualRun();
  const { history, ask } = panelOf(events.slice(0, 4));
  for (const event of events.slice(4)) {
    history.take(event);
    const { prints } = ask();
    const counts = prints?.lines.map((line) => (line.kind === "folded" ? line.count : 1));
    assert.equal(
      counts?.reduce((sum, count) => sum + count, 0),
      history.prints.all.length,
    );
  }
});

test("the timeline has a mark for each print in its lanes, or one for many that are close", () => {
  const { ask } = panelOf(flood);
  const marksIn = (from: number, to: number) => ask({ kind: "lookAtLanes", from, to }).printMarks;
  assert.deepEqual(marksIn(10, 11)?.inLanes, [
    { node: "n0", seq: 15, time: 10, text: "p10", count: 1 },
    { node: "n1", seq: 16, time: 11, text: "p11", count: 1 },
  ]);
  const { times = [], inLanes = [] } = marksIn(0, 10_000) ?? {};
  assert(times.length > 200 && times.length <= 300 && inLanes.length <= 240);
  assert.equal(
    inLanes.reduce((sum, { count }) => sum + count, 0),
    10_000,
  );
});

test("a node's details have its variables, the old values of those that changed last, and its last prints", () => {
  const events = virtualRun();
  const elected = events.findIndex((event) => JSON.stringify(event).includes('"Leader"')) + 1;
  const { ask } = panelOf(events);
  const changedAt = (seq: number) =>
    programOf(ask(selectLeader, { kind: "seek", seq })).variables.flatMap(
      ({ name, value, before }) => (before === null ? [] : [`${name}: ${before} → ${value}`]),
    );
  assert.deepEqual(changedAt(elected - 1), []);
  assert.deepEqual(changedAt(elected + 3), [
    "state: Follower → Leader",
    "term: 0 → 1",
    "nextIndex: [] → [1, 1, 1]",
    "matchIndex: [] → [0, 0, 0]",
  ]);
  assert.equal(programOf(ask()).changed?.seq, elected);
  assert.equal(changedAt(events.length)[0], "commitIndex: 11 → 12");
  assert.deepEqual(
    programOf(ask()).prints.map(({ line }) => line),
    [301, 288, 412],
  );
});

test("the changes of a chosen variable come in pages, and each leads to the first moment with its value", () => {
  const { ask } = panelOf(virtualRun());
  const last = programOf(ask(selectLeader, { kind: "chooseVariable", name: "commitIndex" })).past;
  assert.deepEqual(
    last?.changes.map(({ value }) => value),
    ["8", "9", "10", "11", "12"],
  );
  assert.deepEqual([last.earlier?.count, last.later], [8, null]);
  const first = programOf(ask({ kind: "seek", seq: last.earlier?.seq ?? 0 })).past;
  assert.deepEqual([first?.earlier, first?.later], [null, { count: 5, seq: last.changes[0]?.seq }]);
  const valueAt = (seq: number) =>
    programOf(ask({ kind: "seek", seq })).variables.find(({ name }) => name === "commitIndex")
      ?.value;
  const seq = first?.changes[3]?.seq ?? 0;
  assert.deepEqual([valueAt(seq - 1), valueAt(seq)], ["2", "3"]);
});

test("a change names each line that made it once, and a first value names none", () => {
  const { ask } = panelOf(virtualRun());
  const linesOf = (name: string) =>
    programOf(ask(selectLeader, { kind: "chooseVariable", name }))
      .past?.changes.at(-1)
      ?.lines.map(({ line }) => line);
  assert.deepEqual(["nextIndex", "matchIndex", "me"].map(linesOf), [[287], [98, 286], []]);
});

test("of a list that kept its length, only the changed items stand out", () => {
  const marked = (value: string, before: string) =>
    diffValue(value, before)
      .map(({ text, isChanged }) => (isChanged ? `*${text}*` : text))
      .join("");
  assert.equal(marked("[4, 12, 2]", "[4, 2, 2]"), "[4, *12*, 2]");
  assert.equal(marked("{0: 4, 1: 3}", "{0: 4, 1: 2}"), "{0: 4, *1: 3*}");
  assert.equal(marked("[1, 1]", "[]"), "*[1, 1]*");
  assert.equal(marked('"a, b"', '"a, c"'), '*"a, b"*');
});

test("a leader's own nextIndex and matchIndex are shown only if we know what they mean", () => {
  const peersWith = (values: Record<string, string>, shift: number | null, node = "n0") => {
    const observer = new VirtualRunBuilder();
    observer.begin("TestPeers", 3);
    observer.elect("n0", 1, ["n1"]);
    observer.assign(node, values, shift);
    return panelOf(observer.events)
      .ask()
      .nodes.find(({ id }) => id === node)?.peers;
  };
  const known = { next_idx: "[0, 4, -2]", matchIndex: "[0, 3, -1]" };
  assert.deepEqual(peersWith(known, 1), {
    n1: { nextIndex: 5, matchIndex: 4 },
    n2: { nextIndex: -1, matchIndex: 0 },
  });
  assert.equal(peersWith(known, null), null);
  assert.equal(peersWith(known, 0, "n1"), null);
  assert.equal(peersWith({ ...known, next_idx: "[4, 2]" }, 0), null);
  assert.equal(peersWith({ next_idx: known.next_idx }, 0), null);
});

test("each stop of the debugger selects its node once, and the end of the debugger leaves no note", () => {
  const { session, ask, selection } = panelOf(virtualRun());
  const shown = (picture = ask()) => [
    picture.detail?.kind === "node" && picture.detail.node,
    selection(),
  ];
  const chosen = (node: string) => [node, { kind: "node", node }];
  ask();
  session.followDebugger({ stop: 1, node: "n1", departure: null });
  assert.deepEqual(shown(), chosen("n1"));
  // The user looks at another node, and then sets a value at the same stop.
  ask(selectLeader);
  session.followDebugger({ stop: 1, node: "n1", departure: "It differs." });
  assert.deepEqual(session.selection, selectLeader.selection);
  assert.equal(ask().source.debugging?.departure, "It differs.");
  session.seek(20);
  session.followDebugger({ stop: 2, node: "n2", departure: null });
  assert.deepEqual(shown(), chosen("n2"));
  session.followDebugger(undefined);
  assert.equal(ask().source.debugging, undefined);
});

test("the moment of a statement has the events before it, and the tester's only if they are surely past", () => {
  const observer = new VirtualRunBuilder();
  observer.begin("TestSteps", 2);
  const first = observer.events.length;
  observer.print("n0", "first");
  observer.print(null, "of the tester");
  observer.print("n1", "second");
  const positions = [{ statement: 5, step: 3 }, {}, { statement: 22, step: 20 }];
  const history = historyOf(
    observer.events.map((event) => ({ ...event, ...positions[event.seq - first] })),
  );
  assert.deepEqual(
    [5, 6, 19, 20, 22, 23].map((statement) => momentOfStatement(history, statement) - first),
    [0, 1, 1, 2, 2, 3],
  );
});
