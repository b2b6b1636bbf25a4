import { resultOf } from "../../cluster/index.ts";
import { clusterCommit, History } from "../../run/history/index.ts";
import { namesOf } from "../../views/wording/sentences/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { recordTour } from "../tour/index.ts";
import { clusterCaption, logsCaption } from "./captions.ts";
import type { Section } from "./model.ts";
import type { Figures } from "./pictures.ts";
import { paragraph } from "./run-sections.ts";

/** Shows the last stop of the guided tour. The tour is the same for everybody, so it is recorded again here. */
export function tourSection(figures: Figures, say: Say): Section {
  const tour = resultOf(recordTour());
  const { members, events, seqs } = tour;
  const history = new History();
  for (const event of events) history.take(event);
  const words = { say, nameOf: namesOf(members) };
  const summary = say(
    "The tour shows a simulated cluster of {0} nodes. They elect a leader and replicate an entry. Then the leader crashes, another node takes over, and the old leader returns. The rest of this report is about a different run.",
    members.length,
  );
  const [seq, moment] = [seqs.end, history.moment(seqs.end)];
  const caption = [
    say("The last step of the tour."),
    clusterCaption(moment, words),
    logsCaption(moment, { index: clusterCommit(moment), known: "wholly" }, words),
  ].join(" ");
  return {
    heading: say("The end of the guided tour"),
    isTour: true,
    blocks: [
      paragraph(summary),
      figures.of({ history, members }).draw({ kind: "cluster", seq, caption }),
    ],
  };
}
