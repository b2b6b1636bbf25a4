import { checks } from "../../rules/checks/index.ts";
import { book, type BookRule, type BookRuleId } from "../../rules/index.ts";
import type { Problem } from "../file-text/index.ts";
import { endIndexOf } from "./documents/log-shape.ts";
import { isProof } from "./rules/commitment.ts";
import { comparisonScopesOf } from "./rules/comparison-scope.ts";
import { comparisonDoubtsAbout } from "./rules/doubts.ts";
import type { FolderAnalysis } from "./rules/folder-analysis.ts";

/** What the files show about one rule. */
export interface FileVerdict extends Pick<BookRule, "claim" | "section"> {
  readonly id: BookRuleId;
  readonly verdict:
    | { readonly kind: "holds" }
    | { readonly kind: "broken"; readonly problem: Problem }
    /** `doubt` is a problem that is too weak to break the rule. */
    | { readonly kind: "notJudged"; readonly doubt?: Problem };
}

/**
 * The verdict on each rule of a running cluster, and on each further rule that the files break. An error of the
 * analysis breaks its rule. A rule holds only if the files had what its detector needs.
 */
export function verdictsOfFiles(analysis: FolderAnalysis): readonly FileVerdict[] {
  const problems = [...analysis.problems.values()].flat();
  const errors = problems.filter(({ severity }) => severity === "error");
  const ids = new Set<BookRuleId>([
    ...checks.map(({ id }) => id),
    ...errors.map(({ rule }) => rule),
  ]);
  return Array.from(ids, (id) => {
    const { claim, section } = book[id];
    const isAbout = (problem: Problem) =>
      problem.rule === id || alsoBrokenBy[id]?.(problem, analysis) === true;
    const [problem, doubt] = [errors.find(isAbout), problems.find(isAbout)];
    if (problem !== undefined) return { id, claim, section, verdict: { kind: "broken", problem } };
    if (doubt !== undefined) return { id, claim, section, verdict: { kind: "notJudged", doubt } };
    const kind = isExercised[id]?.(analysis) === true ? "holds" : "notJudged";
    return { id, claim, section, verdict: { kind } };
  });
}

type ByRule<Value> = Partial<Record<BookRuleId, Value>>;

/** The detectors for files report these cases under another rule. */
const alsoBrokenBy: ByRule<(problem: Problem, analysis: FolderAnalysis) => boolean> = {
  "terms-in-order": ({ rule }) => rule === "storage-behind-log",
  "commits-agree": (problem, analysis) => areBothWitnessed(problem, analysis),
  "state-machine-safety": (problem, analysis) =>
    areBothWitnessed(problem, analysis, "stateMachine"),
};

/** True if two logs differ in an entry that both nodes knew to be committed, or have applied. */
function areBothWitnessed(
  { rule, at, because }: Problem,
  { commitment }: FolderAnalysis,
  how?: "stateMachine",
): boolean {
  const isWitnessed = ({ file, range }: Problem["at"]) =>
    commitment.witnesses
      .filter(isProof)
      .some(
        ({ log, index, how: shownBy }) =>
          log.file === file &&
          index >= log.shape.firstIndex + range.start.line &&
          shownBy === (how ?? shownBy),
      );
  const isConflict = rule === "log-matching" || rule === "committed-stays";
  return (
    isConflict &&
    isWitnessed(at) &&
    because.some((each) => each.file !== at.file && isWitnessed(each))
  );
}

const isExercised: ByRule<(analysis: FolderAnalysis) => boolean> = {
  "election-safety": hasOutputOfEachNode,
  "log-matching": (analysis) =>
    comparisonScopesOf(analysis).some(({ entries }) => entries !== undefined) &&
    comparisonDoubtsAbout(analysis).length === 0,
  "state-machine-safety": (analysis) => hasWitnessOfEachLog(analysis, "stateMachine"),
  "commits-agree": (analysis) =>
    hasWitnessOfEachLog(analysis, "stateMachine") ||
    (hasOutputOfEachNode(analysis) && analysis.view.logs.length > 1),
  "terms-in-order": ({ view: { logs, storageOf } }) =>
    logs.some(({ shape }) => endIndexOf(shape) > shape.firstIndex) &&
    logs.every(({ node, shape }) => shape.isWhole && storageOf.get(node)?.storage !== undefined),
  "commit-never-goes-back": hasOutputOfEachNode,
  "one-vote-per-term": hasOutputOfEachNode,
  "terms-never-go-back": hasOutputOfEachNode,
};

/** The lines that the scripts of the lab print have no term, so they prove nothing. */
function hasOutputOfEachNode({ view: { nodeOutputs, logs } }: FolderAnalysis): boolean {
  return (
    nodeOutputs.length >= Math.max(1, logs.length) &&
    nodeOutputs.every(({ lines }) => lines.lines.some(({ term }) => term !== null))
  );
}

function hasWitnessOfEachLog({ view, commitment }: FolderAnalysis, how: "stateMachine"): boolean {
  return (
    view.logs.length > 1 &&
    view.logs.every((log) =>
      commitment.witnesses.some((each) => each.log === log && each.how === how),
    )
  );
}
