/**
 * Sample pictures for the page of the panel outside VS Code. Simulated clusters make them, at moments that
 * are worth a look.
 */
import assert from "node:assert/strict";
import { Checker, checks } from "../../src/rules/checks/index.ts";
import type { Action, Member } from "../../src/cluster/index.ts";
import { History } from "../../src/run/history/index.ts";
import { buildLoggedRun } from "../../src/features/program-logs/playback/logged-run.ts";
import { LabFolder } from "../../src/sources/node-files/index.ts";
import { readLineForms } from "../../src/sources/node-files/disk/lines-file.ts";
import {
  isLive,
  type BeatPicture,
  type PanelUpdate,
  type Selection,
  type SourceInfo,
} from "../../src/views/panel/index.ts";
import type { NodeId } from "../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../src/sources/simulator/index.ts";
import type { OpenRun } from "../../src/views/presenter/index.ts";
import { leaderIn } from "../../src/trace/index.ts";
import { diagnosis, undiagnosed } from "./diagnoses.ts";
import { findingOf } from "./findings.ts";
import { observedRun } from "./observed-run.ts";
import { sampleTour } from "./sample-tour.ts";
import { virtualRun, virtualSource } from "./virtual-run.ts";
import { liveSource, playedLogsSource, recordedSource, watchedSource } from "./sources.ts";
import { PanelSession } from "../../src/views/presenter/panel/panel-session.ts";

/** The timing and the network of the preset `watch`. */
const timing = { electionTimeoutMillis: { min: 1200, max: 4800 }, heartbeatMillis: 600 };
const weather = { ...fairWeather, delay: { min: 300, max: 600 }, disk: { min: 5, max: 20 } };

/** A run with one panel that shows it. */
export class SampleRun {
  readonly history: History;
  readonly session: InstanceType<typeof PanelSession>;
  source: SourceInfo = liveSource;
  /** The runs that the panel can show in turn. */
  runs: readonly OpenRun[] = [];

  constructor(members: readonly Member[], history = new History()) {
    this.history = history;
    this.session = new PanelSession({
      history: this.history,
      members,
      source: () => this.source,
      runs: () => this.runs,
    });
  }

  /** The whole panel as it is now. */
  update(): PanelUpdate {
    this.session.reset();
    const update = this.session.nextUpdate();
    if (update === undefined) throw new Error("a panel that knows nothing is told everything");
    return update;
  }

  /** Stops the clock, so that the picture does not change. */
  pause(): this {
    if (isLive(this.source)) this.source = { ...this.source, state: "paused" };
    return this;
  }
}

/** The run of a simulated cluster. */
export class SampleCluster extends SampleRun {
  readonly simulator: Simulator;
  #actions = 0;

  constructor(size: number, seed: number, delay = weather.delay) {
    const simulator = new Simulator({ seed, size, timing, weather: { ...weather, delay } });
    super(simulator.members);
    this.simulator = simulator;
    const checker = new Checker(checks, (finding) => this.history.addFinding(finding));
    this.simulator.subscribe((event) => {
      this.history.take(event);
      checker.take(event);
    });
  }

  get leader(): NodeId | undefined {
    return leaderIn(this.history.moment(this.history.count).view)?.id;
  }

  act(action: Action): void {
    this.simulator.act(`a${this.#actions++}`, action);
  }

  run(millis: number, enough: () => boolean = () => false): void {
    this.simulator.runUntil(this.simulator.now + millis, enough);
  }

  submit(count: number, every: number): void {
    for (let at = 0; at < count; at++) {
      this.act({ kind: "submit", node: null, command: `{"x": ${this.#actions}}` });
      this.run(every);
    }
  }

  /** Runs until there is a leader and its first entry is committed. */
  elect(): void {
    this.run(60_000, () => this.leader !== undefined);
    this.run(2500);
  }

  /** The id of a node that does not lead. */
  follower(position: number): NodeId {
    const others = this.simulator.members.map(({ id }) => id).filter((id) => id !== this.leader);
    return others.at(position % others.length) ?? "n1";
  }
}

function healthy(size: number, seed = 7): SampleCluster {
  const cluster = new SampleCluster(size, seed);
  cluster.elect();
  cluster.submit(4, 700);
  return cluster;
}

/** The leader crashes, and another node is elected and takes entries. Then the first one comes back. */
function succession(cluster: SampleCluster, entries: number): void {
  const old = cluster.leader ?? "n1";
  cluster.act({ kind: "crash", node: old });
  cluster.run(60_000, () => cluster.leader !== undefined && cluster.leader !== old);
  cluster.run(2000);
  cluster.act({ kind: "restart", node: old });
  cluster.submit(entries, 700);
  cluster.run(1500);
}

/**
 * Entries of several terms; a follower whose log conflicts and whose refusals are lost on a link
 * that is cut one way; one node down; entries on their way.
 */
function normal(): SampleCluster {
  const cluster = healthy(5, 4);
  succession(cluster, 3);
  const old = cluster.leader ?? "n1";
  // No node hears the leader, so new entries stay in its own log.
  const others = cluster.simulator.members.map(({ id }) => id).filter((id) => id !== old);
  for (const to of others) cluster.act({ kind: "cutLink", from: old, to });
  cluster.run(1000);
  for (const command of ['{"x": 90}', '{"x": 91}']) {
    cluster.act({ kind: "submit", node: old, command });
  }
  cluster.run(200);
  cluster.act({ kind: "crash", node: old });
  for (const to of others) cluster.act({ kind: "healLink", from: old, to });
  const next = () => cluster.leader !== undefined && cluster.leader !== old;
  cluster.run(60_000, next);
  cluster.submit(3, 800);
  cluster.run(1500);
  const second = cluster.leader ?? "n1";
  cluster.act({ kind: "crash", node: second });
  cluster.run(60_000, () => next() && cluster.leader !== second);
  cluster.act({ kind: "cutLink", from: old, to: cluster.leader ?? "n1" });
  cluster.run(1500);
  cluster.act({ kind: "restart", node: old });
  cluster.run(900);
  cluster.submit(1, 1500);
  cluster.submit(1, 420);
  return cluster;
}

function election(): SampleCluster {
  const cluster = healthy(5, 11);
  succession(cluster, 3);
  cluster.act({ kind: "crash", node: cluster.leader ?? "n1" });
  const hasVotes = () => {
    const update = cluster.update();
    const nodes = update.kind === "opened" ? update.picture.nodes : [];
    return nodes.some(({ ballots }) => {
      return Object.values(ballots ?? {}).filter((ballot) => ballot === "granted").length > 1;
    });
  };
  cluster.run(20_000, hasVotes);
  return cluster;
}

/** The leader is cut off with one follower; the others elect another. */
function partition(neighbour: number): SampleCluster {
  const cluster = healthy(5, 23);
  succession(cluster, 2);
  const old = cluster.leader ?? "n1";
  const ids = cluster.simulator.members.map(({ id }) => id);
  const minority = new Set([old, ids.at((ids.indexOf(old) + neighbour) % ids.length) ?? "n1"]);
  for (const from of ids) {
    for (const to of ids) {
      if (minority.has(from) !== minority.has(to)) cluster.act({ kind: "cutLink", from, to });
    }
  }
  cluster.act({ kind: "submit", node: old, command: '{"lost": 1}' });
  cluster.run(20_000, () => cluster.leader !== old);
  cluster.act({ kind: "submit", node: old, command: '{"lost": 2}' });
  cluster.run(900);
  cluster.submit(2, 700);
  return cluster;
}

/** Links that a user has disturbed: one is slow, one loses messages, one does both, one is cut one way. */
function disturbed(): SampleCluster {
  const cluster = healthy(5, 23);
  const leader = cluster.leader ?? "n1";
  const noDelay = { min: 0, max: 0 };
  const slow = { min: 300, max: 900 };
  const others = cluster.simulator.members.map(({ id }) => id).filter((id) => id !== leader);
  const linkFaults = [
    { delay: slow, loss: 0 },
    { delay: noDelay, loss: 0.3 },
    { delay: slow, loss: 0.3 },
  ];
  for (const [at, linkFault] of linkFaults.entries()) {
    const other = others[at] ?? leader;
    cluster.act({ kind: "disturb", from: leader, to: other, ...linkFault });
    cluster.act({ kind: "disturb", from: other, to: leader, ...linkFault });
  }
  cluster.act({ kind: "cutLink", from: leader, to: others[3] ?? leader });
  cluster.submit(2, 400);
  return cluster;
}

/** A run with a finding. The finding is invented, because our core has no real one. */
function withFinding(): SampleCluster {
  const cluster = healthy(5, 31);
  const events = cluster.history.events(0, cluster.history.count);
  const [first, second] = events.filter(({ kind }) => kind === "committed");
  const at = events.at(-40);
  if (first === undefined || second === undefined || at === undefined)
    throw new Error("too few events");
  cluster.history.addFinding(
    findingOf(
      "leader-completeness",
      "n4 leads term 2 without entry 3 of term 1, which n2 had committed.",
      at,
      [first, second],
    ),
  );
  return cluster;
}

/** A lesson while it is played, with a finding. */
function scenario(): SampleCluster {
  const cluster = withFinding();
  cluster.source = {
    ...watchedSource,
    about: { kind: "scenario", name: "A leader is elected that lacks what is committed" },
    lesson: {
      shows: "Without the rule that logs are compared (§5.4.1), whoever stands first may lead.",
      total: 250_000,
    },
    without: [
      {
        text: "A node votes only for a candidate whose log is at least as up-to-date as its own.",
        section: "§5.4.1",
      },
    ],
  };
  return cluster;
}

/** The saved run of a lesson. Its name looks like HTML but must stay text, and its last line is torn. */
function saved(): SampleCluster {
  const cluster = withFinding();
  cluster.source = {
    ...watchedSource,
    about: { kind: "scenario", name: "A leader is elected that lacks what is committed" },
    file: {
      name: "<b>my</b> long evening with five nodes and a partition.rafttrace",
      date: Date.UTC(2026, 11, 19, 18, 30),
      problem: "Line 1178 is incomplete, as after a crash. The run ends before it.",
    },
    without: [
      {
        text: "A node votes only for a candidate whose log is at least as up-to-date as its own.",
        section: "§5.4.1",
      },
    ],
  };
  return cluster;
}

/** A run with the user's bookmarks. One note looks like HTML but must stay text. */
function marked(): SampleCluster {
  const cluster = normal();
  const { bookmarks } = cluster.session;
  const notes = [
    "Before the crash",
    "",
    "<img src=x onerror=alert(1)> **n1** still believes it leads",
  ];
  for (const [at, text] of notes.entries()) bookmarks.set({ seq: 300 + at * 350, text });
  return cluster;
}

function many(size: number): SampleCluster {
  const cluster = new SampleCluster(size, 5, { min: 100, max: 300 });
  cluster.elect();
  cluster.submit(12, 300);
  cluster.act({ kind: "crash", node: cluster.follower(3) });
  cluster.act({ kind: "cutLink", from: cluster.follower(8), to: cluster.leader ?? "n1" });
  cluster.submit(9, 260);
  return cluster;
}

/** A branch from the middle of another run. The leader crashes in the branch, but not in the other run. */
function branch(): SampleCluster {
  const [origin, cluster] = [healthy(5), new SampleCluster(5, 7)];
  cluster.elect();
  const seq = cluster.history.count;
  succession(cluster, 3);
  const wayBack = { id: 1, label: "Back to Your Cluster", isOwnCluster: true };
  cluster.source = { ...liveSource, about: { kind: "simulation", recipe: { seed: 7 } }, wayBack };
  const of = { id: 1, name: "Your Cluster", history: origin.history, origin: null };
  const { history } = cluster;
  cluster.runs = [of, { id: 2, name: "Branch 1", history, origin: { of, seq } }];
  return cluster;
}

/** The user's cluster, after the return from a branch of it. */
function returned(cluster: SampleCluster): SampleCluster {
  const { history } = healthy(3);
  const of = { id: 1, name: "Your Cluster", history: cluster.history, origin: null };
  cluster.runs = [of, { id: 2, name: "Branch 1", history, origin: { of, seq: history.count } }];
  return cluster;
}

/** Two tests of a student's program. The second test has failed, or still runs if `outcome` is null. */
function recorded(outcome: "failed" | null): SampleRun {
  const run = new SampleRun([]);
  const events = observedRun().filter(({ kind }) => outcome !== null || kind !== "testEnded");
  for (const event of events) {
    // If the verdicts are left out, the events after them get lower numbers.
    run.history.take({ ...event, seq: run.history.count });
  }
  const complaint = "config.go:600: one(102) failed to reach agreement";
  run.source = recordedSource("TestBackup3B", { outcome, ...(outcome !== null && { complaint }) });
  const grants = run.history.events(0, run.history.count).filter(({ kind }) => kind === "voted");
  const [first, last] = [grants.at(-3), grants.at(-1)];
  if (first === undefined || last === undefined) throw new Error("nobody has voted");
  const finding = {
    ...findingOf("one-vote-per-term", "n4 votes for n0 and for n2 in term 2.", last, [first]),
    method: "RequestVote",
  };
  if (outcome !== null) run.history.addFinding(finding);
  return run;
}

/** A test in virtual time, with prints and variables. */
function virtual(): SampleRun {
  const run = new SampleRun([]);
  for (const event of virtualRun()) run.history.take(event);
  run.source = virtualSource;
  return run;
}

/** That test has failed, and so has another. The fact looks like HTML, but must stay text. */
function diagnosed(): SampleRun {
  const run = virtual();
  const seq = (run.history.prints.all[60]?.seq ?? 0) + 1;
  const fact = "node 0 commits entry 6, although only <b>1 node</b> of 3 is known to hold it";
  const at = { file: "raft.go", function: "advance" };
  const condition = { ...at, line: 304, code: "if copies >= 1 {", role: "condition" } as const;
  const position = { ...at, line: 305, code: "rf.commitIndex = n", precision: "exact" } as const;
  const known = diagnosis.cause ?? assert.fail();
  const remark = "Perhaps it counts itself twice";
  const words = { fact, text: `${fact}. ${remark}`, parts: { fact, remarks: [remark] } };
  const cause = { ...known, ...words, node: 0, places: [{ ...position, related: [condition] }] };
  const earlier = { ...known, seq: seq - 40 };
  const evidence = [{ text: "node 1 holds its lock, which it took", place: position }];
  const own = { ...diagnosis, test: "TestBackup3B", seq, cause, earlier, evidence };
  run.source = {
    ...virtualSource,
    verdict: { outcome: "failed" },
    diagnoses: [own, { ...undiagnosed, test: "TestRejoin3B", seq: 0 }],
    remarks: ["This is the same run as the one that failed."],
    missing: ["3 calls of Sync were not checked."],
  };
  run.session.seek(seq);
  return run;
}

/** The log of another program. It has a gap and a node without lines, and mentions no entries. */
function played(): SampleRun {
  const run = new SampleRun([]);
  const folder = new LabFolder();
  const lines = [
    "000300 VOTE S1 starts election for T1",
    "000304 VOTE S0 grants its vote to S1 at T1",
    "000305 VOTE S1 <- S2 vote received (2 of 3)",
    "000306 LEAD S1 has a majority for T1, becomes leader",
    "000900 LEAD S0 has a majority for T7, becomes leader",
  ];
  // Only a described format gets the full result, with its gap.
  const win = { line: "has a majority for T{term}, becomes leader", says: "leads" };
  folder.forms = readLineForms(JSON.stringify({ lines: [win] })).forms;
  folder.set("output.log", lines.join("\n"), "labLog");
  const steps = buildLoggedRun(folder);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  for (const event of step.value.events) run.history.take(event);
  run.source = { ...playedLogsSource("output.log"), logSummary: step.value.logSummary };
  return run;
}

/** A cluster that has a leader and no entry yet. */
function fresh(): SampleCluster {
  const cluster = new SampleCluster(3, 3);
  cluster.elect();
  return cluster;
}

export const samples: Readonly<Record<string, () => SampleRun>> = {
  normal,
  marked,
  election,
  partition: () => partition(1),
  apart: () => partition(2),
  disturbed,
  finding: withFinding,
  scenario,
  saved,
  recorded: () => recorded("failed"),
  recording: () => recorded(null),
  virtual,
  diagnosed,
  branch,
  returned: () => returned(healthy(3)),
  returnedWithFinding: () => returned(withFinding()),
  returnedToSaved: () => returned(saved()),
  played,
  fresh,
  ...Object.fromEntries(
    [1, 2, 3, 4, 5, 6, 7, 8, 9].map((size) => [`n${size}`, () => healthy(size, 3)]),
  ),
  n25: () => many(25),
  n50: () => many(50),
};

/** A sample that answers the requests of the page, as its host would. */
export interface Sample {
  /** The first update that the page receives. */
  readonly opened: PanelUpdate;
  /** The host's response to all these requests; undefined if nothing has changed. */
  respond(requests: readonly unknown[]): PanelUpdate | undefined;
}

/** The state that the page saved when it last showed this sample with this selection. */
export function savedPageState({ opened }: Sample, selection: Selection | null): unknown {
  return { run: opened.kind === "opened" ? opened.run : null, selection };
}

/**
 * Opens a sample. Its time stands still, except in `normal-live`. `normal-past` shows an earlier moment.
 */
export function openSample(name: string, selection: unknown): Sample {
  if (name === "empty") {
    const opened: PanelUpdate = { kind: "closed", why: "noCluster", hasLastRun: true };
    return { opened, respond: () => undefined };
  }
  const [base = "", look] = name.split("-");
  const make = samples[base];
  if (make === undefined) throw new Error(`there is no sample ${name}`);
  const cluster = make();
  if (look !== "live" && isLive(cluster.source)) cluster.pause();
  if (look === "past") cluster.session.seek(Math.round(cluster.history.count * 0.7));
  if (selection !== null) cluster.session.request({ kind: "select", selection });
  return { opened: cluster.update(), respond: answersOf(cluster.session) };
}

/** Each sample of the tour, or of the lesson in the paper's words, is the last beat that passes its test. */
const beatSamples: Readonly<Record<string, (beat: BeatPicture) => boolean>> = {
  tour: ({ sketch }) =>
    sketch !== null && sketch.parts.includes("terms") && sketch.messages.some(({ text }) => text),
  "tour-question": ({ choices }) => choices.length > 0,
  "tour-end": ({ end }) => end !== null,
  paper: ({ focus }) => focus === null,
  "paper-with-cluster": ({ focus }) => focus === null,
  "paper-answer": ({ guess, focus }) => guess !== null && focus === "ring",
};

/** Opens any sample, also one of the tour, whose runs must be computed first. */
export async function loadSample(name: string, selection: unknown): Promise<Sample> {
  const isWanted = beatSamples[name];
  if (isWanted === undefined) return openSample(name, selection);
  const source = name.endsWith("-with-cluster")
    ? { hiddenCluster: { id: 1, isPaused: false } }
    : {};
  const beats = await sampleTour(name.startsWith("tour") ? "tour" : "paper", source);
  const { opened, visit } =
    beats.findLast(({ beat }) => isWanted(beat)) ?? assert.fail(`no beat is like ${name}`);
  return { opened, respond: answersOf(visit()) };
}

function answersOf(session: PanelSession): Sample["respond"] {
  return (requests) => {
    for (const request of requests) session.request(request);
    return session.nextUpdate();
  };
}
