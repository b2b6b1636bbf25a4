import type { Electability } from "../../../run/history/index.ts";
import type { LogComparison } from "../../../trace/index.ts";
import { joinWithAnd } from "../index.ts";
import { byMemberOrder, type FormatContext } from "./format-context.ts";

/** Who would vote for a node in a new term, and why the others would refuse (§5.4.1). */
export function electabilityText(votes: Electability, format: FormatContext): string {
  const [newer, longer] = [
    namesWith(["newer"], votes, format),
    namesWith(["longer"], votes, format),
  ];
  return [
    votes.canWin
      ? `With this log, ${electableText(votes, format)}.`
      : `With this log, it cannot be elected: it needs ${votes.needed} votes, and only ${namesWith(willing, votes, format)} would vote for it.`,
    ...(newer === "" ? [] : [`${newer} would refuse, having a newer last term.`]),
    ...(longer === ""
      ? []
      : [`${longer} would refuse, having the same last term and more entries.`]),
  ].join(" ");
}

/** The words of that sentence that name the future. */
export function electableText(votes: Electability, format: FormatContext): string {
  return `it could be elected by ${namesWith(willing, votes, format)}`;
}

const willing: readonly LogComparison[] = ["same", "shorter", "older"];

function namesWith(
  logs: readonly LogComparison[],
  { voters }: Electability,
  { nameOf }: FormatContext,
): string {
  const voterText = ({ id, log, absence }: Electability["voters"][number]) => {
    // It does not matter whether a node that would refuse can answer.
    if (absence === null || !willing.includes(log)) return nameOf(id);
    return absence === "down" ? `${nameOf(id)} (down)` : `${nameOf(id)} (out of reach)`;
  };
  return joinWithAnd(
    voters
      .filter(({ log }) => logs.includes(log))
      .toSorted((one, other) => byMemberOrder(one.id, other.id))
      .map(voterText),
  );
}
