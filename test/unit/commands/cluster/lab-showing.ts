import { calledBy } from "../../../../src/commands/host/caller.ts";
import assert from "node:assert/strict";
import { ClientSessions, type Action } from "../../../../src/cluster/index.ts";
import { OpenRuns } from "../../../../src/commands/lab/open-runs.ts";
import { History } from "../../../../src/run/history/index.ts";
import { paperTiming } from "../../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../../src/sources/simulator/index.ts";
import { emptyView, leaderIn, viewAfter, type ClusterView } from "../../../../src/trace/index.ts";
import { Bookmarks } from "../../../../src/views/presenter/panel/bookmarks.ts";

/** Three nodes: n1 is down, the others are up. */
export const { members, view, history } = threeNodes();
export const follower = ["n2", "n3"].find((id) => id !== leaderIn(view)?.id) ?? assert.fail();

function threeNodes(): {
  members: Simulator["members"];
  view: ClusterView;
  history: History;
} {
  const cluster = new Simulator({ seed: 7, size: 3, timing: paperTiming, weather: fairWeather });
  let now: ClusterView = emptyView;
  const whole = new History();
  cluster.subscribe((event) => {
    now = viewAfter(now, event);
    whole.take(event);
  });
  cluster.runUntil(1000);
  cluster.act("a1", { kind: "crash", node: "n1" });
  cluster.runUntil(3000);
  return { members: cluster.members, view: now, history: whole };
}

export type PanelContent = "past" | "tour" | "scenario" | "run" | "recording";

const descriptions = {
  tour: { about: { kind: "simulation" } },
  scenario: { about: { kind: "scenario" } },
  run: { about: null, file: {} },
  recording: { about: { kind: "recording" } },
};

const answers: Partial<Record<Action["kind"], object>> = {
  read: { kind: "read", index: 1, value: "1" },
  submit: { kind: "committed", index: 1, term: 1 },
};

/** A running cluster, and a panel that shows something else. They have only what commands use. */
export function labShowing(shows: PanelContent, isVisible = true) {
  /** The actions on the running cluster, and the questions about its present state. */
  const done: string[] = [];
  const does = (what: string, answer?: unknown) => () => (done.push(what), Promise.resolve(answer));
  const running = {
    cluster: { members, known: members, subscribe: () => () => {} },
    history,
    watch: { view, findings: [], until: () => Promise.resolve(true), onLeader: () => () => {} },
    files: {
      compareFiles: does("check", []),
      settled: does("open"),
      filesOf: () => ({ nodeOutput: "", log: "" }),
    },
    sessions: new ClientSessions(
      () => "client",
      () => 0,
    ),
    format: { nameOf: (id: string) => id.replace("n", "node") },
    perform: ({ kind }: Action) => {
      const answer = answers[kind];
      return does(kind, answer ? { kind: "answered", node: "n2", answer } : { kind: "done" })();
    },
  };
  const nothing = () => {};
  const session = {
    isPast: shows === "past",
    selection: { kind: "node", node: "n2" },
    speed: 1,
    seq: 0,
    bookmarks: new Bookmarks(),
    isKept: () => true,
    timeAt: () => 0,
    timeText: () => "",
    goLive: () => void (session.isPast = false),
    playOrPause: () => true,
    nextBeat: nothing,
    beats: { back: nothing, picture: () => null },
    step: nothing,
    jump: nothing,
    textOf: () => "",
    commandAt: nothing,
  };
  const otherRun =
    shows === "past"
      ? undefined
      : { history: new History(), members, description: descriptions[shows] };
  const panel = {
    isVisible,
    otherRun,
    guide: shows === "tour" ? { picture: () => null, leaveRun: () => false } : undefined,
    session,
    isOpen: true,
    hasFocus: true,
    movesByWholeSteps: () => false,
    refresh: nothing,
    show: nothing,
    showOtherRun: (other: undefined) => void (panel.otherRun = other),
  };
  const lab = {
    state: { kind: "running" },
    started: { kind: "running" },
    running,
    view,
    stop: does("stop"),
    closeFront: nothing,
    bringToFront: nothing,
    runs: new OpenRuns(),
  };
  const isLive = () => panel.otherRun === undefined && !session.isPast;
  return { lab, panel, done, isLive };
}

/**
 * The ways in which a user calls a command: from the palette, from More… or by a key, and by a button or a menu
 * of the panel.
 */
export const userInvocations = (node: string): readonly (readonly unknown[])[] => [
  [],
  [undefined, calledBy("more")],
  [{ webviewSection: "node", node }],
  [{ scheme: "webview-panel", path: "webview-panel/webview-raftLab.panel-1" }],
];
