import {
  ruleOfExported,
  type Cause,
  type Diagnosis,
  type FinalNodeLogs,
  type Violation,
} from "../../../rules/index.ts";
import { isOnlySymptom } from "../../message-checks/index.ts";
import { confirmedLogs } from "./confirmed-logs.ts";
import { summarizeSteps } from "./summarize-steps.ts";
import { linesBeforeEnd, type RoundTrace, type RoundTraceLine } from "./round-trace.ts";

/** Adds what the recording shows to the steps of a short test: the wrong act at its time, and the logs. */
export function withMistakeAndLogs(
  diagnosis: Diagnosis,
  trace: RoundTrace,
  logs: FinalNodeLogs | undefined,
): Diagnosis {
  const { harm, cause, earlier } = diagnosis;
  if (harm === undefined) return diagnosis;
  const suspects = [...(earlier?.isOrigin === true ? [earlier] : []), ...(cause ? [cause] : [])];
  const mistake = suspects.find(
    (each) => !each.isHint && !isOnlySymptom({ rule: ruleOfExported(each) }),
  );
  const marked = mistake === undefined ? harm : withMistake(harm, trace, mistake);
  const confirmed = logs && confirmedLogs(logs, trace);
  return { ...diagnosis, harm: { ...marked, ...(confirmed && { logs: confirmed }) } };
}

function withMistake(violation: Violation, trace: RoundTrace, cause: Cause): Violation {
  const {
    check,
    text,
    fact = text,
    places: [location],
  } = cause;
  const lines = linesBeforeEnd(trace);
  const isEnd = isViolationItself(cause, trace);
  const earlier = isEnd
    ? lines
    : lines.slice(0, lines.findLastIndex((line) => isBefore(line, cause)) + 1);
  const before = summarizeSteps(earlier);
  const after = isEnd
    ? []
    : [...summarizeSteps(lines.slice(earlier.length)), ...violation.steps.slice(-1)];
  return {
    ...violation,
    steps: [...before, sentenceOf(fact), ...after],
    mistake: { step: before.length, check, ...(location && { place: location }) },
  };
}

/** Such a cause says the same as the last step, and takes its place. */
function isViolationItself(cause: Cause, { end, lines }: RoundTrace): boolean {
  const rule = ruleOfExported(cause);
  if (end === "open") return rule === "no-panic";
  const isAtEnd = lines.every((line) => microsAfter(line, cause) <= 0);
  return end === "outOfOrder" && rule === "applied-in-order" && isAtEnd;
}

/** Within one microsecond, a fault or an applied entry is the reaction to a node's act. Anything else leads to it. */
function isBefore(line: RoundTraceLine, cause: Cause): boolean {
  const isReaction = line.kind !== "step" || line.act?.verb === "applies";
  const micros = microsAfter(line, cause);
  return micros < 0 || (micros === 0 && !isReaction);
}

function microsAfter({ time }: RoundTraceLine, { seconds }: Cause): number {
  return Math.round(1e3 * time - 1e6 * seconds);
}

/** A name such as commitIndex keeps its spelling. */
function sentenceOf(fact: string): string {
  const [word = ""] = fact.split(" ", 1);
  const text = word === word.toLowerCase() ? fact.charAt(0).toUpperCase() + fact.slice(1) : fact;
  return text.endsWith(".") ? text : `${text}.`;
}
