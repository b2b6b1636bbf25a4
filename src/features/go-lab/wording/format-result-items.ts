import { unreachable } from "../../../raft/index.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";
import type { FixVerdict, LabCheckResult, ResultItem } from "../lab-check/index.ts";
import { bugHeading, formatBug, type FormattedBug } from "./format-bugs.ts";

/** An item of the numbered list. The first one is shown in full, and the others with their heading and one line. */
export interface FormattedResultItem {
  /** What is wrong, with its function if that is known. */
  readonly heading: string;
  /** Such as "Still fails."; null if no earlier code was checked. */
  readonly verdict: { readonly kind: VerdictKind; readonly text: string } | null;
  /** One line for each earlier item that has the same verdict, and shares the number. */
  readonly folded: readonly string[];
  /** Null if only the code before the last edit has shown it. */
  readonly bug: FormattedBug | null;
}

/** `new` has no verdict. Fixed failures are forgotten after a check, so its text must not claim a first appearance. */
type VerdictKind = FixVerdict["kind"] | "new";

export function formatResultItems({ items, bugs }: LabCheckResult): readonly FormattedResultItem[] {
  const isAfterEdit = bugs.some(({ isNew }) => isNew !== null);
  const ofNew = isAfterEdit ? ({ kind: "new", text: labelOf("new") } as const) : null;
  return items.map((item) => {
    const heading = bugHeading(item.bug);
    if (item.kind === "found") {
      const verdict = item.verdict && {
        kind: item.verdict.kind,
        text:
          item.verdict.kind === "unsure"
            ? "A similar failure was seen before your edit."
            : verdictText(item.verdict),
      };
      return { heading, verdict: verdict ?? ofNew, folded: [], bug: formatBug(item, bugs) };
    }
    const rest = item.isPartlyDecided
      ? ["Another failure at this line has had too few runs to say."]
      : [];
    const text = [pastVerdictText(item), ...rest].join(" ");
    return {
      heading: item.verdict.kind === "stillFails" ? heading : `(Before your edit) ${heading}`,
      folded: item.folded.map((each) => `Likewise: ${bugHeading(each)}`),
      verdict: { kind: shownKindOf(item), text },
      bug: null,
    };
  });
}

/** The student asks whether the fix has worked, and a later failure has an item of its own. */
function shownKindOf(item: ResultItem | undefined): VerdictKind {
  const isGone = item?.kind === "past" && item.verdict.sequel?.kind === "gone";
  return isGone ? "noLongerFails" : (item?.verdict?.kind ?? "new");
}

function pastVerdictText({ verdict, successor }: Extract<ResultItem, { kind: "past" }>): string {
  const { sequel, before } = verdict;
  if (sequel === undefined) return verdictText(verdict);
  const ofOld = {
    gone: `This failure is gone: ${sequel.runs} runs got past that point; before, it failed in ${before.failed} of ${before.runs}.`,
    unreached: "The runs no longer reach that point, so they do not show whether it is fixed.",
    alike: labelOf("failsInAnotherWay"),
    open: labelOf("failsInAnotherWay"),
  }[sequel.kind];
  if (successor !== -1) return `${ofOld} Runs now fail with item ${successor + 1}.`;
  const hasStalled = sequel.kind !== "open" && sequel.diagnoses.length === 0;
  return hasStalled ? `${ofOld} Your nodes now make no progress in most runs.` : ofOld;
}

function verdictText({ kind, passed, before: { failed, runs } }: FixVerdict): string {
  if (kind === "noLongerFails")
    return `No longer fails in ${passed} runs; before, it failed in ${failed} of ${runs}.`;
  if (kind !== "unsure") return labelOf(kind);
  if (passed === 0) return "Not replayed yet.";
  return `Too few runs to say: ${passed} without this failure; before, it failed in ${failed} of ${runs}.`;
}

/** The headline after a save, such as "Items 1 and 2 still fail. Item 3 no longer fails." */
export function verdictsSentence(items: readonly ResultItem[]): string {
  const byKind = [...Map.groupBy([...items.keys()], (at) => shownKindOf(items[at]))];
  const onlyKind = byKind[0]?.[0] ?? "unsure";
  if (byKind.length <= 1 && onlyKind !== "new") return labelOf(onlyKind);
  return byKind.map(([kind, indexes]) => numberedLabelOf(kind, indexes)).join(" ");
}

function labelOf(kind: VerdictKind): string {
  switch (kind) {
    case "new":
      return "Fails now.";
    case "stillFails":
      return "Still fails.";
    case "noLongerFails":
      return "No longer fails.";
    case "failsInAnotherWay":
      return "Fails in another way.";
    case "unsure":
      return "Not decided yet.";
    default:
      return unreachable(kind);
  }
}

function numberedLabelOf(kind: VerdictKind, indexes: readonly number[]): string {
  const isOne = indexes.length === 1;
  const numbers = joinWithAnd(indexes.map((at) => String(at + 1)));
  switch (kind) {
    case "new":
      return isOne ? `Item ${numbers} fails now.` : `Items ${numbers} fail now.`;
    case "stillFails":
      return isOne ? `Item ${numbers} still fails.` : `Items ${numbers} still fail.`;
    case "noLongerFails":
      return isOne ? `Item ${numbers} no longer fails.` : `Items ${numbers} no longer fail.`;
    case "failsInAnotherWay":
      return isOne
        ? `Item ${numbers} fails in another way.`
        : `Items ${numbers} fail in another way.`;
    case "unsure":
      return isOne
        ? `Item ${numbers} is not decided yet.`
        : `Items ${numbers} are not decided yet.`;
    default:
      return unreachable(kind);
  }
}
