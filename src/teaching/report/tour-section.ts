import { invariant } from "../../raft/index.ts";
import { clusterCommit, History } from "../../run/history/index.ts";
import { firstMembers, parseScenario, runScenario } from "../../sources/scenario/index.ts";
import type { ReaderGuess } from "../../views/panel/index.ts";
import { namesOf } from "../../views/wording/sentences/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { tourPoints, tourTexts } from "../tour/index.ts";
import { clusterCaption, logsCaption } from "./captions.ts";
import type { Block, Section } from "./model.ts";
import type { Figures } from "./pictures.ts";
import { paragraph } from "./run-sections.ts";

/** The last page of the guided tour, and a picture of its last correct cluster. */
export function tourSection(figures: Figures, guesses: readonly ReaderGuess[], say: Say): Section {
  return {
    heading: say("The end of the guided tour"),
    isTour: true,
    blocks: [
      paragraph(
        say(
          "The tour shows simulated clusters: an election, a write, a crash and a split network. The rest of this report is about a different run.",
        ),
      ),
      { kind: "list", items: tourPoints(say) },
      ...(guesses.length === 0 ? [] : [guessTable(guesses, say)]),
      splitFigure(figures, say),
    ],
  };
}

function guessTable(guesses: readonly ReaderGuess[], say: Say): Block {
  return {
    kind: "table",
    caption: say("The guesses on the way."),
    columns: [say("Question"), say("Guess"), say("Answer")].map((title) => ({ title })),
    rows: guesses.map(({ question, chosen, answer }) => [question, chosen ?? "", answer ?? ""]),
  };
}

/** The tour is the same for everybody, so its scenario runs again here. */
function splitFigure(figures: Figures, say: Say): Block {
  const parsed = parseScenario(tourTexts["4-split"]);
  invariant(parsed.kind === "scenario", "the scenarios of the tour can be read");
  const history = new History();
  runScenario(parsed.scenario, (event) => history.take(event));
  const members = firstMembers(parsed.scenario);
  const words = { say, nameOf: namesOf(members) };
  const [seq, moment] = [history.count, history.moment(history.count)];
  const caption = [
    say("The tour's five nodes, after the network was repaired."),
    clusterCaption(moment, words),
    logsCaption(moment, { index: clusterCommit(moment), known: "wholly" }, words),
  ].join(" ");
  return figures.of({ history, members }).draw({ kind: "cluster", seq, caption });
}
