import { grouped } from "../../../platform/index.ts";
import { unreachable } from "../../../raft/index.ts";
import type { LabAnswer, PartAnswer } from "../../../rules/lab-check/index.ts";
import { joined } from "../joined.ts";
import type { Say } from "../say.ts";

type Verdict = PartAnswer["state"] | "failsSometimes" | "breaksRuleSoFar" | "undecided";

/** Such as "3A and 3B hold. 3C fails. 3D is not written yet. Two different bugs." */
export function answerSentence({ parts, bugs, unread }: LabAnswer, say: Say): string {
  if (parts.length === 0) return say("The lab has no tests.");
  const byVerdict = (some: readonly PartAnswer[]) =>
    grouped(some, (part) => verdictOn(part, unread));
  const verdicts = byVerdict(parts);
  const named = byVerdict(parts.filter(({ name }) => name !== ""));
  const rest = byVerdict(parts.filter(({ name }) => name === ""));
  const ofParts = [...named, ...rest].map(([verdict, same]) => {
    const names = joined(
      same.map((part) => partName(part, parts, say)),
      say,
    );
    return same.length === 1 ? ofOnePart(verdict, names, say) : ofSeveralParts(verdict, names, say);
  });
  const isClear = verdicts.has("holds") && !verdicts.has("undecided") && unread.length === 0;
  const ofBugs =
    bugs.length > 0 ? [bugsText(bugs, say)] : isClear ? [say("No bug was found.")] : [];
  return [...ofParts, ...ofBugs].join(" ");
}

export function partName({ name }: PartAnswer, all: readonly PartAnswer[], say: Say): string {
  if (name !== "") return name;
  return all.length === 1 ? say("The lab") : say("The rest");
}

function verdictOn({ state, tests }: PartAnswer, unread: LabAnswer["unread"]): Verdict {
  const open = tests.filter(({ hasResult }) => !hasResult);
  if (state === "breaksRule" && open.length > 0) return "breaksRuleSoFar";
  const hasOpenFailure = open.some(({ name, own, race }) => {
    return own.doubtful + race.doubtful > 0 || unread.some(({ test }) => test === name);
  });
  if (state === "notTried" && hasOpenFailure) return "undecided";
  const isUsual = tests.some(({ own, race, real }) =>
    [own, race, real].some(({ runs, failed }) => 2 * failed > runs),
  );
  return state === "fails" && !isUsual ? "failsSometimes" : state;
}

function ofOnePart(verdict: Verdict, name: string, say: Say): string {
  switch (verdict) {
    case "holds":
      return say("{0} holds.", name);
    case "fails":
      return say("{0} fails.", name);
    case "failsSometimes":
      return say("{0} fails sometimes.", name);
    case "breaksRule":
      return say("{0} passes, but breaks a rule.", name);
    case "breaksRuleSoFar":
      return say("{0} breaks a rule.", name);
    case "undecided":
      return say("{0} is not decided yet.", name);
    case "unwritten":
      return say("{0} is not written yet.", name);
    case "waits":
      return say("{0} needs an earlier part first.", name);
    case "notTried":
      return say("{0} is not checked yet.", name);
    default:
      return unreachable(verdict);
  }
}

function ofSeveralParts(verdict: Verdict, names: string, say: Say): string {
  switch (verdict) {
    case "holds":
      return say("{0} hold.", names);
    case "fails":
      return say("{0} fail.", names);
    case "failsSometimes":
      return say("{0} fail sometimes.", names);
    case "breaksRule":
      return say("{0} pass, but break a rule.", names);
    case "breaksRuleSoFar":
      return say("{0} break a rule.", names);
    case "undecided":
      return say("{0} are not decided yet.", names);
    case "unwritten":
      return say("{0} are not written yet.", names);
    case "waits":
      return say("{0} need an earlier part first.", names);
    case "notTried":
      return say("{0} are not checked yet.", names);
    default:
      return unreachable(verdict);
  }
}

function bugsText(bugs: LabAnswer["bugs"], say: Say): string {
  const apart = bugs.filter(({ mayBe }) => mayBe === null).length;
  const isHidden = bugs.every(({ reach }) => reach !== "fails");
  if (bugs.length === 1) return isHidden ? say("One hidden bug.") : say("One bug.");
  const least = numberWord(apart, say);
  if (apart === 1) return say("At least one bug.");
  if (apart < bugs.length) return say("At least {0} different bugs.", least);
  const count = least.charAt(0).toUpperCase() + least.slice(1);
  return isHidden ? say("{0} hidden bugs.", count) : say("{0} different bugs.", count);
}

function numberWord(count: number, say: Say): string {
  const words = say("two three four five six seven eight nine ten eleven twelve").split(" ");
  return words[count - 2] ?? String(count);
}
