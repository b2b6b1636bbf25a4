import { majorityOf, type NodeId } from "../../../raft/index.ts";
import type { Beat } from "../../../run/index.ts";
import { paperTourStops } from "./paper-stops.ts";
import type { RecordedTour, TourStopId } from "./record-paper-tour.ts";

/** How long it takes to play from one stop to the next, in real time. */
const playMillis = { min: 3000, max: 6000 };

/** One beat for each stop, so that the stops keep the numbers that links have. */
export function paperTourBeats(
  recorded: RecordedTour,
  nameOf: (id: NodeId) => string,
  hasRealCluster: boolean,
): readonly Beat[] {
  const stops = paperTourStops(recorded, nameOf, hasRealCluster);
  const questions = paperQuestions(recorded, nameOf);
  const timeAt = (seq = 0) => recorded.events[seq - 1]?.time ?? 0;
  return stops.map(({ id, seq, watch, title, text, section, focus }, at): Beat => {
    const before = stops[at - 1];
    const [asked, answered] = [questions[id], before && questions[before.id]];
    const durationMillis = timeAt(seq) - timeAt(before?.seq);
    // A question takes the large type, so the title then begins the text.
    const [first = "", ...others] = text;
    const texts = asked === undefined ? text : [`${title}. ${first}`, ...others];
    const paragraphs = answered === undefined ? texts : [...texts, answered.why];
    return {
      seq,
      time: timeAt(seq),
      text: asked?.text ?? title,
      playMillis: Math.min(Math.max(durationMillis, playMillis.min), playMillis.max),
      commentary: { watch, paragraphs, section, focus },
      ...(asked && { question: { choices: asked.choices, right: asked.right } }),
      ...(answered && { isAnswer: true }),
    };
  });
}

type PaperQuestion = NonNullable<Beat["question"]> & {
  readonly text: string;
  readonly why: string;
};

/** The next stop answers each. Every answer must be true in the recorded run: see test/features/teaching/unit/tour. */
function paperQuestions(
  { participants, members }: RecordedTour,
  nameOf: (id: NodeId) => string,
): Partial<Record<TourStopId, PaperQuestion>> {
  const first = nameOf(participants.first);
  const size = members.length;
  const counts = [1, majorityOf(size), size];
  return {
    start: {
      text: "Whose timeout runs out first?",
      choices: members.map(({ id }) => ({ text: nameOf(id), node: id })),
      right: members.findIndex(({ id }) => id === participants.first),
      why: `${first} had the shortest ring: the least time left.`,
    },
    copies: {
      text: `When ${first} commits the entry, how many nodes know that it is committed?`,
      choices: textChoices(counts.map((count) => `${count} of ${size}`)),
      right: counts.indexOf(1),
      why: "Only the leader gets the replies, so only the leader can count them.",
    },
    goesOn: {
      text: `${first} crashed as the leader. What is it right after its restart?`,
      choices: textChoices([
        `Leader in term ${participants.firstTerm}`,
        "Follower in term 0",
        `Follower in term ${participants.firstTerm}`,
        `Follower in term ${participants.secondTerm}`,
      ]),
      right: 2,
      why: "A node saves its term to disk, but not its role.",
    },
  };
}

function textChoices(texts: readonly string[]): PaperQuestion["choices"] {
  return texts.map((text) => ({ text, node: null }));
}
