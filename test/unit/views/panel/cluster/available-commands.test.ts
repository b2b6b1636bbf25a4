import assert from "node:assert/strict";
import { test } from "node:test";
import { nodeActions } from "../../../../../src/views/panel/inspector/model.ts";
import type { PanelPicture, SourceInfo } from "../../../../../src/views/panel/protocol/protocol.ts";
import { toolsOf } from "../../../../../src/views/panel/toolbar/toolbar-tools.ts";
import { liveSource } from "../../../../support/sources.ts";
import { node, picture } from "../pictures.ts";

const about = { kind: "ownNodes", name: "raft", wire: "grpc" } as const;
const source: SourceInfo = { ...liveSource, about, isObserved: true };
const live = picture([node("n1"), node("n2", { life: "crashed" })], { source });

function tools(shown: PanelPicture): readonly string[] {
  const { cluster, time, bookmarks, files, run } = toolsOf(shown, null, undefined);
  const all = [cluster, time, bookmarks, files, run].flat();
  return all.filter(({ isEnabled }) => isEnabled).map(({ command }) => command);
}

test("a student's own nodes have the tools that work with them, and no pause", () => {
  const wanted = ["crashNode", "restartNode", "partition", "runFaultSeries", "stopCluster"];
  const unwanted = ["playOrPause", "setSpeed", "addNode", "checkCluster", "openReplicatedLog"];
  const offered = [...wanted, ...unwanted].filter((command) => tools(live).includes(command));
  assert.deepEqual(offered, wanted);
  assert.deepEqual(
    nodeActions(node("n1"), live).map(({ text }) => text),
    ["Crash", "Isolate", "Submit Here"],
  );
});

test("nobody is offered to submit to nodes of raftos, which has no clients", () => {
  const raftos = { ...source, about: { ...about, wire: "raftos" } };
  assert(tools(live).includes("submitEntry"));
  assert(!tools({ ...live, source: raftos }).includes("submitEntry"));
});

test("their past can be played, and after a stop the button starts them and not our cluster", () => {
  const past = tools({ ...live, clock: { ...live.clock, position: "past" } });
  assert(past.includes("playOrPause") && past.includes("setSpeed"));
  const stopped = tools({ ...live, source: { ...source, state: "ended" } });
  assert(stopped.includes("startOwnNodes") && !stopped.includes("startCluster"));
});

test("the toolbar of a cluster enables only the tools that can do something now", () => {
  const own = picture([node("n1"), node("n2")]);
  const wanted = ["restartNode", "nextEvent", "stepForward", "goLive", "nextBookmark"];
  const offered = (shown: PanelPicture) =>
    wanted.filter((command) => tools(shown).includes(command));
  assert.deepEqual(offered(own), []);
  assert.deepEqual(offered({ ...own, nodes: live.nodes }), ["restartNode"]);
  const past = { ...own, clock: { ...own.clock, position: "past" } } as const;
  assert.deepEqual(offered(past), ["nextEvent", "stepForward", "goLive"]);
});
