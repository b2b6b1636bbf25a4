import { unreachable } from "../../../raft/index.ts";
import type { LabCheckResult, LabPartResult } from "../lab-check/index.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";
import { verdictsSentence } from "./format-result-items.ts";

type Verdict = LabPartResult["state"] | "failsSometimes" | "undecided";

/** Such as "A bug was found. 3A and 3B pass. 3C fails. 3D is not written yet." */
export function labResultSentence(result: LabCheckResult): string {
  const { parts, short, bugs, unread } = result;
  if (result.isReplayOnly) return verdictsSentence(result.items);
  if (parts.length === 0 && short === null) return "The lab has no tests.";
  const byVerdict = (some: readonly LabPartResult[]) =>
    Map.groupBy(some, (part) => verdictOn(part, unread));
  const verdicts = byVerdict(parts);
  const named = byVerdict(parts.filter(({ name }) => name !== ""));
  const unnamed = parts.filter(({ name }) => name === "");
  // "The rest" comes last.
  const rest = byVerdict(
    unnamed.toSorted((one, other) => Number(!one.unwritten) - Number(!other.unwritten)),
  );
  const ofParts = [...named, ...rest].map(([verdict, same]) => {
    // "The lab is not checked yet" would contradict a bug that the check has found.
    if (verdict === "notTried" && bugs.length > 0 && parts.length === 1 && named.size === 0)
      return "Some of the course's tests have no result yet.";
    const names = joinWithAnd(same.map((part) => partName(part, parts)));
    return same.length === 1 ? ofOnePart(verdict, names) : ofSeveralParts(verdict, names);
  });
  if (bugs.length > 0) return ["A bug was found.", ...ofParts].join(" ");
  if (unread.length > 0)
    return ["A run has failed, and is not diagnosed yet.", ...ofParts].join(" ");
  if (parts.length === 0)
    return short?.runs ? "The short tests found no bug." : "The short tests have no result.";
  const isClear = verdicts.has("holds") && !verdicts.has("undecided");
  return [...ofParts, ...(isClear ? ["No bug was found."] : [])].join(" ");
}

export function partName(
  { name, unwritten }: LabPartResult,
  all: readonly LabPartResult[],
): string {
  if (name !== "") return name;
  if (all.length === 1) return "The lab";
  const isOnlyUnnamed = all.filter((each) => each.name === "").length === 1;
  if (unwritten === null || isOnlyUnnamed) return "The rest";
  return unwritten.function === ""
    ? "The part that needs snapshots"
    : `The part that needs ${unwritten.function}`;
}

function verdictOn({ state, tests }: LabPartResult, unread: LabCheckResult["unread"]): Verdict {
  const open = tests.filter(({ hasResult }) => !hasResult);
  const hasOpenFailure = open.some(({ name, own, race }) => {
    return own.doubtful + race.doubtful > 0 || unread.some(({ test }) => test === name);
  });
  if (state === "notTried" && hasOpenFailure) return "undecided";
  const failsMostly = tests.some(({ own, race, real }) =>
    [own, race, real].some(({ runs, failed }) => 2 * failed > runs),
  );
  return state === "fails" && !failsMostly ? "failsSometimes" : state;
}

function ofOnePart(verdict: Verdict, name: string): string {
  switch (verdict) {
    case "holds":
      return `${name} passes.`;
    case "fails":
      return `${name} fails.`;
    case "failsSometimes":
      return `${name} fails sometimes.`;
    case "breaksRule":
      return `${name} breaks a rule.`;
    case "undecided":
      return `${name} is not decided yet.`;
    case "unwritten":
      return `${name} is not written yet.`;
    case "waits":
      return `${name} needs an earlier part first.`;
    case "notTried":
      return `${name} is not checked yet.`;
    default:
      return unreachable(verdict);
  }
}

function ofSeveralParts(verdict: Verdict, names: string): string {
  switch (verdict) {
    case "holds":
      return `${names} pass.`;
    case "fails":
      return `${names} fail.`;
    case "failsSometimes":
      return `${names} fail sometimes.`;
    case "breaksRule":
      return `${names} break a rule.`;
    case "undecided":
      return `${names} are not decided yet.`;
    case "unwritten":
      return `${names} are not written yet.`;
    case "waits":
      return `${names} need an earlier part first.`;
    case "notTried":
      return `${names} are not checked yet.`;
    default:
      return unreachable(verdict);
  }
}
