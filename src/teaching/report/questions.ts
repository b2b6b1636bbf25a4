import { clusterCommit } from "../../run/history/index.ts";
import { lastIndex, majorityOf } from "../../raft/index.ts";
import type { Words } from "../../views/presenter/index.ts";
import { isObserved } from "../../trace/index.ts";
import { timeText } from "../../views/wording/index.ts";
import { leadsAlready, successionToTell, wonElections, type Story } from "./story.ts";

const mostQuestions = 6;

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

function aboutFindings({ history, from, to }: Story, { say }: Words): readonly string[] {
  const isFound = history.findings.some(({ at }) => at.seq >= from && at.seq < to);
  return isFound ? [say("What has to change so that no rule is broken any more?")] : [];
}

function aboutFirstElection(story: Story, { say, nameOf }: Words): readonly string[] {
  const [first] = wonElections(story);
  if (first === undefined) return [say("Why has no node become the leader?")];
  if (leadsAlready(story, first)) return [];
  const { term, leader, candidates } = first;
  const rival = candidates.find(({ node }) => node !== leader.node);
  return rival === undefined
    ? [
        say(
          "Why did {0} win the election of term {1}, and no other node?",
          nameOf(leader.node),
          term,
        ),
      ]
    : [
        say(
          "{0} and {1} both stood for election in term {2}. Why did {0} win?",
          nameOf(leader.node),
          nameOf(rival.node),
          term,
        ),
      ];
}

function aboutSuccession(story: Story, { say, nameOf }: Words): readonly string[] {
  const told = successionToTell(story);
  if (told === undefined) return [];
  const { before, next, fall } = told;
  const lost = story.elections.find(({ term, leader, candidates }) => {
    return term > before.term && term < next.term && leader === null && candidates.length > 0;
  });
  const questions =
    lost === undefined ? [] : [say("Why did nobody win the election of term {0}?", lost.term)];
  if (fall === null) return questions;
  const took = timeText(next.leader.time - fall.time, 10);
  questions.push(
    say(
      "The cluster had no leader for {0}. What happened to a client's request in that time?",
      took,
    ),
  );
  const { node, seq } = fall;
  const { history, to } = story;
  const [then, now] = [history.moment(seq), history.moment(to)];
  const [before1, after] = [then.view.nodes.get(node), now.view.nodes.get(node)];
  const isBack = after?.life.kind === "running";
  if (isBack && before1 !== undefined && lastIndex(after.log) > lastIndex(before1.log)) {
    const missed = lastIndex(before1.log) + 1;
    questions.push(
      say(
        "{0} was down when entry {1} was written. How did it get this entry?",
        nameOf(node),
        missed,
      ),
    );
  }
  return questions;
}

function aboutPartition({ parted, history }: Story, { say, nameOf }: Words): readonly string[] {
  if (parted === null) return [];
  const { view } = history.moment(parted);
  const leaders = [...view.nodes.values()].filter(({ life, role }) => {
    return life.kind === "running" && role === "leader";
  });
  const [old] = leaders.toSorted((one, other) => one.currentTerm - other.currentTerm);
  if (leaders.length < 2 || old === undefined) {
    return [say("Which nodes could still elect a leader while links were cut, and why?")];
  }
  return [
    say(
      "{0} still believed that it was the leader while links were cut. Why did that do no harm?",
      nameOf(old.id),
    ),
  ];
}

function aboutEntries({ history, to }: Story, { say }: Words): readonly string[] {
  const moment = history.moment(to);
  if (isObserved(moment)) return [];
  const last = Math.max(0, ...[...moment.view.nodes.values()].map(({ log }) => lastIndex(log)));
  const commit = clusterCommit(moment);
  if (last > commit) return [say("Why is entry {0} not committed?", commit + 1)];
  return last === 0 ? [] : [say("How did the leader know that it could commit entry {0}?", last)];
}

function aboutMajority({ history, to }: Story, { say }: Words): readonly string[] {
  const { size } = history.moment(to).view.nodes;
  if (size < 3) return [say("What happens to this cluster if one node crashes?")];
  return [
    say(
      "What can a client still do if {0} of the {1} nodes are down?",
      size - majorityOf(size) + 1,
      size,
    ),
  ];
}
