import { oneLine, sanitizeForDisplay } from "../../../sources/file-text/index.ts";
import {
  formatLogLocation,
  type LeaderGuessDetails,
  type LeaderHistory,
} from "../../../sources/other-logs/index.ts";
import { alignColumns } from "../../../views/wording/index.ts";

const maxQuoteLength = 160;

/** The leaders of a run whose wording is guessed, each with its line. Without leaders, the lines that look like wins. */
export function formatGuessedLeaders(
  { name, leaderships, runDoubt }: LeaderHistory,
  { quotes }: LeaderGuessDetails,
  maxRows: number,
): string {
  const rows = alignColumns(
    quotes.map(({ file, line, text }, row) => {
      const leadership = leaderships[row];
      const meaning = leadership
        ? [`${oneLine(leadership.leader)} leads`, `term ${leadership.term ?? "unknown"}`]
        : [];
      return [
        ...meaning,
        formatLogLocation(file, line),
        sanitizeForDisplay(text.replaceAll("\t", " "), maxQuoteLength),
      ];
    }),
  );
  const hidden = rows.length - maxRows;
  const heading =
    rows.length === 0 ? "No line was recognised as a win." : "These lines may show a new leader:";
  const lines = [
    ...(name === "" ? [] : [oneLine(name)]),
    ...(leaderships.length === 0 ? [heading] : []),
    ...(hidden > 1 ? rows.toSpliced(maxRows / 2, hidden, `… ${hidden} more rows`) : rows),
    ...(runDoubt === undefined ? [] : [oneLine(runDoubt)]),
  ];
  return `${lines.join("\n")}\n`;
}
