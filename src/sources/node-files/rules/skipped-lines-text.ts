import { counted } from "../../../cluster/index.ts";
import type { SkipReason } from "../documents/line-use.ts";
import { maxParts } from "../pastes/log-parts.ts";
import type { FileAccount } from "./line-account.ts";

/** What was skipped for each reason, in the order in which it is told. */
const subjects = {
  amongOutput: "entries among other output",
  filtered: "entries from a command such as grep, without their index or their file",
  wrapped: "logs whose lines the terminal has wrapped (copy them from a wider one)",
  tooManyParts: `logs after the first ${maxParts} of a file`,
  replaced: "entries that another line repeats or replaces",
} as const satisfies Record<Exclude<SkipReason, "otherText">, string>;

/** A sentence for each reason why lines were skipped. `locate` names the first such line of each file. */
export function formatSkippedLines(
  accounts: readonly (readonly [file: string, account: FileAccount])[],
  locate: (lines: readonly { readonly file: string; readonly line: number }[]) => string,
): readonly string[] {
  const talliesOf = (reason: string) =>
    accounts.flatMap(([file, account]) =>
      [...account].flatMap(([outcome, tally]) => (outcome === reason ? { file, ...tally } : [])),
    );
  const sentences = Object.entries(subjects).flatMap(([reason, subject]) => {
    const tallies = talliesOf(reason);
    return tallies.length === 0 ? [] : `Not checked: ${subject}, ${locate(tallies)}.`;
  });
  const others = talliesOf("otherText");
  const lines = others.reduce((sum, { count }) => sum + count, 0);
  return lines === 0
    ? sentences
    : [...sentences, `Skipped ${counted(lines, "line")} of other text, ${locate(others)}.`];
}
