import { isJoint } from "../../../raft/index.ts";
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
  deafnessOf,
  disturbedText,
  staleText,
  strandedText,
  strandingOf,
} from "./network-words.ts";
import { joined, withFullStop, type Say } from "../../wording/index.ts";
import {
  configurationOf,
  isMajorityKnown,
  shownLeaderIn,
  standingIn,
  talliesOf,
} from "./voting.ts";

/** A piece of the sentence that describes the cluster. */
export type SentencePiece =
  /** The most important words. */
  | { readonly kind: "strong"; readonly text: string }
  | { readonly kind: "plain"; readonly text: string }
  /** A term, to be shown in its colour. */
  | { readonly kind: "term"; readonly term: number }
  /** Less important words. */
  | { readonly kind: "muted"; readonly text: string };

/** Describes the cluster at this moment, in a sentence or two. */
export function sentenceOf(picture: Picture, say: Say): readonly SentencePiece[] {
  const nameOf = nameIn(picture);
  const leader = shownLeaderIn(picture);
  const broken = brokenOf(picture, say);
  if (
    picture.source.hasControl &&
    picture.source.state === "ended" &&
    picture.clock.position === "live"
  ) {
    return [
      ...broken,
      strong(say("The cluster has stopped.")),
      plain(say("You can still explore its timeline.")),
    ];
  }
  if (isPlayedLog(picture.source)) return [...broken, ...loggedPieces(picture, say)];
  if (picture.members.length === 0) {
    return [...broken, strong(say("No node has started yet."))];
  }
  const said =
    leader === undefined ? withoutLeader(picture, say) : withLeader(picture, leader, say);
  const stale = picture.nodes
    .filter((node) => node !== leader && isStaleLeader(node, picture))
    .flatMap((node): readonly SentencePiece[] => [
      strong(say("{0} still believes it leads", nameOf(node.id))),
      { kind: "term", term: node.currentTerm },
      plain(staleText(node, picture, say)),
    ]);
  const asides = asidesOf(picture, leader, say);
  const troubles = disturbedText(picture, say);
  const muted = [asides, troubles]
    .filter((text) => text !== "")
    .map((text): SentencePiece => ({ kind: "muted", text }));
  const replaced = picture.replaced === "" ? [] : [strong(picture.replaced)];
  return [...broken, ...said, ...stale, ...replaced, ...muted];
}

/**
 * Tells which rule is broken: by a finding of this very moment, else by the first finding of the
 * run before it.
 */
function brokenOf({ findings, clock, source }: Picture, say: Say): readonly SentencePiece[] {
  const finding =
    findings.find(({ seq }) => seq === clock.seq) ?? findings.find(({ seq }) => seq < clock.seq);
  if (finding === undefined) return [];
  if (finding.check === "scenario") {
    return [strong(say("The scenario fails.")), plain(finding.text)];
  }
  const text = plain(withFullStop(finding.text));
  if (finding.isHint === true) return [strong(say("This looks wrong.")), text];
  // The id of a rule means nothing to a student who looks for a bug.
  if (source.isObserved) return [strong(say("A rule of Raft is broken.")), text];
  return [strong(say("The rule “{0}” is broken.", finding.check.replaceAll("-", " "))), text];
}

/** What happened at the moment shown; null if the sentence already tells it. */
export function happenedNow({ event }: Picture, pieces: readonly SentencePiece[]): string | null {
  if (event === null) return null;
  const text = withFullStop(event.text);
  const isTold = pieces.some((piece) => piece.kind !== "term" && withFullStop(piece.text) === text);
  return isTold ? null : event.text;
}

/** The sentence as text, for a screen reader. */
export function sentenceText(pieces: readonly SentencePiece[], say: Say): string {
  return pieces
    .map((piece, at) => {
      if (piece.kind !== "term") return piece.text;
      const next = pieces[at + 1];
      // A term ends a sentence unless the next piece goes on with it.
      return next?.kind === "plain" ? say("term {0}", piece.term) : say("term {0}.", piece.term);
    })
    .join(" ");
}

/** A log seldom shows that nobody leads, that a node is up, or every vote. So these sentences say less. */
function loggedPieces(picture: Picture, say: Say): readonly SentencePiece[] {
  const { nodes, source, clock } = picture;
  const nameOf = nameIn(picture);
  const termOf = (node: NodePicture): readonly SentencePiece[] =>
    isTermKnown(node) ? [{ kind: "term", term: node.currentTerm }] : [];
  const gap = source.story?.gaps.find(({ from, to }) => from < clock.time && clock.time < to);
  if (gap !== undefined)
    return [
      strong(say("The leader is unknown here.")),
      plain(say("The history has a gap: {0}.", gap.text)),
    ];
  const leader = shownLeaderIn(picture);
  const newest = Math.max(0, ...nodes.map(({ currentTerm }) => currentTerm));
  const standing = nodes.filter(
    (node) => node.role === "candidate" && (!isTermKnown(node) || node.currentTerm === newest),
  );
  const candidates = standing.flatMap((node) => {
    const name = nameOf(node.id);
    if (!isTermKnown(node)) return [plain(say("{0} is a candidate.", name))];
    const votes = strong(`${allVotesText([node], picture, say)}.`);
    const who = plain(say("{0} is a candidate in", name));
    return [who, ...termOf(node), plain(say("with at least")), votes];
  });
  const election =
    standing.length > 1
      ? [
          plain(
            say(
              "{0} are candidates.",
              joined(
                standing.map(({ id }) => nameOf(id)),
                say,
              ),
            ),
          ),
        ]
      : candidates;
  const end = source.story?.ends?.find(({ from, to }) => from <= clock.time && clock.time < to);
  if (leader === undefined && end !== undefined) {
    const [from, to] = [momentTime(source, end.from, 100), momentTime(source, end.to, 100)];
    const when = plain(say("Its leadership ends between {0} and {1}.", from, to));
    return [strong(say("{0} may still lead.", nameOf(end.node))), when, ...election];
  }
  if (leader === undefined) return [strong(say("No leader is known.")), ...election];
  const name = nameOf(leader.id);
  if (!isTermKnown(leader)) return [strong(say("{0} leads.", name)), ...election];
  if (leader.currentTerm === newest) return [strong(say("{0} leads", name)), ...termOf(leader)];
  return [strong(say("The last known leader is {0}, in", name)), ...termOf(leader), ...election];
}

function withLeader(picture: Picture, leader: NodePicture, say: Say): readonly SentencePiece[] {
  const isKnown = isMajorityKnown(picture);
  return [
    strong(say("{0} leads", nameIn(picture)(leader.id))),
    { kind: "term", term: leader.currentTerm },
    ...entryPieces(picture, leader, isKnown ? ";" : ".", say),
    ...(isKnown ? majorityPieces(picture, leader, say) : []),
  ];
}

/** Counts the submitted entries. If their number is unknown, gives indexes, which nobody takes for that number. */
function entryPieces(
  { nodes }: Picture,
  leader: NodePicture,
  end: string,
  say: Say,
): readonly SentencePiece[] {
  // A new leader may not know yet what the old one has committed.
  const furthest = nodes.reduce(
    (one, other) => (other.commitIndex > one.commitIndex ? other : one),
    leader,
  );
  const last = Math.max(leader.lastLogIndex, furthest.commitIndex);
  if (last === 0) return [plain(`${say("with no entries yet")}${end}`)];
  const mayHoldOtherEntries = furthest.lastLogTerm > leader.currentTerm;
  if (leader.submitted === null || furthest.submitted === null || mayHoldOtherEntries) {
    return [
      strong(say("Committed up to index {0}", furthest.commitIndex)),
      plain(`${say("of {0}", last)}${end}`),
    ];
  }
  const { committed } = furthest.submitted;
  const all = Math.max(leader.submitted.held, committed);
  if (all === 0) return [plain(`${say("with no submitted entries")}${end}`)];
  return [
    strong(say("{0} of {1}", committed, all)),
    plain(`${say("submitted entries committed")}${end}`),
  ];
}

/** Says how many nodes the cluster can lose, and what keeps its leader from a majority. */
function majorityPieces(picture: Picture, leader: NodePicture, say: Say): readonly SentencePiece[] {
  const configuration = configurationOf(picture);
  const spare = spareNodes(picture, configuration);
  const stranding = strandingOf(leader, picture);
  const joint = isJoint(configuration)
    ? [
        plain(
          say(
            "The membership is changing: majorities of both the old and the new members are needed.",
          ),
        ),
      ]
    : [];
  return [
    ...(stranding === undefined
      ? [plain(spareText(spare, say))]
      : [plain(strandedText(stranding, picture, say)), plain(successionText(spare, say))]),
    ...joint,
  ];
}

function spareText(spare: number, say: Say): string {
  if (spare < 0) return say("without a majority running, it cannot commit anything new.");
  if (spare === 0) return say("cannot lose another node.");
  return spare === 1 ? say("can lose 1 more node.") : say("can lose {0} more nodes.", spare);
}

/** Says what can happen next if cut links keep the leader from a majority. */
function successionText(spare: number, say: Say): string {
  return spare < 0
    ? say("No other node can reach a majority, so no new leader can be elected.")
    : say("The others can elect another leader.");
}

function withoutLeader(picture: Picture, say: Say): readonly SentencePiece[] {
  const running = picture.nodes.filter(({ life }) => life === "running");
  const lacking = isMajorityKnown(picture) ? lackingMajority(picture, running, say) : null;
  if (lacking !== null) return [strong(say("No leader.")), plain(lacking)];
  const newest = Math.max(0, ...running.map(({ currentTerm }) => currentTerm));
  const candidates = running.filter(
    ({ role, currentTerm }) => role === "candidate" && currentTerm === newest,
  );
  if (candidates.length === 0) {
    if (isPlayedByHand(picture.source)) return [strong(say("No leader."))];
    return [
      strong(say("No leader.")),
      plain(say("The first node to time out becomes a candidate.")),
    ];
  }
  return [strong(say("No leader.")), ...electionPieces(candidates, newest, picture, say)];
}

/** Names the candidates of a term, and counts their votes. The sentence goes on after the term's chip. */
function electionPieces(
  candidates: readonly NodePicture[],
  term: number,
  picture: Picture,
  say: Say,
): readonly SentencePiece[] {
  const nameOf = nameIn(picture);
  const names = joined(
    candidates.map(({ id }) => nameOf(id)),
    say,
  );
  const who =
    candidates.length === 1
      ? say("{0} is a candidate in", names)
      : say("{0} are candidates in", names);
  const votes = strong(`${allVotesText(candidates, picture, say)}.`);
  return [plain(who), { kind: "term", term }, plain(say("with")), votes];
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

function asidesOf(picture: Picture, leader: NodePicture | undefined, say: Say): string {
  const nameOf = nameIn(picture);
  const down = picture.nodes.filter(({ life }) => life !== "running").map(({ id }) => nameOf(id));
  const configuration = configurationOf(picture);
  const learners = picture.members
    .filter(({ id }) => standingIn(configuration, id) === "learner")
    .map(({ id }) => nameOf(id));
  const lagging = leader === undefined ? [] : laggardsOf(picture, leader, say);
  const told = [
    ...(down.length === 0
      ? []
      : [
          down.length === 1
            ? say("{0} is down", down[0] ?? "")
            : say("{0} are down", joined(down, say)),
        ]),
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
  return told.length === 0 ? "" : `${told.join("; ")}.`;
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

function strong(text: string): SentencePiece {
  return { kind: "strong", text };
}

function plain(text: string): SentencePiece {
  return { kind: "plain", text };
}
