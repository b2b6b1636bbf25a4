import { majorityOf, type NodeId } from "../../raft/index.ts";
import type { Prediction } from "../../run/index.ts";
import type { Say } from "../../views/wording/index.ts";
import type { RecordedTour, StopId } from "./record-tour.ts";

/**
 * The questions of the tour. Each is asked at one stop, and answered at the next. Every answer must be true
 * in the recorded run: see test/unit/teaching/tour.
 */
export function tourPredictions(
  { seqs, cast, members }: RecordedTour,
  nameOf: (id: NodeId) => string,
  say: Say,
): readonly Prediction[] {
  const between = (asked: StopId, shown: StopId) => {
    return { seq: seqs[asked], shownAt: seqs[shown], until: seqs[shown] + 1 };
  };
  const first = nameOf(cast.first);
  const size = members.length;
  const majority = majorityOf(size);
  const counts = [1, majority, size];
  return [
    {
      ...between("start", "candidate"),
      question: say("Whose timeout runs out first?"),
      choices: members.map(({ id }) => ({ text: nameOf(id), node: id })),
      right: members.findIndex(({ id }) => id === cast.first),
      why: say("{0} had the shortest ring: the least time left.", first),
    },
    {
      ...between("copies", "committed"),
      question: say("When {0} commits the entry, how many nodes know that it is committed?", first),
      choices: inWords(counts.map((count) => say("{0} of {1}", count, size))),
      right: counts.indexOf(1),
      why: say("Only the leader gets the replies, so only the leader can count them."),
    },
    {
      ...between("goesOn", "returns"),
      question: say("{0} crashed as the leader. What is it right after its restart?", first),
      choices: inWords([
        say("Leader in term {0}", cast.firstTerm),
        say("Follower in term 0"),
        say("Follower in term {0}", cast.firstTerm),
        say("Follower in term {0}", cast.secondTerm),
      ]),
      right: 2,
      why: say("A node saves its term to disk, but not its role."),
    },
  ];
}

function inWords(texts: readonly string[]): Prediction["choices"] {
  return texts.map((text) => ({ text, node: null }));
}
