import { isJoint, type Term } from "../../../raft/index.ts";
import { entriesNote } from "./entry-words.ts";
import { momentTime } from "./moment-time.ts";
import { ballotTallies, isLagging, isStaleLeader, isTermKnown, nameIn } from "./node-look.ts";
import { sidesOf, spareNodes } from "./partition.ts";
import {
  isPlayedByHand,
  isPlayedLog,
  type NodePicture,
  type Picture,
} from "../protocol/protocol.ts";
import {
  crashText,
  deafnessOf,
  disturbedText,
  strandedText,
  withDeadLinksCut,
} from "./network-words.ts";
import { joined, namesOrCount, withFullStop, type Say } from "../../wording/index.ts";
import {
  configurationOf,
  isMajorityKnown,
  shownLeaderIn,
  standingIn,
  talliesOf,
} from "./voting.ts";

/** The two lines that describe the cluster. */
export interface ClusterHeadline {
  /** Who leads. */
  readonly title: string;
  /** The title ends with this term, in its colour. */
  readonly term?: Term;
  /** The rule that is broken, in whole sentences. */
  readonly alarm?: string;
  /** Whole sentences, the most important first. A narrow panel leaves out the last ones. */
  readonly notes: readonly string[];
}

/** Describes the cluster at this moment. */
export function sentenceOf(picture: Picture, say: Say): ClusterHeadline {
  const headline = isPlayedLog(picture.source)
    ? loggedHeadline(picture, say)
    : clusterHeadline(picture, say);
  const alarm = brokenOf(picture, say);
  return {
    ...headline,
    ...(alarm !== undefined && { alarm }),
    notes: headline.notes.filter((note) => note !== ""),
  };
}

/** What happened at the moment shown; null if the headline already tells it. */
export function happenedNow(
  { event }: Picture,
  { alarm = "", notes }: ClusterHeadline,
): string | null {
  if (event === null) return null;
  const text = withFullStop(event.text);
  return alarm.endsWith(text) || notes.includes(text) ? null : event.text;
}

/** The headline as text, for a screen reader. A broken rule comes first. */
export function sentenceText({ title, term, alarm, notes }: ClusterHeadline, say: Say): string {
  const who = term === undefined ? title : `${title} ${say("term {0}", term)}.`;
  return [...(alarm === undefined ? [] : [alarm]), who, ...notes].join(" ");
}

function clusterHeadline(shown: Picture, say: Say): ClusterHeadline {
  const { source, clock, members, replaced } = shown;
  const state = source.hasControl && clock.position === "live" ? source.state : undefined;
  if (state === "ended") {
    return {
      title: say("The cluster has stopped."),
      notes: [say("You can still explore its timeline.")],
    };
  }
  if (members.length === 0) return { title: say("No node has started yet."), notes: [] };
  const picture = withDeadLinksCut(shown);
  const leader = shownLeaderIn(picture);
  const nameOf = nameIn(picture);
  const stale = picture.nodes.filter((node) => isStaleLeader(node, picture));
  // Nodes that leave out a rule may commit without a majority, or lose entries in one crash.
  const isPredictable = isMajorityKnown(picture) && source.without.length === 0;
  const notes = [
    state === "paused" ? say("The cluster is paused.") : "",
    leader === undefined ? electionNote(picture, say) : "",
    entriesNote(picture, leader, say),
    ...stale.map(({ id, currentTerm }) =>
      say("{0} is a stale leader of term {1}.", nameOf(id), currentTerm),
    ),
    downNote(picture, say),
    ...(leader !== undefined && isPredictable ? majorityNotes(picture, leader, say) : []),
    replaced,
    ...stale.map((node) => (node === leader ? "" : strandedText(node, picture, say))),
    ...asidesOf(picture, leader, say).map(withFullStop),
    disturbedText(shown, say),
  ];
  if (leader === undefined) return { title: say("No leader."), notes };
  return { title: say("{0} leads", nameOf(leader.id)), term: leader.currentTerm, notes };
}

/**
 * Tells which rule is broken: by a finding of this very moment, else by the first finding of the
 * run before it.
 */
function brokenOf({ findings, clock, source }: Picture, say: Say): string | undefined {
  const finding =
    findings.find(({ seq }) => seq === clock.seq) ?? findings.find(({ seq }) => seq < clock.seq);
  if (finding === undefined) return undefined;
  const text = withFullStop(finding.text);
  if (finding.check === "scenario") return `${say("The scenario fails.")} ${text}`;
  if (finding.isHint === true) return `${say("This looks wrong.")} ${text}`;
  // The id of a rule means nothing to a student who looks for a bug.
  if (source.isObserved) return `${say("A rule of Raft is broken.")} ${text}`;
  return `${say("The rule “{0}” is broken.", finding.check.replaceAll("-", " "))} ${text}`;
}

/** A log seldom shows that nobody leads, that a node is up, or every vote. So these sentences say less. */
function loggedHeadline(picture: Picture, say: Say): ClusterHeadline {
  const { nodes, source, clock } = picture;
  const nameOf = nameIn(picture);
  const gap = source.story?.gaps.find(({ from, to }) => from < clock.time && clock.time < to);
  if (gap !== undefined) {
    return {
      title: say("The leader is unknown here."),
      notes: [say("The history has a gap: {0}.", gap.text)],
    };
  }
  const leader = shownLeaderIn(picture);
  const newest = Math.max(0, ...nodes.map(({ currentTerm }) => currentTerm));
  const notes = [loggedElectionNote(picture, newest, say)];
  const end = source.story?.ends?.find(({ from, to }) => from <= clock.time && clock.time < to);
  if (leader === undefined && end !== undefined) {
    const [from, to] = [momentTime(source, end.from, 100), momentTime(source, end.to, 100)];
    const when = say("Its leadership ends between {0} and {1}.", from, to);
    return { title: say("{0} may still lead.", nameOf(end.node)), notes: [when, ...notes] };
  }
  if (leader === undefined) return { title: say("No leader is known."), notes };
  const [name, term] = [nameOf(leader.id), leader.currentTerm];
  if (!isTermKnown(leader)) return { title: say("{0} leads.", name), notes };
  if (term === newest) return { title: say("{0} leads", name), term, notes: [] };
  return { title: say("The last known leader is {0}, in", name), term, notes };
}

function loggedElectionNote(picture: Picture, term: Term, say: Say): string {
  const candidates = picture.nodes.filter(
    (node) => node.role === "candidate" && (!isTermKnown(node) || node.currentTerm === term),
  );
  const [first] = candidates;
  if (first === undefined) return "";
  const names = joined(namesOf(candidates, picture), say);
  if (candidates.length > 1) return say("{0} are candidates.", names);
  if (!isTermKnown(first)) return say("{0} is a candidate.", names);
  return say(
    "{0} is a candidate in term {1} with at least {2}.",
    names,
    term,
    allVotesText(candidates, picture, say),
  );
}

function downNote(picture: Picture, say: Say): string {
  const down = picture.nodes.filter(({ life }) => life !== "running");
  if (down.length === 0) return "";
  const names = namesOrCount(namesOf(down, picture), say);
  return down.length === 1 ? say("{0} is down.", names) : say("{0} are down.", names);
}

/** Says what keeps the leader from a majority, or else what further crashes would do. */
function majorityNotes(picture: Picture, leader: NodePicture, say: Say): readonly string[] {
  const configuration = configurationOf(picture);
  const stranded = strandedText(leader, picture, say);
  const joint = isJoint(configuration)
    ? say("The membership is changing: majorities of both the old and the new members are needed.")
    : "";
  if (stranded === "") return [crashText(picture, say), joint];
  const succession =
    spareNodes(picture, configuration) < 0
      ? say("No other node can reach a majority.")
      : say("The others can elect another leader.");
  return [stranded, succession, joint];
}

/** Names the candidates of the newest term and counts their votes, or says why no node can win. */
function electionNote(picture: Picture, say: Say): string {
  const running = picture.nodes.filter(({ life }) => life === "running");
  const lacking = isMajorityKnown(picture) ? lackingMajority(picture, running, say) : null;
  if (lacking !== null) return lacking;
  const term = Math.max(0, ...running.map(({ currentTerm }) => currentTerm));
  const candidates = running.filter(
    ({ role, currentTerm }) => role === "candidate" && currentTerm === term,
  );
  if (candidates.length === 0) {
    return isPlayedByHand(picture.source)
      ? ""
      : say("The first node to time out becomes a candidate.");
  }
  if (candidates.length > 3)
    return say("{0} nodes are candidates in term {1}.", candidates.length, term);
  const names = joined(namesOf(candidates, picture), say);
  const votes = allVotesText(candidates, picture, say);
  return candidates.length === 1
    ? say("{0} is a candidate in term {1} with {2}.", names, term, votes)
    : say("{0} are candidates in term {1} with {2}.", names, term, votes);
}

/** `1 and 2 of 3 required votes`, in the order of the candidates. A longer text would wrap the status. */
function allVotesText(candidates: readonly NodePicture[], picture: Picture, say: Say): string {
  const tallies = candidates.flatMap((node) => ballotTallies(node, picture));
  const [needed, other] = new Set(tallies.map((tally) => tally.needed));
  const isAlike = other === undefined && tallies.length === candidates.length;
  if (needed === undefined || !isAlike || !isMajorityKnown(picture)) {
    return joined(
      candidates.map((node) => votesText(node, picture, say)),
      say,
    );
  }
  const counts = tallies.map(({ counted }) => String(counted));
  return say("{0} of {1} required votes", joined(counts, say), needed);
}

/** Why no node can be elected: too few are up or connected. Null if a node can be elected. */
function lackingMajority(
  picture: Picture,
  running: readonly NodePicture[],
  say: Say,
): string | null {
  const configuration = configurationOf(picture);
  const tallies = talliesOf(configuration, (id) => running.some((node) => node.id === id));
  const lacking = tallies.find(({ counted, needed }) => counted < needed);
  if (lacking === undefined) {
    return spareNodes(picture, configuration) < 0
      ? say("No node can reach a majority, so none can be elected until links are healed.")
      : null;
  }
  const { counted, of, needed } = lacking;
  if (of === picture.members.length) {
    return say(
      "With {0} of {1} nodes up, none can be elected: a majority is {2}.",
      counted,
      of,
      needed,
    );
  }
  return lacking === tallies[1]
    ? say(
        "With {0} of {1} old voters up, none can be elected: a majority is {2}.",
        counted,
        of,
        needed,
      )
    : say(
        "With {0} of {1} voters up, none can be elected: a majority is {2}.",
        counted,
        of,
        needed,
      );
}

function votesText(node: NodePicture, picture: Picture, say: Say): string {
  const [now, old] = ballotTallies(node, picture);
  if (!isMajorityKnown(picture)) {
    return now.counted === 1 ? say("1 vote") : say("{0} votes", now.counted);
  }
  if (old === undefined) return say("{0} of {1} required votes", now.counted, now.needed);
  const { counted, needed } = old;
  return say(
    "{0} of {1} required votes from the new members and {2} of {3} from the old",
    now.counted,
    now.needed,
    counted,
    needed,
  );
}

function asidesOf(picture: Picture, leader: NodePicture | undefined, say: Say): readonly string[] {
  const nameOf = nameIn(picture);
  const configuration = configurationOf(picture);
  const learners = picture.members
    .filter(({ id }) => standingIn(configuration, id) === "learner")
    .map(({ id }) => nameOf(id));
  const lagging = leader === undefined ? [] : laggardsOf(picture, leader, say);
  return [
    ...(learners.length === 0
      ? []
      : [
          learners.length === 1
            ? say("{0} is a learner", learners[0] ?? "")
            : say("{0} are learners", joined(learners, say)),
        ]),
    ...(lagging.length > 3 ? [say("{0} nodes lag behind", lagging.length)] : lagging),
    ...deafnessOf(picture, leader, say),
  ];
}

/** Names the nodes that lack committed entries. */
function laggardsOf(picture: Picture, leader: NodePicture, say: Say): readonly string[] {
  const nameOf = nameIn(picture);
  // After a partition, it is clear that the nodes on the other side lag. So they are not named.
  const side = sidesOf(picture).find(({ nodes }) => nodes.includes(leader.id));
  return picture.nodes.flatMap((node) => {
    if (!isLagging(node, leader) || side?.nodes.includes(node.id) === false) return [];
    const behind = leader.lastLogIndex - node.lastLogIndex;
    const isUnheard = picture.cutLinks.some(({ from, to }) => from === node.id && to === leader.id);
    return [
      isUnheard
        ? say(
            "{0} is {1} entries behind and cannot reach {2}",
            nameOf(node.id),
            behind,
            nameOf(leader.id),
          )
        : say("{0} is {1} entries behind", nameOf(node.id), behind),
    ];
  });
}

function namesOf(nodes: readonly NodePicture[], picture: Picture): readonly string[] {
  return nodes.map(({ id }) => id).map(nameIn(picture));
}
