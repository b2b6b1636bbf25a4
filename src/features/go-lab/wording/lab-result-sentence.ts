import { unreachable } from "../../../raft/index.ts";
import type { LabCheckResult, LabPartResult } from "../lab-check/index.ts";
import { joinWithAnd, type Translate } from "../../../views/wording/index.ts";
import { verdictsSentence } from "./format-result-items.ts";

type Verdict = LabPartResult["state"] | "failsSometimes" | "undecided";

/** Such as "A bug was found. 3A and 3B pass. 3C fails. 3D is not written yet." */
export function labResultSentence(result: LabCheckResult, t: Translate): string {
  const { parts, short, bugs, unread } = result;
  if (result.isReplayOnly) return verdictsSentence(result.items, t);
  if (parts.length === 0 && short === null) return t("The lab has no tests.");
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
      return t("Some of the course's tests have no result yet.");
    const names = joinWithAnd(
      same.map((part) => partName(part, parts, t)),
      t,
    );
    return same.length === 1 ? ofOnePart(verdict, names, t) : ofSeveralParts(verdict, names, t);
  });
  if (bugs.length > 0) return [t("A bug was found."), ...ofParts].join(" ");
  if (unread.length > 0)
    return [t("A run has failed, and is not diagnosed yet."), ...ofParts].join(" ");
  if (parts.length === 0)
    return short?.runs ? t("The short tests found no bug.") : t("The short tests have no result.");
  const isClear = verdicts.has("holds") && !verdicts.has("undecided");
  return [...ofParts, ...(isClear ? [t("No bug was found.")] : [])].join(" ");
}

export function partName(
  { name, unwritten }: LabPartResult,
  all: readonly LabPartResult[],
  t: Translate,
): string {
  if (name !== "") return name;
  if (all.length === 1) return t("The lab");
  const isOnlyUnnamed = all.filter((each) => each.name === "").length === 1;
  if (unwritten === null || isOnlyUnnamed) return t("The rest");
  return unwritten.function === ""
    ? t("The part that needs snapshots")
    : t("The part that needs {0}", unwritten.function);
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

function ofOnePart(verdict: Verdict, name: string, t: Translate): string {
  switch (verdict) {
    case "holds":
      return t("{0} passes.", name);
    case "fails":
      return t("{0} fails.", name);
    case "failsSometimes":
      return t("{0} fails sometimes.", name);
    case "breaksRule":
      return t("{0} breaks a rule.", name);
    case "undecided":
      return t("{0} is not decided yet.", name);
    case "unwritten":
      return t("{0} is not written yet.", name);
    case "waits":
      return t("{0} needs an earlier part first.", name);
    case "notTried":
      return t("{0} is not checked yet.", name);
    default:
      return unreachable(verdict);
  }
}

function ofSeveralParts(verdict: Verdict, names: string, t: Translate): string {
  switch (verdict) {
    case "holds":
      return t("{0} pass.", names);
    case "fails":
      return t("{0} fail.", names);
    case "failsSometimes":
      return t("{0} fail sometimes.", names);
    case "breaksRule":
      return t("{0} break a rule.", names);
    case "undecided":
      return t("{0} are not decided yet.", names);
    case "unwritten":
      return t("{0} are not written yet.", names);
    case "waits":
      return t("{0} need an earlier part first.", names);
    case "notTried":
      return t("{0} are not checked yet.", names);
    default:
      return unreachable(verdict);
  }
}
