import { isJoint, majorityOf, type Term } from "../../../raft/index.ts";
import { submittedEntriesNotes } from "./entries-note.ts";
import { noteOf, type HeadlineNote } from "./headline-note.ts";
import { momentTime } from "./moment-time.ts";
import {
  isLagging,
  isStaleLeader,
  isTermKnown,
  nodeNameLookup,
  voteTallies,
} from "./node-status.ts";
import {
  hidesOwnCluster,
  isScriptDriven,
  traitsOf,
  type NodePicture,
  type PanelPicture,
  type SourceInfo,
} from "../protocol/protocol.ts";
import {
  describeCrashTolerance,
  describeIsolatedLeader,
  describeLinkFaults,
  describeNewerTerms,
  describeUnreachableNodes,
  isDeadLink,
} from "./network-notes.ts";
import { joinWithAnd, withFullStop } from "../../wording/index.ts";
import { isMajorityKnown, membershipStatusIn, shownLeaderIn, talliesOf } from "./voting.ts";

/** The two lines that describe the cluster. */
export interface ClusterHeadline {
  /** Who leads. */
  readonly title: string;
  /** The title goes on with this term, in its colour. */
  readonly term?: Term;
  /** The user's entries that wait for a leader. They follow the title, with the button that cancels them. */
  readonly waiting?: string;
  /** A sentence that comes first if the leader cannot do its job. */
  readonly caveat?: string;
  /** The rule that is broken, in whole sentences. */
  readonly alarm?: string;
  /**
   * At most two sentences, the more important first. A narrow panel leaves out the second. None begins with a
   * number, which would read as a fraction after a sentence that ends with one.
   */
  readonly notes: readonly string[];
}

const maxNotes = 2;

/** Describes the cluster at this moment. */
export function createHeadline(picture: PanelPicture): ClusterHeadline {
  const headline = traitsOf(picture.source).areRolesKnown
    ? clusterHeadline(picture)
    : loggedHeadline(picture);
  const alarm = brokenOf(picture);
  return {
    ...headline,
    ...(alarm !== undefined && { alarm }),
    notes: headline.notes.filter((note) => note !== ""),
  };
}

/** What happened at the moment shown; null if the headline already tells it. */
export function currentEventText(
  { event }: PanelPicture,
  { alarm = "", notes }: ClusterHeadline,
): string | null {
  if (event === null || event.isInternal === true) return null;
  const text = withFullStop(event.text);
  return alarm.endsWith(text) || notes.includes(text) ? null : event.text;
}

/** The headline as text, for a screen reader. A broken rule comes first. */
export function headlineText({
  title,
  term,
  waiting,
  caveat,
  alarm,
  notes,
}: ClusterHeadline): string {
  const who = term === undefined ? title : `${title} term ${term}.`;
  return [
    ...(alarm === undefined ? [] : [alarm]),
    who,
    ...(waiting === undefined ? [] : [waiting]),
    ...(caveat === undefined ? [] : [caveat]),
    ...notes,
  ].join(" ");
}

function clusterHeadline(picture: PanelPicture): ClusterHeadline {
  const { source, clock, members, facts } = picture;
  const state = source.hasControl && clock.position === "live" ? source.state : undefined;
  if (state === "ended") {
    const last = picture.entryTally?.last;
    const unstored = last?.claim === "notStored" ? [last.text] : [];
    const name = hidesOwnCluster(source)
      ? picture.runs.find(({ isShown }) => isShown)?.name
      : undefined;
    return {
      title: name === undefined ? "The cluster has stopped." : `${name} has ended.`,
      notes: [...unstored, "You can still explore its timeline."],
    };
  }
  if (members.length === 0) return { title: "No node has started yet.", notes: [] };
  const leader = currentLeaderOf(picture);
  // In the past, the event of the moment is one of the sentences.
  const hasEvent = clock.position === "past" && picture.event !== null && !picture.event.isInternal;
  const count = hasEvent ? maxNotes - 1 : maxNotes;
  const waiting = state === undefined ? undefined : waitingText(source);
  const aboutCluster = clusterNotes(picture)
    .filter(({ claim }) => claim !== "notAcceptedYet" || waiting === undefined)
    .map(({ text }) => text);
  const notes = [...(picture.plan === null ? [] : [picture.plan]), ...aboutCluster].slice(0, count);
  if (leader === undefined) return { title: "No leader.", ...(waiting && { waiting }), notes };
  const isBlocked = isPredictable(picture) && facts.leader?.obstacle !== null;
  const caveat = isBlocked && { caveat: "The leader has no majority." };
  const title = `${nodeNameLookup(picture)(leader.id)} leads`;
  return { title, term: leader.currentTerm, ...caveat, notes };
}

function waitingText({ waitingEntries }: SourceInfo): string | undefined {
  if (waitingEntries === undefined) return undefined;
  const { first, count } = waitingEntries;
  return count === 1 ? `${first} is waiting.` : `${first} and ${count - 1} more are waiting.`;
}

/** All that the headline could say about the cluster, the most important first. */
export function clusterNotes(picture: PanelPicture): readonly HeadlineNote[] {
  const leader = currentLeaderOf(picture);
  const nameOf = nodeNameLookup(picture);
  const { news, old } = submittedEntriesNotes(picture, shownLeaderIn(picture));
  const knowsMajority = leader !== undefined && isPredictable(picture);
  const isolation = knowsMajority ? describeIsolatedLeader(picture) : "";
  const newerTerms = knowsMajority ? describeNewerTerms(picture) : "";
  const tolerance = knowsMajority && newerTerms === "" ? describeCrashTolerance(picture) : [];
  const stale = picture.nodes
    .filter((node) => isStaleLeader(node, picture))
    .flatMap(({ id, currentTerm }) =>
      noteOf("stale", `${nameOf(id)} is a stale leader of term ${currentTerm}.`),
    );
  return [
    ...news,
    ...(leader === undefined ? electionNote(picture) : []),
    ...noteOf("isolated", isolation),
    ...noteOf("newerTerm", newerTerms),
    ...(knowsMajority ? noteOf("changingMembers", membersText(leader, picture)) : []),
    ...stale,
    ...describeUnreachableNodes(picture, leader),
    ...noteOf("linkFaults", describeLinkFaults(picture)),
    ...noteOf("down", downText(picture)),
    ...tolerance.filter(({ claim }) => isolation === "" || claim === "noMajority"),
    ...noteOf("learners", learnersText(picture)),
    ...(leader === undefined ? [] : laggardNotes(picture, leader)),
    ...old,
  ];
}

/** A stale leader is named in a note, and not in the title. Nodes that break the rules may lead all the same. */
function currentLeaderOf(picture: PanelPicture): NodePicture | undefined {
  const leader = shownLeaderIn(picture);
  return leader && isPredictable(picture) && isStaleLeader(leader, picture) ? undefined : leader;
}

/** Nodes that leave out a rule may commit without a majority, or lose entries in one crash. */
function isPredictable(picture: PanelPicture): boolean {
  return isMajorityKnown(picture) && picture.source.without.length === 0;
}

/**
 * Tells which rule is broken: by a finding of this very moment, else by the first finding of the
 * run before it.
 */
function brokenOf({ findings, clock, source }: PanelPicture): string | undefined {
  const finding =
    findings.find(({ seq }) => seq === clock.seq) ?? findings.find(({ seq }) => seq < clock.seq);
  if (finding === undefined) return undefined;
  const text = withFullStop(finding.text);
  if (finding.check === "scenario") return `The scenario fails. ${text}`;
  if (finding.isHint === true) return `This looks wrong. ${text}`;
  // The id of a rule means nothing to a student who looks for a bug.
  if (source.isObserved) return `A rule of Raft is broken. ${text}`;
  return `The rule “${finding.check.replaceAll("-", " ")}” is broken. ${text}`;
}

/** A log seldom shows that nobody leads, that a node is up, or every vote. So these sentences say less. */
function loggedHeadline(picture: PanelPicture): ClusterHeadline {
  const { nodes, source, clock } = picture;
  const nameOf = nodeNameLookup(picture);
  const gap = source.logSummary?.gaps.find(({ from, to }) => from < clock.time && clock.time < to);
  if (gap !== undefined) {
    return { title: "The leader is unknown here.", notes: [`The history has a gap: ${gap.text}.`] };
  }
  const leader = shownLeaderIn(picture);
  const newest = Math.max(0, ...nodes.map(({ currentTerm }) => currentTerm));
  const notes = [loggedElectionNote(picture, newest)];
  const end = source.logSummary?.ends?.find(
    ({ from, to }) => from <= clock.time && clock.time < to,
  );
  if (leader === undefined && end !== undefined) {
    const [from, to] = [momentTime(source, end.from, 100), momentTime(source, end.to, 100)];
    const when = `Its leadership ends between ${from} and ${to}.`;
    return { title: `${nameOf(end.node)} may still lead.`, notes: [when, ...notes] };
  }
  if (leader === undefined) return { title: "No leader is known.", notes };
  const [name, term] = [nameOf(leader.id), leader.currentTerm];
  if (!isTermKnown(leader)) return { title: `${name} leads.`, notes };
  if (term === newest) return { title: `${name} leads`, term, notes: [] };
  return { title: `The last known leader is ${name}, in`, term, notes };
}

function loggedElectionNote(picture: PanelPicture, term: Term): string {
  const candidates = picture.nodes.filter(
    (node) => node.role === "candidate" && (!isTermKnown(node) || node.currentTerm === term),
  );
  const [first] = candidates;
  if (first === undefined) return "";
  const names = joinWithAnd(namesOf(candidates, picture));
  if (candidates.length > 1) return `${names} are candidates.`;
  if (!isTermKnown(first)) return `${names} is a candidate.`;
  return `${names} is a candidate in term ${term} with at least ${allVotesText(candidates, picture)}.`;
}

function downText(picture: PanelPicture): string {
  // A node that will be added is listed before it has started.
  const down = picture.nodes.filter(
    ({ id, life }) =>
      life !== "running" && membershipStatusIn(picture.facts.configuration, id) !== "outside",
  );
  // If no node is up, the note about the election has said so.
  if (down.length === 0 || down.length === picture.nodes.length) return "";
  if (down.length > 2) return `In all, ${down.length} nodes are down.`;
  const names = joinWithAnd(namesOf(down, picture));
  return down.length === 1 ? `${names} is down.` : `${names} are down.`;
}

/** Says which majority counts, until a change of the members is committed (§6). */
function membersText(leader: NodePicture, picture: PanelPicture): string {
  const { configuration } = picture.facts;
  if (isJoint(configuration))
    return "The membership is changing: majorities of both the old and the new members are needed.";
  if (leader.isChangingMembers !== true) return "";
  const { length } = configuration.voters;
  return `The membership is changing: a majority is now ${majorityOf(length)} of ${length} voters.`;
}

/** Names the candidates of the newest term that a majority can have, and counts their votes, or says why no node can win. */
function electionNote(picture: PanelPicture): readonly HeadlineNote[] {
  const running = picture.nodes.filter(({ life }) => life === "running");
  if (running.length === 0) return noteOf("noneRunning", "No node is running.");
  const lacking = isMajorityKnown(picture) ? lackingMajority(picture, running) : null;
  if (lacking !== null) return noteOf("noneElectable", lacking);
  const connected = running.filter(({ id }) => picture.facts.connected.includes(id));
  const term = Math.max(
    0,
    ...(connected.length > 0 ? connected : running).map(({ currentTerm }) => currentTerm),
  );
  const candidates = running.filter(
    ({ role, currentTerm }) => role === "candidate" && currentTerm === term,
  );
  if (candidates.length === 0) {
    return isScriptDriven(picture.source)
      ? []
      : noteOf("nextCandidate", "The first voter to time out asks for votes.");
  }
  return noteOf("candidates", candidatesText(candidates, term, picture));
}

function candidatesText(
  candidates: readonly NodePicture[],
  term: Term,
  picture: PanelPicture,
): string {
  if (candidates.length > 3) return `Term ${term} has ${candidates.length} candidates.`;
  const names = joinWithAnd(namesOf(candidates, picture));
  const votes = allVotesText(candidates, picture);
  return candidates.length === 1
    ? `${names} is a candidate in term ${term} with ${votes}.`
    : `${names} are candidates in term ${term} with ${votes}.`;
}

/** `1 and 2 of 3 required votes`, in the order of the candidates. A longer text would wrap the status. */
function allVotesText(candidates: readonly NodePicture[], picture: PanelPicture): string {
  const tallies = candidates.flatMap((node) => voteTallies(node, picture));
  const [needed, other] = new Set(tallies.map((tally) => tally.needed));
  const isAlike = other === undefined && tallies.length === candidates.length;
  if (needed === undefined || !isAlike || !isMajorityKnown(picture)) {
    return joinWithAnd(candidates.map((node) => votesText(node, picture)));
  }
  const counts = tallies.map(({ counted }) => String(counted));
  if (counts.length > 1 && new Set(counts).size === 1)
    return `${counts[0] ?? ""} of ${needed} required votes each`;
  return `${joinWithAnd(counts)} of ${needed} required votes`;
}

/** Why no node can be elected: too few are up or connected. Null if a node can be elected. */
function lackingMajority(picture: PanelPicture, running: readonly NodePicture[]): string | null {
  // While the members change, the nodes count different majorities.
  const { connected, configuration, tolerance } = picture.facts;
  if (connected.length > 0) return null;
  const tallies = talliesOf(configuration, (id) => running.some((node) => node.id === id));
  const lacking = tallies.find(({ counted, needed }) => counted < needed);
  if (lacking === undefined) {
    return tolerance === null ? "No node can reach a majority, so none can be elected." : null;
  }
  const { counted, of, needed } = lacking;
  if (of === picture.members.length) {
    return `With ${counted} of ${of} nodes up, none can be elected: a majority is ${needed}.`;
  }
  return lacking === tallies[1]
    ? `With ${counted} of ${of} old voters up, none can be elected: a majority is ${needed}.`
    : `With ${counted} of ${of} voters up, none can be elected: a majority is ${needed}.`;
}

function votesText(node: NodePicture, picture: PanelPicture): string {
  const [now, old] = voteTallies(node, picture);
  if (!isMajorityKnown(picture)) {
    return now.counted === 1 ? "1 vote" : `${now.counted} votes`;
  }
  if (old === undefined) return `${now.counted} of ${now.needed} required votes`;
  const { counted, needed } = old;
  return `${now.counted} of ${now.needed} required votes from the new members and ${counted} of ${needed} from the old`;
}

function learnersText(picture: PanelPicture): string {
  const learners = picture.facts.configuration.learners.map(nodeNameLookup(picture));
  if (learners.length === 0) return "";
  const names = joinWithAnd(learners);
  return learners.length === 1 ? `${names} is a learner.` : `${names} are learners.`;
}

/** Names the nodes that lack committed entries. */
function laggardNotes(picture: PanelPicture, leader: NodePicture): readonly HeadlineNote[] {
  const nameOf = nodeNameLookup(picture);
  // After a partition, it is clear that the nodes on the other side lag. So they are not named.
  const side = picture.facts.sides.find(({ nodes }) => nodes.includes(leader.id));
  const lagging = picture.nodes.filter(
    (node) => isLagging(node, leader) && side?.nodes.includes(node.id) !== false,
  );
  if (lagging.length > 3)
    return noteOf("lagging", `The logs of ${lagging.length} nodes lag behind.`);
  return lagging.flatMap(({ id, lastLogIndex }) => {
    const [name, behind] = [nameOf(id), leader.lastLogIndex - lastLogIndex];
    const isUnheard = isDeadLink(picture, id, leader.id);
    return noteOf(
      "lagging",
      isUnheard
        ? `${name} is ${behind} entries behind and cannot reach ${nameOf(leader.id)}.`
        : `${name} is ${behind} entries behind.`,
    );
  });
}

function namesOf(nodes: readonly NodePicture[], picture: PanelPicture): readonly string[] {
  return nodes.map(({ id }) => id).map(nodeNameLookup(picture));
}
