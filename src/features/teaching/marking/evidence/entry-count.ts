import type { SubmissionLocation } from "../marked-submission.ts";
import {
  requirementMet,
  requirementPartlyMet,
  type RequirementEvidence,
} from "./requirement-evidence.ts";

/** The nodes that lack an entry of the most up-to-date log. It is the first such entry from a client. */
export interface LackingNodes {
  readonly index: number;
  readonly nodes: readonly { readonly name: string; readonly isDown: boolean }[];
}

/** How many entries from clients are on every node, and who lacks the next. */
export interface ReplicatedEntryCount {
  readonly count: number;
  readonly lacking: LackingNodes | undefined;
}

const stateTexts = {
  committed: "committed on every node",
  stored: "stored on every node",
  differing: "on every node, but the copies differ",
};

/** Compares the count with the task: `No submitted entry is committed on every node: node1 is still …`. */
export function checkEntryCount(
  { count, lacking }: ReplicatedEntryCount,
  wanted: number,
  place: SubmissionLocation,
  state: keyof typeof stateTexts = "committed",
): RequirementEvidence {
  const text = `${countText(count, wanted)} ${stateTexts[state]}`;
  if (count >= wanted) return requirementMet(`${text}.`, place);
  const [first] = lacking?.nodes ?? [];
  if (lacking === undefined || first === undefined) {
    return {
      ...requirementPartlyMet(count / wanted, `${text}.`, place),
      shortfall: { kind: "fewSubmitted", count },
    };
  }
  const down = lacking.nodes.filter(({ isDown }) => isDown);
  const blamed = down.length > 0 ? down : lacking.nodes;
  const names = namesText(blamed.map(({ name }) => name));
  const isOne = blamed.length === 1;
  const lack = isOne ? "lacks" : "lack";
  const cause =
    down.length > 0
      ? `${names} ${isOne ? "is still down, so it" : "are still down, so they"} ${lack}`
      : `${names} ${lack}`;
  const { name, isDown } = down[0] ?? first;
  return {
    ...requirementPartlyMet(count / wanted, `${text}: ${cause} entry ${lacking.index}.`, place),
    shortfall: { kind: isDown ? "down" : "behind", node: name, index: lacking.index },
  };
}

function countText(count: number, wanted: number): string {
  const verb = count === 1 ? "is" : "are";
  if (count >= wanted) return `${count} submitted ${count === 1 ? "entry" : "entries"} ${verb}`;
  return count === 0 ? "No submitted entry is" : `Only ${count} of ${wanted} entries ${verb}`;
}

const maxNames = 3;

function namesText(names: readonly string[]): string {
  const shown =
    names.length > maxNames ? [...names.slice(0, 2), `${names.length - 2} more`] : names;
  return shown.length === 1 ? shown.join() : `${shown.slice(0, -1).join(", ")} and ${shown.at(-1)}`;
}
