import type { PartAnswer, ShortAnswer } from "../../../rules/lab-check/index.ts";
import type { Say } from "../say.ts";

/** The row of our own short test, below the parts of the course. */
export interface WordedShortTest {
  readonly name: string;
  readonly state: Extract<PartAnswer["state"], "holds" | "breaksRule" | "notTried">;
  readonly text: string;
  readonly about: string;
}

export function wordedShortTest(short: ShortAnswer, say: Say): WordedShortTest {
  const { misfit, runs, failed, broken } = short;
  const isWrong = failed + broken > 0;
  return {
    name: say("Short tests"),
    state: misfit !== "" || runs === 0 ? "notTried" : isWrong ? "breaksRule" : "holds",
    text: rowTexts(short, say).join("; "),
    about: say(
      "Raft Lab's own tests have few commands, and faults at the worst moments. The course does not grade them.",
    ),
  };
}

function rowTexts(short: ShortAnswer, say: Say): readonly string[] {
  const { misfit, runs, judged, failed, broken, scope } = short;
  if (misfit !== "") return [say("cannot run")];
  if (runs === 0)
    return [
      scope.mayRun ? say("no result yet") : say("wait until your nodes elect a leader and agree"),
    ];
  return [
    failed > 0 ? say("{0} of {1} runs failed", failed, runs) : say("no failure in {0} runs", runs),
    ...(broken > 0 ? [say("a broken rule in {0} of {1} that were read", broken, judged)] : []),
    ...(scope.hasSnapshots
      ? []
      : [scope.hasCrashes ? say("without snapshots") : say("without crashes or snapshots")]),
  ];
}

/** What the short tests could not do, and their hint. */
export function shortTestWarnings(
  { misfit, runs, stalls, stalledSeed, inconclusive }: ShortAnswer,
  say: Say,
): readonly string[] {
  if (misfit !== "")
    return [
      say("Raft Lab's short tests cannot run, so they say nothing about your Raft: {0}.", misfit),
    ];
  const warnings: string[] = [];
  if (stalledSeed !== null) {
    warnings.push(
      say(
        "A hint: in {0} of {1} short runs, not all nodes had applied a new command long after the last fault. One such seed is {2}.",
        stalls,
        runs,
        stalledSeed,
      ),
    );
  }
  if (inconclusive !== null) {
    warnings.push(
      say(
        "Some short runs have no result, such as seed {0}: {1}.",
        inconclusive.seed,
        inconclusive.why,
      ),
    );
  }
  return warnings;
}
