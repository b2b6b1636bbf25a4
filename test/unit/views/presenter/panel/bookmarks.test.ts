import assert from "node:assert/strict";
import { test } from "node:test";
import { applyPanelUpdate, loadingPanelModel } from "../../../../../src/views/panel/model.ts";
import { Bookmarks } from "../../../../../src/views/presenter/panel/bookmarks.ts";
import { PanelSession } from "../../../../../src/views/presenter/panel/panel-session.ts";
import { pausedSource } from "../../../../support/sources.ts";
import { historyOf, simulateRun } from "../../../run/history/runs.ts";

// Tests bookmarks: the moments of a run that its user has marked.

const marked = () =>
  new Bookmarks([
    { seq: 9, text: "second" },
    { seq: 4, text: "first" },
  ]);

test("bookmarks stand in the order of the run, and a moment has one at most", () => {
  const bookmarks = marked();
  bookmarks.set({ seq: 9, text: "another note" });
  bookmarks.set({ seq: 6, text: "" });
  assert.deepEqual(bookmarks.items, [
    { seq: 4, text: "first" },
    { seq: 6, text: "" },
    { seq: 9, text: "another note" },
  ]);
});

test("from the last bookmark one comes to the first, and back", () => {
  const bookmarks = marked();
  const ways = [
    [0, 1, 4],
    [4, 1, 9],
    [9, 1, 4],
    [9, -1, 4],
    [4, -1, 9],
  ] as const;
  for (const [seq, direction, found] of ways) {
    assert.equal(bookmarks.adjacent(seq, direction)?.seq, found, `${seq}, ${direction}`);
  }
  assert.equal(new Bookmarks().adjacent(3, 1), undefined);
});

test("what is removed is answered, and only what was there", () => {
  const bookmarks = marked();
  assert.deepEqual(bookmarks.remove(4), { seq: 4, text: "first" });
  assert.equal(bookmarks.remove(4), undefined);
  assert.equal(bookmarks.items.length, 1);
});

test("the panel is told of the bookmarks, and of each change", () => {
  const { events, simulator } = simulateRun(3);
  const history = historyOf(events);
  const session = new PanelSession({
    history,
    members: simulator.members,
    source: () => pausedSource,
    bookmarks: [{ seq: 40, text: "<b>as text</b>" }],
  });
  const first = session.nextUpdate();
  assert(first?.kind === "opened");
  const time = history.timeAt(40);
  assert.deepEqual(first.picture.bookmarks, [{ seq: 40, time, text: "<b>as text</b>" }]);

  session.bookmarks.set({ seq: 50, text: "later" });
  const second = session.nextUpdate();
  assert(second?.kind === "changed");
  assert.deepEqual(Object.keys(second.change), ["bookmarks"]);
  const model = applyPanelUpdate({ ...loadingPanelModel, picture: first.picture }, second);
  assert.deepEqual(
    model.picture?.bookmarks.map(({ seq }) => seq),
    [40, 50],
  );

  session.request({ kind: "removeBookmark", seq: 40 });
  const third = session.nextUpdate();
  assert(third?.kind === "changed");
  assert.deepEqual(
    third.change.bookmarks?.map(({ seq }) => seq),
    [50],
  );
  assert.equal(session.nextUpdate(), undefined);
});

test("a bookmark stays when the run forgets its moment, but the timeline shows it no longer", () => {
  const { events, simulator } = simulateRun(5);
  const history = historyOf(events, 600);
  assert(history.start.seq > 3);
  const session = new PanelSession({
    history,
    members: simulator.members,
    source: () => pausedSource,
    bookmarks: [{ seq: 3, text: "long ago" }],
  });
  const first = session.nextUpdate();
  assert(first?.kind === "opened");
  assert.deepEqual(first.picture.bookmarks, []);
  assert.equal(session.isKept(3), false);
  assert.equal(session.bookmarks.items.length, 1);
});
