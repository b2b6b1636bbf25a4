/**
 * The scenes: fixed moments of everything that draws a cluster. The tests check that each one is whole, and
 * `npm run trial -- compare` shows it beside the same scene of another commit.
 *
 * A scene uses only released links, files and commands, so that each release that has its drawing can show it.
 */
import { paper, screens, type Screen } from "./screens.ts";

/** `compare` draws the scenes with release 0.12.0, too, which has the second class. */
const sketch = ":is(.sketch, .scene)";

export interface Scene {
  readonly name: string;
  readonly source: SceneSource;
  /** The text after `#` in the page's address. */
  readonly link?: string;
  /** What an earlier visit has left in `localStorage`. */
  readonly stored?: Readonly<Record<string, string>>;
  /** The first release that has this drawing, if it is newer than 0.12.0. */
  readonly since?: string;
  /** The selectors of the elements that the user clicks, in this order. */
  readonly clicks?: readonly string[];
  /** The selector of an element that the page has only once it shows this scene. */
  readonly shows: string;
}

/** The paths begin in test/released. */
export type SceneSource =
  | { readonly kind: "page" }
  | { readonly kind: "run"; readonly path: string }
  | { readonly kind: "figures"; readonly path: string };

const three = "seed=7&nodes=3";
const five = "seed=7&nodes=5";
const leaderCrash = [submit(6000, { x: 1 }), "8000:crash:n1"];
const twenty = Array.from({ length: 20 }, (_, at) => submit(6000 + 400 * at, { x: at + 1 }));
const dataIds = [1, 2, 3].map((id) => submit(5000 + 1000 * id, { data_id: id }));
/** The README's experiment: the leader is cut off, and both sides get a write. */
const experiment = [
  submit(6000, { x: 1 }),
  "8000:partition:n1:n2.n3",
  submit(8100, { x: 2 }, "n1"),
  submit(17_000, { x: 3 }, "n2"),
];
const noMajority = ["6000:crash:n1", "6100:crash:n2"];
const withDetails = { "raftLab.prefersDetails": "true" };
const catchUp = [...leaderCrash, submit(17_000, { x: 2 }), "19000:restart:n1"];

export const scenes: readonly Scene[] = [
  { name: "front-page", source: { kind: "page" }, shows: `${sketch} .is-candidate` },

  simulation("first-leader", three, [], 5000),
  simulation("entry-in-flight", three, [submit(6000, { x: 1 })], 6150),
  simulation("entry-committed", three, [submit(6000, { x: 1 })], 6950),
  simulation("silent-leader", five, leaderCrash, 9300),
  simulation("election", five, [...leaderCrash, "9000:timeOut:n3"], 9500),
  simulation("experiment", three, experiment, 19_000),
  simulation("healed", three, [...experiment, "19000:healAll"], 24_000),
  simulation("overwritten", three, [...experiment, "19000:healAll"], 20_200),
  simulation(
    "overwritten-and-behind",
    three,
    [...experiment, "19000:healAll", submit(22_000, { x: 4 }, "n2")],
    22_100,
  ),
  simulation(
    "five-split",
    five,
    [submit(6000, { x: 1 }), "8000:partition:n1.n2:n3.n4.n5", submit(8100, { x: 2 }, "n1")],
    16_000,
  ),
  simulation("no-majority", three, noMajority, 14_000),
  simulation("long-log", three, twenty, 16_000),
  simulation("lagging-node", three, ["5000:crash:n3", ...twenty], 16_000),
  simulation("data-id", three, dataIds, 10_000),
  simulation("one-node", "seed=7&nodes=1", [submit(6000, { x: 1 })], 7000),
  simulation(
    "nine-nodes",
    "seed=7&nodes=9",
    [submit(6000, { x: 1 }), "8000:partition:n1.n2:n3.n4:n5.n6.n7.n8.n9"],
    16_000,
  ),
  simulation("selected-node", `${three}&select=node:n1`, experiment, 19_000),
  simulation("selected-entry", `${three}&select=entry:3:1`, experiment, 19_000),
  {
    ...simulation(
      "restart",
      three,
      [submit(6000, { x: 1 }), "8000:crash:n1", "8100:restart:n1"],
      8200,
    ),
    clicks: ['.episode[title="node1 restarts"]'],
  },
  linked("past", `${three}&do=${experiment.join()},19000:pause&at=120`),
  linked("branch", "lesson=commit&branch=60&seed=791&do=174:crash:n1,900:pause&at=end"),
  linked("branch-past", "lesson=commit&branch=60&seed=791&do=174:crash:n1,900:pause&at=70"),

  { ...simulation("details", three, experiment, 19_000), stored: withDetails },
  {
    ...simulation("details-election", "seed=7&nodes=5&select=node:n3", ["8000:timeOut:n3"], 8400),
    stored: withDetails,
  },

  simulation("slide-of-simulation", `${three}&slide`, noMajority, 14_000),
  simulation("slide-of-experiment", `${three}&slide`, experiment, 19_000),
  linked("slide-of-lesson", "lesson=split-vote&beat=2&slide", ".is-slide .beat-text"),

  linked("tour-question", "beat=12", `${sketch} .timer`),
  linked("tour-commit", "beat=27", `${sketch} .is-committed`),
  linked("tour-split-vote", "beat=35", `${sketch} .is-candidate`),
  linked("tour-two-leaders", "beat=51", `${sketch} .is-leader`),
  linked("tour-paper-logs", "tour=7", ".is-guided .cell"),
  linked("tour-paper-timeline", "tour=5", ".is-guided .timeline-picture"),

  linked("lesson-timers", "lesson=split-vote&beat=2", ".is-lesson .is-candidate"),
  linked("lesson-votes", "lesson=leader-election&beat=3", ".is-lesson .is-candidate"),
  linked("lesson-commit", "lesson=commit&beat=8", ".is-lesson .cell"),
  linked("lesson-figure-8", "lesson=figure-8&beat=6", ".is-lesson .cell"),

  {
    ...linked("puzzle-election", "puzzle=two-leaders", ".ring-room .is-candidate"),
    clicks: ["wake n1", "wake n3"].map((move) => `button.move[data-name*="${move}"]`),
  },
  linked("puzzle-figure-8", "puzzle=figure-8", ".ring-room .node"),

  lab("lab-cluster", 1, leaderCrash, ".ring .is-down"),
  lab("lab-files", 2, catchUp, ".node-columns .line"),
  lab("lab-output", 3, catchUp, ".node-rows .line"),
  lab("lab-report", 4, catchUp, ".report-form"),

  saved("go-test-failed", "7f486c4/1-traces/mistake.rafttrace"),
  saved("go-test-with-prints", "bc53a7f/1-traces/virtual.rafttrace"),
  saved("own-nodes", "7f486c4/1-traces/script-end.rafttrace"),
  saved("played-log", "393e0ce/1-traces/played-log.rafttrace"),

  figures("report-of-runs", "bc53a7f/2-sittings/lab"),
  figures("report-of-files", "e9fd98e/1-restarts/raft-lab"),
];

export function screensOf({ source }: Scene): readonly Screen[] {
  return source.kind === "figures" ? [paper] : Object.values(screens);
}

export function sceneNamed(name: string): Scene {
  const scene = scenes.find((each) => each.name === name);
  if (scene === undefined) throw new Error(`There is no scene ${name}.`);
  return scene;
}

function simulation(name: string, settings: string, actions: readonly string[], end: number) {
  return linked(name, `${settings}&do=${[...actions, `${end}:pause`].join()}&at=end`);
}

function linked(name: string, link: string, shows = ".log-table-row"): Scene {
  return { name, source: { kind: "page" }, link, shows };
}

/** The student comes back to their lab, and chooses the tab with this number. */
function lab(name: string, tab: number, done: readonly string[], shows: string): Scene {
  const actions = [...done, "26000:pause"];
  const cluster = { seed: 7, nodes: 3, date: 0, actions, events: 0, hasSeenLogs: false };
  const text = JSON.stringify({
    version: 1,
    cluster,
    studentNumber: "",
    answers: [],
    report: null,
  });
  const stored = { "raftLab.practice.answers.lab": text };
  const clicks = [`.list-tabs button:nth-of-type(${tab})`];
  return { ...linked(name, "lab=1", shows), stored, clicks, since: "0.13.0" };
}

function saved(name: string, path: string): Scene {
  return { name, source: { kind: "run", path }, shows: ".log-table-row" };
}

function figures(name: string, path: string): Scene {
  return { name, source: { kind: "figures", path }, shows: "figure svg" };
}

/** Without a node, the entry goes to the leader. */
function submit(time: number, command: object, node = ""): string {
  const text = JSON.stringify(command).replaceAll(":", ": ");
  return `${time}:submit:${node}:${Buffer.from(text).toString("base64url")}`;
}
