import type { Statement } from "../../../../../src/sources/files/dialects/statement.ts";

/** Writes a statement in short, as `S0 votes S1 in 2`. */
export function inShort({ group, node, ownTerm, said }: Statement): string {
  const { kind, ...rest } = said;
  const words = Object.entries(rest).flatMap(([name, value]) => {
    if (value === null || value === "") return [];
    if (name === "term") return [`in ${String(value)}`];
    return [typeof value === "object" ? JSON.stringify(value) : String(value)];
  });
  const own = ownTerm === null ? [] : [`(own term ${ownTerm})`];
  return [group, node ?? "", kind, ...words, ...own].filter((word) => word !== "").join(" ");
}
