import { grouped } from "../../../platform/index.ts";
import { unreachable } from "../../../raft/index.ts";
import type { LabAnswer, PartAnswer } from "../../../rules/lab-check/index.ts";
import { joined } from "../joined.ts";
import type { Say } from "../say.ts";
import { verdictsSentence } from "./fix-verdict-texts.ts";

type Verdict = PartAnswer["state"] | "failsSometimes" | "breaksRuleSoFar" | "undecided";

/** Such as "A bug was found. 3A and 3B pass. 3C fails. 3D is not written yet." */
export function answerSentence(answer: LabAnswer, say: Say): string {
  const { parts, short, bugs, unread } = answer;
  if (answer.isReplayOnly) return verdictsSentence(answer.verdicts, say);
  if (parts.length === 0 && short === null) return say("The lab has no tests.");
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
  if (bugs.length > 0) return [say("A bug was found."), ...ofParts].join(" ");
  if (unread.length > 0)
    return [say("A run has failed, and is not diagnosed yet."), ...ofParts].join(" ");
  if (parts.length === 0)
    return short?.runs
      ? say("The short tests found no bug.")
      : say("The short tests have no result.");
  const isClear = verdicts.has("holds") && !verdicts.has("undecided");
  return [...ofParts, ...(isClear ? [say("No bug was found.")] : [])].join(" ");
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
  const failsMostly = tests.some(({ own, race, real }) =>
    [own, race, real].some(({ runs, failed }) => 2 * failed > runs),
  );
  return state === "fails" && !failsMostly ? "failsSometimes" : state;
}

function ofOnePart(verdict: Verdict, name: string, say: Say): string {
  switch (verdict) {
    case "holds":
      return say("{0} passes.", name);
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
      return say("{0} pass.", names);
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
