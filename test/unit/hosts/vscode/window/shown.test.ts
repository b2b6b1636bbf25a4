import assert from "node:assert/strict";
import { test } from "node:test";
import { standInForVscode } from "../vscode-stand-in.ts";
import { computeContextKeys } from "../../../../../src/commands/lab/context-keys.ts";
import type { NodeId } from "../../../../../src/raft/index.ts";
import { emptyView, leaderIn, type ClusterView } from "../../../../../src/trace/index.ts";
import { crashed, members, viewOf } from "../../../commands/cluster/three-nodes.ts";

// Tests how the tree, the status bar and the menus show a cluster.

standInForVscode();
const { changedNodes, clusterSpeedText, nodeRow } =
  await import("../../../../../src/hosts/vscode/window/node-row.ts");
const { statusBarContent } = await import("../../../../../src/hosts/vscode/window/status.ts");
const { createNameLookup } = await import("../../../../../src/views/wording/sentences/index.ts");

const format = { nameOf: createNameLookup(members) };

function rowOf(id: NodeId, view: ClusterView) {
  const member = members.find((each) => each.id === id);
  assert(member);
  return nodeRow(member, view, format);
}

function rowsOf(view: ClusterView) {
  return new Map(members.map(({ id }) => [id, rowOf(id, view)]));
}

function statusIn(view: ClusterView) {
  return statusBarContent({ view, leader: leaderIn(view), format });
}

const failed = {
  kind: "failed",
  failure: { kind: "missingWal", file: "[x](command:evil) <b> https://a.b \u202e.wal" },
  action: null,
} as const;

test("a row tells role, term and commit index, its tooltip the address", () => {
  const row = rowOf("n2", viewOf());
  assert.equal(row.label, "node2");
  assert.equal(row.description, "leader · term 3 · commit 7");
  assert.equal(row.accessibleLabel, "node2, leader, term 3, commit 7");
  assert.equal(row.state, "running");
  assert.match(row.tooltip, /votedFor: node2/);
  assert.match(row.tooltip, /Address: 127\.0\.0\.1:8001/);
});

test("the icons alone tell roles and crashes apart", () => {
  const view = viewOf(["n1", { kind: "roleChanged", role: "candidate", term: 3 }]);
  const down = viewOf(["n1", crashed], ["n3", failed]);
  const rows = [
    ...members.map(({ id }) => rowOf(id, view)),
    ...["n1", "n3"].map((id) => rowOf(id, down)),
  ];
  assert.equal(new Set(rows.map(({ icon }) => icon)).size, 5);
});

test("the colour of a row is that of its term, whatever its role", () => {
  const rows = rowsOf(viewOf(["n1", { kind: "termChanged", term: 7 }]));
  assert.deepEqual(
    [...rows.values()].map(({ colour }) => colour),
    ["raftLab.term1", "raftLab.term3", "raftLab.term3"],
  );
});

test("a leader is stale once another node leads or a majority is in a newer term, but not for one such node", () => {
  const newer = { kind: "termChanged", term: 4 } as const;
  const shownIn = (view: ClusterView) => [rowOf("n2", view).description, statusIn(view).text];
  assert.deepEqual(shownIn(viewOf(["n1", newer])), shownIn(viewOf()));
  const stale = "stale leader · term 3 · commit 7";
  assert.deepEqual(shownIn(viewOf(["n1", newer], ["n3", newer])), [
    stale,
    "$(circle-slash) no leader · term 4 · node2 is stale",
  ]);
  const replaced = viewOf(["n1", newer], ["n1", { kind: "roleChanged", role: "leader", term: 4 }]);
  assert.deepEqual(shownIn(replaced), [stale, "$(raftlab-crown) node1 · term 4 · node2 is stale"]);
  assert.notEqual(rowOf("n2", replaced).icon, rowOf("n1", replaced).icon);
});

test("a crashed node keeps its term and loses its role", () => {
  const row = rowOf("n2", viewOf(["n2", crashed]));
  assert.equal(row.description, "crashed · term 3");
  assert.equal(row.state, "crashed");
});

test("a node that stopped of itself says why, as text that is not Markdown", () => {
  const row = rowOf("n1", viewOf(["n1", failed]));
  assert.equal(row.state, "failed");
  assert.match(
    row.tooltip,
    /\\\[x\\\]\\\(command\\:evil\\\) \\<b\\> https\\:\\\/\\\/a\\\.b \\\\u202e\\\.wal is missing/,
  );
});

test("a node of which nothing is known yet is there", () => {
  assert.equal(rowOf("n1", emptyView).description, "crashed");
});

test("§6: a learner is told as one, and a node that nobody has taken in as no member", () => {
  const ids = ["n1", "n2"];
  const learning = { voters: ids, outgoing: [], learners: ["n3"] };
  const changed = (configuration: typeof learning) =>
    ["n3", { kind: "configurationChanged", index: 4, configuration }] as const;
  const learner = rowOf("n3", viewOf(changed(learning)));
  assert.equal(learner.description, "learner · term 3 · commit 0");
  assert.match(learner.tooltip, /Configuration: node1 node2 \+ node3/);
  const outside = rowOf("n3", viewOf(changed({ ...learning, learners: [] })));
  assert.match(outside.description, /^not a member · /);
  const icons = [learner, rowOf("n3", viewOf())].map(({ icon }) => icon);
  assert.notEqual(icons[0], icons[1]);
});

test("a node that came later has its name, whether it is still there or not", () => {
  const later = { id: "n4", name: "node4", address: "127.0.0.1:8003" };
  const named = createNameLookup(members, { newcomer: (id) => (id === "n4" ? later : undefined) });
  assert.deepEqual(["n1", "n4", "n5"].map(named), ["node1", "node4", "n5"]);
});

test("only rows that differ are drawn again", () => {
  const before = rowsOf(viewOf());
  assert.deepEqual(changedNodes(before, rowsOf(viewOf())), []);
  assert.deepEqual(changedNodes(before, rowsOf(viewOf(["n3", { kind: "committed", index: 7 }]))), [
    "n3",
  ]);
  assert.deepEqual(changedNodes(new Map(), before), ["n1", "n2", "n3"]);
});

test("the tree tells of a clock that is not as usual", () => {
  assert.equal(clusterSpeedText(viewOf()), "");
  assert.equal(
    clusterSpeedText(viewOf({ kind: "speedSet", speed: 0.5, action: "a" })),
    "Speed: 0.5 ×",
  );
  assert.match(clusterSpeedText(viewOf({ kind: "paused", action: "a" })), /paused/);
});

test("the status bar tells leader and term", () => {
  assert.equal(statusIn(viewOf()).text, "$(raftlab-crown) node2 · term 3");
  assert.equal(
    statusIn(viewOf()).accessibleLabel,
    "Raft: node2 is the leader in term 3, 3 of 3 nodes are running",
  );
});

test("the status bar tells when nobody leads, and when time stands still", () => {
  const view = viewOf(["n2", crashed], ["n1", { kind: "termChanged", term: 4 }]);
  assert.equal(statusIn(view).text, "$(circle-slash) no leader · term 4");
  const paused = viewOf({ kind: "paused", action: "a" });
  assert.equal(statusIn(paused).text, "$(debug-pause) node2 · term 3");
  assert.match(statusIn(paused).tooltip, /paused/);
});

test("when every node is down there is no term to tell", () => {
  const view = viewOf(["n1", crashed], ["n2", crashed], ["n3", crashed]);
  assert.equal(statusIn(view).text, "$(circle-slash) no leader");
});

test("without a cluster only starting one makes sense", () => {
  assert(Object.values(computeContextKeys("idle", undefined)).every((is) => !is));
  assert.equal(computeContextKeys("starting", undefined)["raftLab.busy"], true);
  assert.equal(computeContextKeys("stopping", undefined)["raftLab.busy"], true);
});

test("the files of a cluster that was stopped can still be opened", () => {
  const stopped = {
    hasFocus: false,
    hasRun: true,
    hadRun: true,
    hasBookmarks: false,
    hasBeats: false,
    isPast: false,
    isNodeDown: false,
    otherRun: null,
    isSimulated: false,
    isOwnProgram: false,
  };
  const contexts = computeContextKeys("idle", undefined, { ...stopped, hasFiles: true });
  assert.equal(contexts["raftLab.hasFiles"], true);
  assert.equal(contexts["raftLab.running"], false);
});

test("nodes can be restarted once one is down, and crashed while one runs", () => {
  assert.equal(computeContextKeys("running", viewOf())["raftLab.hasCrashed"], false);
  assert.equal(computeContextKeys("running", viewOf())["raftLab.hasRunning"], true);
  assert.equal(computeContextKeys("running", viewOf(["n1", failed]))["raftLab.hasCrashed"], true);
  const down = viewOf(["n1", crashed], ["n2", crashed], ["n3", crashed]);
  assert.equal(computeContextKeys("running", down)["raftLab.hasRunning"], false);
  assert.equal(
    computeContextKeys("running", viewOf({ kind: "paused", action: "a" }))["raftLab.paused"],
    true,
  );
});
