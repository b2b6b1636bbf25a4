import { visible } from "../../cluster/index.ts";
import {
  isJoint,
  lastIndex,
  majorityOf,
  simpleConfiguration,
  type Configuration,
  type LogIndex,
} from "../../raft/index.ts";
import type { Words } from "../../views/wording/sentences/index.ts";
import { leaderIn, type NodeView } from "../../trace/index.ts";
import { timeText } from "../../views/wording/index.ts";
import { firstWrite } from "./first-write.ts";
import type { Section } from "./model.ts";
import { commitAt } from "./parts.ts";
import {
  findingsOf,
  leadsAlready,
  restartAfter,
  successionToTell,
  wonElections,
  type Fall,
  type Story,
} from "./story.ts";

const mostQuestions = 6;

export function questionsSection(
  questions: readonly string[],
  { say }: Pick<Words, "say">,
): Section {
  const asked = questions.map(asAsked);
  return { heading: say("Questions"), blocks: [{ kind: "questions", questions: asked }] };
}

/** A teacher's question as a report asks it: in one line, and with control characters spelt out. */
export function asAsked(question: string): string {
  return visible(question.trim().replace(/\s+/g, " "));
}

/** Questions for the student about this run. The report never answers them. */
export function questionsOf(story: Story, words: Words): readonly string[] {
  return [
    ...aboutFindings(story, words),
    ...aboutFirstElection(story, words),
    ...aboutSuccession(story, words),
    ...aboutPartition(story, words),
    ...aboutEntries(story, words),
    ...aboutMajority(story, words),
  ].slice(0, mostQuestions);
}

function aboutFindings(story: Story, { say }: Words): readonly string[] {
  const isFound = findingsOf(story).length > 0;
  return isFound ? [say("What has to change so that no rule is broken?")] : [];
}

function aboutFirstElection(story: Story, { say, nameOf }: Words): readonly string[] {
  const [first] = wonElections(story);
  if (first === undefined) return story.gaps === 0 ? [say("Why was no leader elected?")] : [];
  if (leadsAlready(first)) return [];
  const { term, leader, candidates } = first;
  const rival = candidates.find(({ node }) => node !== leader.node);
  return rival === undefined
    ? [
        say(
          "Why did {0}, and no other node, win the election in term {1}?",
          nameOf(leader.node),
          term,
        ),
      ]
    : [
        say(
          "{0} and {1} were both candidates in term {2}. Why did {0} win?",
          nameOf(leader.node),
          nameOf(rival.node),
          term,
        ),
      ];
}

function aboutSuccession(story: Story, words: Words): readonly string[] {
  const { say } = words;
  const told = successionToTell(story);
  if (told === undefined) return [];
  const { before, next, fall } = told;
  const lost = story.elections.find(({ term, leader, candidates }) => {
    return term > before.term && term < next.term && leader === null && candidates.length > 0;
  });
  const questions =
    lost === undefined ? [] : [say("Why did nobody win the election in term {0}?", lost.term)];
  if (fall === null) return questions;
  const took = timeText(next.leader.time - fall.time, 10);
  return [
    ...questions,
    told.across === "nothing"
      ? say(
          "The cluster had no leader for {0}. What happens to a client's request during such a gap?",
          took,
        )
      : say("What happens to a client's request while the cluster has no leader?"),
    ...aboutCatchUp(story, fall, words),
  ];
}

/** Asks about the first entry that the crashed leader lacked when it restarted, and has now. */
function aboutCatchUp(story: Story, fall: Fall, { say, nameOf }: Words): readonly string[] {
  const { node } = fall;
  const restart = restartAfter(fall, story);
  const now = story.history.moment(story.to).view.nodes.get(node);
  if (restart === undefined || now?.life.kind !== "running") return [];
  const { nodes } = restart.part.history.moment(restart.seq).view;
  const missed = lastIndex(nodes.get(node)?.log ?? now.log) + 1;
  const written = Math.max(restart.part.committedBefore, longestIn(nodes.values()));
  if (missed > Math.min(written, lastIndex(now.log))) return [];
  const before = longestIn(fall.part.history.moment(fall.seq).view.nodes.values());
  return [
    fall.part.gaps === restart.part.gaps && missed > before
      ? say(
          "{0} was down when entry {1} was written. How did it get this entry?",
          nameOf(node),
          missed,
        )
      : say("{0} restarted without entry {1}. How did it get this entry?", nameOf(node), missed),
  ];
}

function longestIn(nodes: Iterable<NodeView>): LogIndex {
  return Math.max(0, ...Array.from(nodes, ({ log }) => lastIndex(log)));
}

function aboutPartition(story: Story, { say, nameOf }: Words): readonly string[] {
  const { parted } = story;
  if (parted === null) return [];
  const { view } = parted.part.history.moment(parted.seq);
  const leaders = [...view.nodes.values()].filter(({ life, role }) => {
    return life.kind === "running" && role === "leader";
  });
  const [old] = leaders.toSorted((one, other) => one.currentTerm - other.currentTerm);
  // If a rule is broken, the old leader may well have done harm.
  if (leaders.length < 2 || old === undefined || findingsOf(story).length > 0) {
    return [say("Which nodes could still elect a leader during the partition, and why?")];
  }
  return [
    say("{0} still acted as leader during the partition. Why did that do no harm?", nameOf(old.id)),
  ];
}

function aboutEntries(story: Story, { say }: Words): readonly string[] {
  const { history, to } = story;
  const { index: commit, known } = commitAt({ part: story.last, seq: to });
  if (known === "notAtAll") return [];
  const isSure = known === "wholly" && story.gaps === story.last.gaps;
  const last = longestIn(history.moment(to).view.nodes.values());
  if (last > commit && isSure) return [say("Why is entry {0} not committed?", commit + 1)];
  // The question is about an early entry, so that it stays the same when the student submits more.
  const index = firstWrite(story)?.index ?? commit;
  return index === 0 ? [] : [say("How did the leader know that it could commit entry {0}?", index)];
}

function aboutMajority({ history, to }: Story, words: Words): readonly string[] {
  const { view } = history.moment(to);
  const [longest] = [...view.nodes.values()].toSorted(
    (one, other) => lastIndex(other.log) - lastIndex(one.log),
  );
  const known = (leaderIn(view) ?? longest)?.configuration;
  // The nodes of another program do not say which configuration they use.
  const hasVoters = known !== undefined && known.voters.length > 0;
  return [majorityQuestion(hasVoters ? known : simpleConfiguration([...view.nodes.keys()]), words)];
}

/** Asks about the fewest crashes that leave no majority. Learners do not count (dissertation §4.2.1). */
function majorityQuestion(configuration: Configuration, { say }: Words): string {
  const { voters, outgoing, learners } = configuration;
  if (isJoint(configuration)) {
    return say(
      "The cluster is changing from {0} to {1} voting members. Which nodes must store an entry before it is committed?",
      outgoing.length,
      voters.length,
    );
  }
  const size = voters.length;
  const down = size - majorityOf(size) + 1;
  if (learners.length > 0) {
    return size < 3
      ? say("What happens to this cluster if one voting member crashes?")
      : say("What can a client still do if {0} of the {1} voting members are down?", down, size);
  }
  return size < 3
    ? say("What happens to this cluster if one node crashes?")
    : say("What can a client still do if {0} of the {1} nodes are down?", down, size);
}
