import { emptyLog } from "../../../../src/raft/index.ts";
import { clusterFacts } from "../../../../src/run/history/index.ts";
import {
  initialMoment,
  linkName,
  unstartedNodeView,
  type NodeView,
} from "../../../../src/trace/index.ts";
import {
  clusterNotes,
  createHeadline,
  headlineText,
} from "../../../../src/views/panel/cluster/headline.ts";
import type {
  FlightPicture,
  NodePicture,
  PanelPicture,
} from "../../../../src/views/panel/protocol/protocol.ts";
import { liveSource } from "../../../support/sources.ts";

/** A follower of term 1 with an empty log. */
export function node(id: string, more: Partial<NodePicture> = {}): NodePicture {
  return {
    id,
    life: "running",
    failure: null,
    role: "follower",
    leaderId: null,
    currentTerm: 1,
    votedFor: null,
    lastLogIndex: 0,
    lastLogTerm: 0,
    savedIndex: 0,
    commitIndex: 0,
    lastApplied: 0,
    submitted: { held: 0, committed: 0 },
    electionDeadline: 1000,
    heartbeatDeadline: null,
    ballots: null,
    peers: null,
    configuration: { voters: [], outgoing: [], learners: [] },
    ...more,
  };
}

/** A node with `last` submitted entries, with everything up to `commitIndex` applied. */
export function nodeWithEntries(
  id: string,
  last: number,
  commitIndex: number,
  more: Partial<NodePicture> = {},
): NodePicture {
  const log = { lastLogIndex: last, lastLogTerm: 1, savedIndex: last };
  const submitted = { held: last, committed: commitIndex };
  return node(id, { ...log, submitted, commitIndex, lastApplied: commitIndex, ...more });
}

/** A heartbeat from n1 to n2, sent at 0, due at 100. */
export function flight(id: number, more: Partial<FlightPicture> = {}): FlightPicture {
  return {
    id,
    kind: "AppendEntries",
    from: "n1",
    to: "n2",
    term: 1,
    success: null,
    entries: 0,
    label: "heartbeat",
    sent: 0,
    arrival: 100,
    end: null,
    ...more,
  };
}

export function picture(
  nodes: readonly NodePicture[],
  more: Partial<PanelPicture> = {},
): PanelPicture {
  return withFacts({
    source: liveSource,
    members: nodes.map(({ id }, at) => ({
      id,
      name: id.replace("n", "node"),
      address: `127.0.0.1:${8000 + at}`,
    })),
    timing: { electionTimeoutMillis: { min: 500, max: 1000 }, heartbeatMillis: 100 },
    clock: { position: "live", time: 0, seq: 1, count: 1, end: 0, runs: true, speed: 1 },
    nodes,
    flights: [],
    cutLinks: [],
    disturbances: [],
    logTable: { first: 1, last: 0, rows: {}, commands: [], others: [] },
    timeline: { start: 0, forgotten: 0, end: 0, leaders: [], marks: [], lanes: {} },
    messages: [],
    events: [],
    episodes: null,
    entryTally: null,
    plan: null,
    event: null,
    reason: null,
    prints: null,
    printMarks: null,
    findings: [],
    detail: null,
    beat: null,
    runs: [],
    bookmarks: [],
    rules: { followed: [], counts: {} },
    forecast: { about: "cluster", lines: [] },
    replaced: "",
    termColours: {},
    ...more,
  });
}

/** Adds what the host says about a cluster that looks like this. Only the end of each log is known. */
function withFacts(shown: Omit<PanelPicture, "facts">): PanelPicture {
  const nodes = shown.nodes.map((each): [string, NodeView] => {
    const { id, life, role, currentTerm, configuration, logged, lastLogIndex, lastLogTerm } = each;
    const log = { ...emptyLog, start: lastLogIndex, startTerm: lastLogTerm };
    const kind = life === "running" ? life : "crashed";
    const known = { life: { kind }, role, currentTerm, configuration, log } as const;
    return [id, { ...unstartedNodeView(id), ...known, ...(logged && { logged }) }];
  });
  const view = {
    ...initialMoment.view,
    nodes: new Map(nodes),
    cutLinks: new Set(shown.cutLinks.map(({ from, to }) => linkName(from, to))),
    disturbances: shown.disturbances,
  };
  const members = shown.members.map(({ id }) => id);
  return { ...shown, facts: clusterFacts({ view, timing: null }, members, null) };
}

/** The headline with all its possible notes, in the order of their importance. It shows the first two. */
export function wholeHeadline(shown: PanelPicture): string {
  const notes = clusterNotes(shown).map(({ text }) => text);
  return headlineText({ ...createHeadline(shown), notes });
}
