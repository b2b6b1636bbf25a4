import type { Finding, FindingParts, Premise } from "../finding.ts";
import type { ObservedFinding } from "./model/detector.ts";

/** The text of a finding, its parts, and the clues of the fact and of each possible cause. */
export function wordedFinding(found: ObservedFinding): Pick<Finding, "text" | "parts" | "clues"> {
  const { text: fact, cause, possibleCauses, advice } = found;
  const parts = { fact, cause, possibleCauses, advice };
  const hasClues = found.clues !== undefined || possibleCauses !== undefined;
  const clues = [...(found.clues ?? []), ...(possibleCauses ?? []).flatMap((each) => each.clues)];
  return { text: wholeText(parts), parts, ...(hasClues && { clues }) };
}

export function wholeText({ fact, cause, possibleCauses = [], advice }: FindingParts): string {
  const open = possibleCauses.map(({ text }) => text).join(", or ");
  return [
    cause === undefined ? fact : `${fact}: ${cause}`,
    ...(open === "" ? [] : [`Perhaps ${open}`]),
    ...(advice === undefined ? [] : [advice]),
  ].join(". ");
}

/**
 * Drops the possible causes that other evidence excludes, and their clues. If only one is left, it is the
 * cause. If none is left, the fact stands alone, and the clues are still the best that we have.
 */
export function withoutExcludedCauses(
  finding: Finding,
  isContradicted: (premise: Premise) => boolean,
): Finding {
  const { text, parts: before, clues = [] } = finding;
  const all = before?.possibleCauses ?? [];
  const excluded = all.filter(({ premises = [] }) => premises.some(isContradicted));
  if (before === undefined || excluded.length === 0) return finding;
  const left = all.filter((each) => !excluded.includes(each));
  const parts =
    left.length === 1
      ? { ...before, cause: left[0]?.text, possibleCauses: [] }
      : { ...before, possibleCauses: left };
  const dropped = left.length === 0 ? [] : excluded.flatMap((each) => each.clues);
  return {
    ...finding,
    text: text.replace(wholeText(before), () => wholeText(parts)),
    parts,
    clues: clues.filter((clue) => !dropped.includes(clue)),
  };
}

/** Changes words, such as the names of nodes, in the text and in each of its parts. */
export function rewordedFinding(finding: Finding, reword: (text: string) => string): Finding {
  const text = reword(finding.text);
  if (finding.parts === undefined) return { ...finding, text };
  const { fact, cause, possibleCauses, advice } = finding.parts;
  const parts = {
    fact: reword(fact),
    cause: cause && reword(cause),
    possibleCauses: possibleCauses?.map((each) => ({ ...each, text: reword(each.text) })),
    advice: advice && reword(advice),
  };
  return { ...finding, text, parts };
}
