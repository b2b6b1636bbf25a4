import assert from "node:assert/strict";
import { test } from "node:test";
import { citeRule, importedFinding } from "../../../../../src/rules/index.ts";
import { firstMomentToShow } from "../../../../../src/run/history/index.ts";
import type { PanelPicture, VerdictPicture } from "../../../../../src/views/panel/index.ts";
import { NodeOutputSession } from "../../../../../src/views/presenter/node-output/node-output-session.ts";
import { PanelSession } from "../../../../../src/views/presenter/panel/panel-session.ts";
import { shownRoleText } from "../../../../../src/views/panel/cluster/node-status.ts";
import { longTest } from "../../../../support/long-test.ts";
import { observedRun, ObservedRunBuilder } from "../../../../support/observed-run.ts";
import { recordedSource } from "../../../../support/sources.ts";
import { assertWellFormed } from "../../../../support/well-formed.ts";
import { historyOf } from "../../../run/history/runs.ts";

// Tests what the panel shows of a recorded program.

const events = observedRun();

function sessionOf(outcome: VerdictPicture["outcome"], count = events.length) {
  const history = historyOf(events.slice(0, count));
  const source = recordedSource("TestBackup3B", { outcome });
  const session = new PanelSession({ history, members: [], source: () => source });
  return { history, session };
}

function pictureOf(session: PanelSession): PanelPicture {
  session.reset();
  const update = session.nextUpdate();
  assert(update?.kind === "opened");
  assertWellFormed(update);
  return update.picture;
}

longTest("the page can show every moment of a recording, and no timer is invented", () => {
  const { history, session } = sessionOf("failed");
  for (let seq = 0; seq <= history.count; seq++) {
    session.seek(seq);
    session.request({ kind: "select", selection: { kind: "entry", index: 1 } });
    for (const node of pictureOf(session).nodes) {
      const { electionDeadline, heartbeatDeadline, peers } = node;
      assert.deepEqual([electionDeadline, heartbeatDeadline, peers], [null, null, null]);
    }
  }
});

test("the updates during a test add up to the picture that a new panel gets", () => {
  const { history, session } = sessionOf(null, 10);
  pictureOf(session);
  for (const event of events.slice(10)) {
    history.take(event);
    const update = session.nextUpdate();
    assertWellFormed(update);
  }
  const { members, nodes, timeline } = pictureOf(session);
  assert.deepEqual(members[4], { id: "n4", name: "node 4", address: "" });
  assert.equal(nodes.length, 5);
  assert.deepEqual(
    timeline.chapters?.map(({ name, end }) => [name, end?.outcome]),
    [
      ["TestInitialElection3A", "passed"],
      ["TestBackup3B", "failed"],
    ],
  );
});

test("links that the tester cuts in one go are one line, and each cut can still be seen", () => {
  const { history, session } = sessionOf("failed");
  const lines = pictureOf(session).events.filter(({ icon }) => icon === "cut");
  assert.deepEqual(
    lines.map(({ text }) => text),
    ["The links to and from node 0 are cut"],
  );
  const first = history.events(0, history.count).find(({ kind }) => kind === "linkCut");
  session.seek((first?.seq ?? 0) + 1);
  assert.equal(pictureOf(session).event?.text, "The link from node 0 to node 1 is cut");
});

test("for a recorded entry, the panel tells only what the logs show", () => {
  const { session } = sessionOf("failed");
  session.request({ kind: "select", selection: { kind: "entry", index: 2 } });
  const { detail } = pictureOf(session);
  assert(detail?.kind === "entry");
  assert.deepEqual(
    detail.why.map(({ text }) => text),
    [
      "Entry 2 of term 1 is in 2 of 5 logs: node 0, node 1.",
      "The recording does not show that the entry is committed.",
      "node 2 and node 4 do not have it: their links from the leader are cut.",
      "node 3 is down and does not have it.",
    ],
  );
});

test("the panel follows a recording that still runs, and stops when the user wants to look", () => {
  const { history, session } = sessionOf(null, 60);
  assert.equal(session.runs, true);
  assert.equal(session.playOrPause(), true);
  assert.deepEqual([session.isPast, session.seq, session.runs], [true, 60, false]);
  for (const event of events.slice(60, 80)) history.take(event);
  assert.equal(session.seq, 60);
  session.goLive();
  assert.deepEqual([session.seq, session.runs], [80, true]);
});

test("a finished recording is played from its beginning, slowly enough to see its messages", () => {
  const { history, session } = sessionOf("passed");
  assert.equal(session.runs, false);
  assert.equal(session.playOrPause(), true);
  assert.deepEqual([session.seq, session.isPlaying], [0, true]);
  session.tick(1000);
  assert.equal(session.seq, history.seqAt(100));
});

test("a recording opens at its first certain finding, else before the tester shuts down the cluster", () => {
  const { history } = sessionOf("failed");
  const rest = firstMomentToShow(history);
  assert.equal(history.eventBefore(rest)?.kind, "sent");
  for (const node of ["n0", "n1"]) {
    const crashed = { kind: "crashed", unsaved: 0, action: null } as const;
    history.take({ seq: history.count, time: history.end, node, ...crashed });
  }
  assert.equal(firstMomentToShow(history), rest);
  const [at, later] = [history.eventBefore(70), history.eventBefore(90)];
  assert(at !== undefined && later !== undefined);
  const finding = { ...citeRule("observed", "log-matching"), text: "n1 differs", because: [] };
  history.addFinding({ ...finding, at, certainty: "likely" });
  assert.equal(firstMomentToShow(history), rest, "a hint may be wrong");
  history.addFinding({ ...finding, at: later, certainty: "proved" });
  assert.equal(firstMomentToShow(history), 90);
});

test("a node is marked from the moment at which it surely hangs until it crashes", () => {
  const { history, session } = sessionOf("failed");
  const crash = events.findIndex(({ kind }) => kind === "crashed");
  const at = events[crash - 1];
  assert(at !== undefined);
  const hang = { ...citeRule("observed", "no-deadlock"), text: "hangs", at, because: [] };
  history.addFinding({ ...hang, node: 4, certainty: "proved" });
  history.addFinding({ ...hang, node: 1, certainty: "likely" });
  const rolesAt = (seq: number) => {
    session.seek(seq);
    const picture = pictureOf(session);
    const shown = picture.nodes.filter(({ id }) => id === "n1" || id === "n4");
    return shown.map((node) => shownRoleText(node, picture)).join();
  };
  assert.deepEqual([crash - 1, crash, crash + 1, crash + 2].map(rolesAt), [
    "follower,follower",
    "follower,hangs",
    "follower,crashed",
    "follower,follower",
  ]);
});

test("a hang from a saved run marks its node, too", () => {
  const { history, session } = sessionOf("failed");
  const at = events[events.findIndex(({ kind }) => kind === "crashed") - 1];
  assert(at !== undefined);
  const text = "node 4 hangs: it waits for node 1";
  const saved = { check: "no-deadlock", text, isHint: false, section: "", method: null };
  history.addFinding(importedFinding(saved, at, []));
  session.seek(at.seq + 1);
  const picture = pictureOf(session);
  const hanging = picture.nodes.filter((node) => shownRoleText(node, picture) === "hangs");
  assert.equal(hanging.map(({ id }) => id).join(), "n4");
});

test("the output of recorded nodes can be followed, too", () => {
  const { history } = sessionOf("failed");
  const session = new NodeOutputSession({ history, members: [], hasFiles: () => false });
  session.read(() => false);
  const update = session.nextUpdate({ seq: history.count, isPast: false });
  assert.match(JSON.stringify(update), /LEADER IS NOW NODE 0/);
});

test("entries of own nodes that no message has shown are not called a snapshot", () => {
  const observer = new ObservedRunBuilder();
  observer.at("n0", { kind: "appeared", members: ["n0"] });
  observer.at("n0", { kind: "compacted", index: 2, term: 1, logStart: 2 });
  const about = { kind: "ownNodes", name: "lab", wire: "raftos" } as const;
  const source = () => ({ ...recordedSource("", { outcome: null }), about });
  const session = new PanelSession({ history: historyOf(observer.events), members: [], source });
  assert.match(JSON.stringify(pictureOf(session)), /has entries up to 2 that no message has shown/);
});
