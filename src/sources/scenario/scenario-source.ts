import { citeRule, type Finding } from "../../rules/index.ts";
import { NewestEvents } from "../../run/history/index.ts";
import { feedEvents, type RunSource } from "../../run/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { beatsWithin, scenarioBeats } from "./scenario-beats.ts";
import { initialMembers } from "./initial-members.ts";
import { parseInSteps } from "./parse.ts";
import { runScenarioInSteps, type StepStart } from "./run-scenario.ts";
import type { ScenarioOutcome } from "./run.ts";
import type { ScenarioProblem, Scenario } from "./scenario.ts";

export interface ScenarioTask {
  readonly text: string;
  /** About how many events the run can keep. A scenario may have two million. */
  readonly keep: number;
}

/** The mistakes in the text of a scenario, or how its run went. */
export type PlayedScenario =
  | { readonly kind: "problems"; readonly problems: readonly ScenarioProblem[] }
  | { readonly kind: "played"; readonly scenario: Scenario; readonly outcome: ScenarioOutcome };

/** The run of a scenario. It computes the whole run, in slices, before it feeds the first event. */
export function scenarioSource({ text, keep }: ScenarioTask): RunSource<PlayedScenario> {
  return {
    description: { about: null, recorded: "everything" },
    bringsFindings: true,
    async feed(into, signal) {
      const inSlices = async <Result>(steps: Generator<void, Result>): Promise<Result> => {
        for (let step = steps.next(); ; step = steps.next()) {
          if (step.done === true) return step.value;
          await into.rest();
          signal.throwIfAborted();
        }
      };
      const parsed = await inSlices(parseInSteps(text));
      if (parsed.kind === "problems") return parsed;
      const { scenario } = parsed;
      const { outcome, starts, events, ...beginning } = await inSlices(
        partWorthShowing(scenario, keep),
      );
      const end = (events.at(-1)?.seq ?? -1) + 1;
      into.describe({
        about: { kind: "scenario", name: scenario.title },
        ignoring: scenario.ignoring,
        speed: scenarioSpeed(scenario.timing),
        lesson: {
          shows: scenario.shows,
          total: events.length === outcome.events ? null : outcome.events,
          ...(scenario.isByHand && { isByHand: true }),
        },
        beats: beatsWithin(
          scenarioBeats(starts, outcome, scenario.shows),
          events[0]?.seq ?? 0,
          end,
        ),
      });
      into.begin(beginning);
      await feedEvents(events, into, signal);
      for (const finding of findingsOf(outcome, text)) if (seqOf(finding) < end) into.note(finding);
      return { kind: "played", scenario, outcome };
    },
  };
}

/** Slow enough to follow the messages: a leader sends heartbeats about every second. */
export function scenarioSpeed({ heartbeatMillis }: Scenario["timing"]): number {
  return heartbeatMillis / 1000;
}

/**
 * Runs the scenario. If something went wrong, returns the part in which that first happened and a while
 * after it; otherwise the beginning.
 */
function* partWorthShowing(scenario: Scenario, keep: number) {
  const first: TraceEvent[] = [];
  const newest = new NewestEvents(keep);
  const starts: StepStart[] = [];
  let firstWrong = Infinity;
  const outcome = yield* runScenarioInSteps(
    scenario,
    (event) => {
      if (event.seq < keep) first.push(event);
      if (event.seq < Math.max(keep, firstWrong + keep / 2)) newest.take(event);
    },
    (events) => void (firstWrong = Math.min(firstWrong, events)),
    (start) => void starts.push(start),
  );
  const members = initialMembers(scenario);
  const part = firstWrong < Infinity ? newest.excerpt(members) : { members, events: first };
  return { outcome, starts, ...part };
}

/** The failed lines and the findings of the checks, in the order of their events. */
function findingsOf(
  outcome: ScenarioOutcome,
  text: string,
): readonly Finding<TraceEvent | number>[] {
  const lines = text.split("\n");
  const failures = outcome.failures.map(({ line, text: details, events }): Finding<number> => ({
    ...citeRule("scenario", "scenario"),
    certainty: "proved",
    text: `Line ${line}: “${lines[line - 1]?.trim() ?? ""}”.`,
    details,
    at: events - 1,
    because: [],
  }));
  return [...failures, ...outcome.findings, ...outcome.expected].toSorted(
    (one, other) => seqOf(one) - seqOf(other),
  );
}

function seqOf({ at }: Finding<TraceEvent | number>): number {
  return typeof at === "number" ? at : at.seq;
}
