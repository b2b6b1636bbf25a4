import { argumentFields } from "../../../commands/index.ts";
import type { Run } from "../../../run/index.ts";
import {
  locationOfDiagnosis,
  locationOfMessage,
  locationOfMoment,
  type DebugLocation,
} from "../index.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import type { ClusterPanel } from "../../../hosts/vscode/window/panel.ts";
import type { Problems, RecordingProblem } from "./problems.ts";

export interface DebuggedMoment {
  readonly run: Run;
  /** Undefined if the student's code has no part in the moment. */
  readonly location: DebugLocation | undefined;
}

/**
 * Reads the argument of Debug This Moment: the `{ seq }`, `{ message }` or `{ diagnosis }` of the panel, the
 * `{ problem }` of a quick fix, the `{ test, message }` of the Test Explorer, or the
 * `{ diagnosis, isEarlier }` of a bug in the result. By default, it means the
 * selected message, or else the moment that the panel shows.
 */
export function resolveDebuggedMoment(
  raw: unknown,
  { run, session }: Pick<ClusterPanel, "run" | "session">,
  problems: Pick<Problems, "byId" | "byMessage">,
): DebuggedMoment | Refused {
  const { seq, message, diagnosis, isEarlier, problem, test } = argumentFields(raw);
  if (problem !== undefined) return momentOfProblem(problems.byId(problem));
  if (test !== undefined) {
    return momentOfProblem(
      problems.byMessage(argumentFields(test)["id"], argumentFields(message)["message"]),
    );
  }
  if (run === undefined || session === undefined) {
    return refuse("There is no run to debug. Find a failure first.");
  }
  const { history, description } = run;
  const { diagnoses = [] } = description;
  const named = diagnoses.find((each) => each.test === diagnosis);
  if (named !== undefined) {
    const earlier = isEarlier === true ? named.earlier : undefined;
    const meant = earlier ? { ...named, cause: earlier, seq: earlier.seq } : named;
    return { run, location: locationOfDiagnosis(history, meant) };
  }
  if (typeof seq === "number") return { run, location: locationOfMoment(history, seq) };
  const { selection } = session;
  const id = message ?? (selection?.kind === "message" ? selection.id : undefined);
  if (typeof id === "number") return { run, location: locationOfMessage(history, id) };
  const shown = diagnoses.find((each) => each.seq === session.seq);
  return {
    run,
    location: shown ? locationOfDiagnosis(history, shown) : locationOfMoment(history, session.seq),
  };
}

function momentOfProblem(problem: RecordingProblem | undefined): DebuggedMoment | Refused {
  const run = problem?.run.deref();
  if (problem === undefined || run === undefined) {
    return refuse("This recording is no longer kept. Record the test again.");
  }
  const { history, description } = run;
  const diagnosis = description.diagnoses?.find(({ test }) => test === problem.test.name);
  return problem.isDiagnosis && diagnosis !== undefined
    ? { run, location: locationOfDiagnosis(history, diagnosis) }
    : { run, location: locationOfMoment(history, problem.seq) };
}
