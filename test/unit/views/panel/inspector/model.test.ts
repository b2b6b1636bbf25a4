import assert from "node:assert/strict";
import { test } from "node:test";
import { filteredEvents, iconOf } from "../../../../../src/views/panel/events/event-filter.ts";
import {
  formatMessageStatus,
  nodeActions,
  tabAfterKey,
  tabOf,
} from "../../../../../src/views/panel/inspector/model.ts";
import type { EventLine, PanelPicture } from "../../../../../src/views/panel/protocol/protocol.ts";
import type { Member } from "../../../../../src/cluster/index.ts";
import { liveSource, stoppedSource } from "../../../../support/sources.ts";
import { flight, nodeWithEntries, picture } from "../pictures.ts";

const sent = flight(1, { sent: 100, arrival: 200 });

const members: readonly Member[] = ["1", "2", "10"].map((number) => ({
  id: `127.0.0.1:${number}`,
  name: `node${number}`,
  address: `127.0.0.1:${number}`,
}));

test("an empty filter lets everything through, as the same list", () => {
  const lines = [line("node1 votes for node2")];
  assert.equal(filteredEvents(lines, "  ", members), lines);
});

test("the name of a node finds that node and not those whose names begin alike", () => {
  const lines = [
    line("node1 crashes"),
    line("node10 crashes"),
    line("node2 → node1 AppendEntries"),
    line("column1 and btn1"),
  ];
  assert.deepEqual(texts(filteredEvents(lines, "NODE1", members)), [
    "node1 crashes",
    "node2 → node1 AppendEntries",
  ]);
  assert.deepEqual(texts(filteredEvents(lines, "node10", members)), ["node10 crashes"]);
});

test("any other text is found wherever it stands, in the section as well", () => {
  const lines = [line("node1 votes for node2", "§5.2"), line("node1 crashes")];
  assert.equal(filteredEvents(lines, "VOTES", members).length, 1);
  assert.equal(filteredEvents(lines, "5.2", members).length, 1);
  assert.equal(filteredEvents(lines, "nothing like it", members).length, 0);
});

test("signs that mean something in patterns are text like any other", () => {
  assert.equal(filteredEvents([line("log[N].term")], "[n].", members).length, 1);
});

test("an event has an icon", () => {
  assert.equal(iconOf("store"), "database");
});

test("each kind of selection has its tab", () => {
  assert.equal(tabOf({ kind: "entry", index: 3 }), "entry");
  assert.equal(tabOf({ kind: "message", id: 3 }), "message");
  assert.equal(tabOf({ kind: "finding", seq: 3, check: "x" }), "findings");
  assert.equal(tabOf({ kind: "node", node: "n1" }), "node");
  assert.equal(tabOf(null), "node");
});

test("arrows go round the tabs, Home and End to the first and the last", () => {
  assert.equal(tabAfterKey("node", "ArrowRight"), "entry");
  assert.equal(tabAfterKey("node", "ArrowLeft"), "rules");
  assert.equal(tabAfterKey("rules", "ArrowRight"), "node");
  assert.equal(tabAfterKey("entry", "End"), "rules");
  assert.equal(tabAfterKey("message", "Home"), "node");
  assert.equal(tabAfterKey("node", "x"), undefined);
});

test("a message says how long it still takes, and how it ended once that time has come", () => {
  assert.equal(formatMessageStatus(sent, 150), "in flight, 50 ms left");
  assert.equal(formatMessageStatus(sent, 199.8), "about to arrive");
  const ended = { ...sent, end: { time: 190, how: "cut" } } as const;
  assert.equal(formatMessageStatus(ended, 150), "in flight, 50 ms left");
  assert.equal(formatMessageStatus(ended, 190), "lost: the link is cut");
  assert.equal(formatMessageStatus(sent, 50), "not sent yet");
});

function line(text: string, section = ""): EventLine {
  return { seq: 1, time: 0, icon: "note", text, section };
}

function texts(lines: readonly EventLine[]): readonly string[] {
  return lines.map(({ text }) => text);
}

test("a node has three buttons, which are enabled as far as they can act", () => {
  const nodes = [
    nodeWithEntries("n1", 3, 3, { role: "leader", peers: {} }),
    nodeWithEntries("n2", 3, 3),
    nodeWithEntries("n3", 3, 3, { life: "crashed" }),
  ];
  const offered = (id: string, source: PanelPicture["source"]) => {
    const node = nodes.find((each) => each.id === id) ?? assert.fail();
    return nodeActions(node, picture(nodes, { source }))
      .filter(({ isEnabled }) => isEnabled)
      .map(({ command }) => command)
      .join(" ");
  };
  assert.equal(offered("n2", liveSource), "crashNode isolateNode submitEntryToNode");
  assert.equal(offered("n1", liveSource), "crashNode isolateNode submitEntryToNode");
  assert.equal(offered("n3", liveSource), "restartNode isolateNode");
  assert.equal(offered("n2", stoppedSource), "");
});
