import assert from "node:assert/strict";
import { test } from "node:test";
import {
  applyPanelUpdate,
  applyPictureChange,
  loadingPanelModel,
  withSelection,
  type PanelModel,
} from "../../../../src/views/panel/model.ts";
import { withEvent } from "../../../../src/views/panel/events/event-filter.ts";
import type {
  EventLine,
  PanelPicture,
  PictureChange,
} from "../../../../src/views/panel/protocol/protocol.ts";
import { readSavedState } from "../../../../src/views/panel/saved-state.ts";
import { diagnosis } from "../../../support/diagnoses.ts";
import { flight, node, picture } from "./pictures.ts";

const line = (seq: number): EventLine => ({ seq, time: seq, icon: "note", text: "", section: "" });

test("a node that changed takes its place; the others stay the same objects", () => {
  const before = picture([node("n1"), node("n2"), node("n3")]);
  const after = applyPictureChange(before, { nodes: [node("n2", { currentTerm: 2 })] });
  assert.deepEqual(
    after.nodes.map(({ id, currentTerm }) => [id, currentTerm]),
    [
      ["n1", 1],
      ["n2", 2],
      ["n3", 1],
    ],
  );
  assert.equal(after.nodes[0], before.nodes[0]);
  assert.equal(after.flights, before.flights);
  assert.equal(after.timeline, before.timeline);
});

test("a node that comes stands where it belongs among the members, one that leaves is gone", () => {
  const before = picture([node("n1"), node("n2")]);
  const { members } = picture([node("n2"), node("n3")]);
  const after = applyPictureChange(before, { members, nodes: [node("n3", { currentTerm: 3 })] });
  assert.deepEqual(
    after.nodes.map(({ id, currentTerm }) => [id, currentTerm]),
    [
      ["n2", 1],
      ["n3", 3],
    ],
  );
  assert.equal(after.nodes[0], before.nodes[1]);
  assert.equal(after.members, members);
});

test("a change that names nothing changes nothing", () => {
  const before = picture([node("n1")], { flights: [flight(1)] });
  assert.deepEqual(applyPictureChange(before, {}), before);
});

test("a message that landed has its end, and is forgotten a while later", () => {
  const clock = (time: number) => ({ ...picture([]).clock, time });
  const sent = applyPictureChange(picture([]), { flights: [flight(1)], clock: clock(10) });
  assert.deepEqual(sent.flights, [flight(1)]);
  assert.deepEqual(sent.messages, [flight(1)]);
  const landed = applyPictureChange(sent, { landed: [1], clock: clock(100) });
  assert.deepEqual(landed.flights[0]?.end, { time: 100, how: "received" });
  assert.deepEqual(landed.messages[0]?.end, { time: 100, how: "received" });
  const later = applyPictureChange(landed, { clock: clock(3000) });
  assert.deepEqual(later.flights, []);
  assert.equal(later.messages.length, 1);
});

test("a lost message keeps its own end when it is let go", () => {
  const end = { time: 40, how: "cut" as const };
  const before = applyPictureChange(picture([]), { flights: [flight(1, { end })] });
  assert.deepEqual(applyPictureChange(before, { landed: [1] }).flights[0]?.end, end);
});

test("events follow on those that are there; none stands twice; the oldest go", () => {
  let after = picture([], { events: [line(1), line(2)] });
  after = applyPictureChange(after, { events: [line(2), line(3)] });
  assert.deepEqual(
    after.events.map(({ seq }) => seq),
    [1, 2, 3],
  );
  after = applyPictureChange(after, {
    events: Array.from({ length: 900 }, (_, at) => line(at + 4)),
  });
  assert.equal(after.events.length, 300);
  assert.equal(after.events.at(-1)?.seq, 903);
});

test("the timeline grows at its end and forgets what ended before its start", () => {
  const stretch = (from: number, term: number) => ({ from, what: "follower" as const, term });
  const before = picture([], {
    timeline: {
      start: 0,
      forgotten: 0,
      end: 10,
      leaders: [{ seq: 0, leader: "node1", term: 1, from: 0 }],
      marks: [],
      lanes: { n1: [stretch(0, 1)] },
    },
  });
  const { timeline } = applyPictureChange(before, {
    timeline: {
      start: 60,
      forgotten: 512,
      end: 90,
      leaders: [{ seq: 0, leader: "node1", term: 2, from: 50 }],
      lanes: { n1: [stretch(50, 2)], n2: [stretch(55, 2)] },
    },
  });
  assert.deepEqual(timeline, {
    start: 60,
    forgotten: 512,
    end: 90,
    leaders: [{ seq: 0, leader: "node1", term: 2, from: 50 }],
    marks: [],
    lanes: { n1: [stretch(50, 2)], n2: [stretch(55, 2)] },
  });
});

test("an opened picture of the same run keeps what is selected; a closed one forgets everything", () => {
  const selection = { kind: "node", node: "n1" } as const;
  const opened = applyPanelUpdate(
    { ...loadingPanelModel, run: "a", selection },
    { kind: "opened", run: "a", picture: picture([]) },
  );
  assert.equal(opened.phase, "open");
  assert.equal(opened.selection, selection);
  const closed = applyPanelUpdate(opened, { kind: "closed", why: "noCluster" });
  assert.deepEqual(closed, { ...loadingPanelModel, phase: "closed", closedBecause: "noCluster" });
});

test("another run begins without what was selected in the one before", () => {
  const selection = { kind: "message", id: 7 } as const;
  const before = { ...loadingPanelModel, run: "a", selection };
  const update = { kind: "opened", picture: picture([]) } as const;
  assert.equal(applyPanelUpdate(before, { ...update, run: "a" }).selection, selection);
  assert.equal(applyPanelUpdate(before, { ...update, run: "b" }).selection, null);
});

test("a seed that runs again keeps the selected node, or selects the node at fault", () => {
  const ofSeed = (seed: string): PanelPicture => {
    const about = { kind: "recording", test: diagnosis.test, seed } as const;
    const members = ["n0", "n1", "n2"].map((id) => ({ id, name: id, address: "" }));
    const plain = picture([]);
    return { ...plain, members, source: { ...plain.source, about, diagnoses: [diagnosis] } };
  };
  const selectedAfter = (selection: PanelModel["selection"], seed: string) =>
    applyPanelUpdate(
      { ...loadingPanelModel, run: "a", picture: ofSeed("7"), selection },
      { kind: "opened", run: "b", picture: ofSeed(seed) },
    ).selection;
  const first = { kind: "node", node: "n0" } as const;
  assert.equal(selectedAfter(first, "7"), first);
  assert.deepEqual(selectedAfter({ kind: "message", id: 7 }, "7"), { kind: "node", node: "n2" });
  assert.deepEqual(selectedAfter(first, "8"), { kind: "node", node: "n2" });
});

test("a diagnosis selects the node at fault when it comes, and only then", () => {
  const members = ["a", "b", "c"].map((id) => ({ id, name: id, address: "" }));
  const running = { ...picture([]), members };
  const source = { ...running.source, diagnoses: [diagnosis] };
  const selection = { kind: "node", node: "a" } as const;
  const update = { kind: "changed", change: { source } } as const;
  const failed = applyPanelUpdate(
    { ...loadingPanelModel, run: "a", picture: running, selection },
    update,
  );
  assert.deepEqual(failed.selection, { kind: "node", node: "c" });
  assert.equal(applyPanelUpdate({ ...failed, selection }, update).selection, selection);
  const reopened = { kind: "opened", run: "a", picture: { ...running, source } } as const;
  assert.equal(
    applyPanelUpdate({ ...loadingPanelModel, run: "a", selection }, reopened).selection,
    selection,
  );
});

test("a change before anything was opened is of no use", () => {
  assert.equal(
    applyPanelUpdate(loadingPanelModel, { kind: "changed", change: {} }),
    loadingPanelModel,
  );
});

test("a refusal is kept until the next picture", () => {
  const opened = applyPanelUpdate(loadingPanelModel, {
    kind: "opened",
    run: "a",
    picture: picture([]),
  });
  const refused = applyPanelUpdate(opened, { kind: "refused", text: "no" });
  assert.equal(refused.refusal, "no");
  assert.equal(
    applyPanelUpdate(refused, { kind: "opened", run: "a", picture: picture([]) }).refusal,
    null,
  );
});

test("what an earlier page has kept is read back; anything else counts as nothing", () => {
  const selection = { kind: "entry", index: 3 };
  assert.deepEqual(readSavedState({ selection }), { run: null, selection });
  const saved = { run: "a", selection: null };
  assert.deepEqual(readSavedState({ ...saved, hadCluster: true }), saved);
  for (const raw of [undefined, null, 3, {}, { selection: { kind: "node" } }, { selection: 1 }]) {
    assert.deepEqual(readSavedState(raw), { run: null, selection: null });
  }
});

test("the event at which one stands has its place in the list, and stands there once", () => {
  const lines = [line(1), line(4), line(9)];
  const seqs = (seq: number) => withEvent(lines, line(seq)).map((each) => each.seq);
  assert.deepEqual(seqs(4), [1, 4, 9]);
  assert.deepEqual(seqs(6), [1, 4, 6, 9]);
  assert.deepEqual(seqs(12), [1, 4, 9, 12]);
  assert.equal(withEvent(lines, null), lines);
});

test("the story shows a new selection until the user acts, but follows a message through its steps", () => {
  const detail = { kind: "node", node: "n1", entries: [], earlier: 0, state: [] } as const;
  const running = { ...picture([node("n1")]), detail };
  const paused = { ...running, clock: { ...running.clock, runs: false } };
  const isNewAfter = (
    shown: PanelPicture,
    selection: PanelModel["selection"],
    change: PictureChange,
  ) => {
    const opened = applyPanelUpdate(loadingPanelModel, {
      kind: "opened",
      run: "1",
      picture: shown,
    });
    const after = applyPanelUpdate(withSelection(opened, selection), { kind: "changed", change });
    assert.equal(after.selection, selection);
    return after.isSelectionNew;
  };
  const ofNode = { kind: "node", node: "n1" } as const;
  const step = { clock: { ...paused.clock, seq: 2, count: 2 } };
  assert.equal(isNewAfter(running, ofNode, { events: [line(5)] }), true);
  assert.equal(isNewAfter(running, ofNode, { events: [{ ...line(5), isAction: true }] }), false);
  assert.equal(isNewAfter(paused, ofNode, step), false);
  assert.equal(isNewAfter(paused, { kind: "message", id: 1 }, step), true);
  // On a slow connection, the result of an action may come after the click on the next node.
  assert.equal(isNewAfter(paused, { kind: "node", node: "n2" }, step), true);
});
