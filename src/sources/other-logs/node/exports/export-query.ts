import type { FileNotice } from "../../../file-text/index.ts";
import { hasFields, type RowFields } from "./export-row.ts";
import { nodeLabels, normalizeExportFieldName } from "./field-names.ts";

/** Collects what an export says about the query that made it, to find out whether rows are missing. */
export class ExportQuery {
  #limit: number | null = null;
  #matchedRows: number | null = null;
  #hasNextPage = false;
  #isUnfinished = false;
  #isFiltered = false;

  /** Grafana, logcli and Logs Insights may print the query or its limit above the rows. */
  readTitle(title: string): void {
    const [limit] = statedLimits.flatMap((pattern) => pattern.exec(title)?.[1] ?? []);
    if (limit !== undefined) this.#limit = Number(limit);
    this.#isFiltered = hasLokiFilter(title) || hasInsightsFilter(title);
  }

  /** Reads the fields beside the rows in a response of CloudWatch. A file may hold several pages. */
  readResponse(response: RowFields): void {
    const { statistics, status, nextToken, NextToken } = response;
    if ("events" in response) this.#hasNextPage = Boolean(nextToken ?? NextToken);
    if (!("results" in response)) return;
    this.#isUnfinished ||= unfinishedStatuses.has(status);
    const matched = hasFields(statistics) ? statistics["recordsMatched"] : null;
    if (typeof matched === "number") this.#matchedRows = (this.#matchedRows ?? 0) + matched;
  }

  /**
   * The reasons why an export with this many rows may lack some.
   *
   * - It has fewer rows than its query matched: `"statistics": {"recordsMatched": 1200}` beside 1,000 rows.
   * - It ends with a pagination token (`nextToken`), or its query had not finished (`"status": "Running"`).
   * - The number of rows equals the stated limit or, without one, a common default.
   * - It includes its query, and the query filters lines: `{app="etcd"} |= "leader"`.
   *
   * The readers of rows also warn of a truncated file, and of a row with too few cells, an unclosed quote, no log
   * text, or several timestamped lines.
   */
  notices(rows: number): readonly (FileNotice | null)[] {
    return [this.#cutNotice(rows), this.#isFiltered ? { kind: "export", why: "filtered" } : null];
  }

  #cutNotice(rows: number): FileNotice | null {
    if (this.#isUnfinished) return { kind: "export", why: "unfinished" };
    if (this.#hasNextPage) return { kind: "export", why: "nextPage" };
    const matched = this.#matchedRows;
    if (matched !== null) return matched > rows ? { kind: "missingRows", rows, matched } : null;
    const isStated = this.#limit !== null;
    const isAtLimit = isStated ? rows === this.#limit : defaultQueryLimits.includes(rows);
    return isAtLimit ? { kind: "queryLimit", rows, isStated } : null;
  }
}

/** Most exports do not state their limit. These are the defaults and maximums of logcli, Loki, Grafana and CloudWatch. */
export const defaultQueryLimits: readonly number[] = [30, 100, 1_000, 5_000, 10_000];

const statedLimits = [
  /^Line limit: "?(\d{1,9})/m,
  /"(\d{1,9}) lines shown /,
  /[?&]limit=(\d{1,9})/,
  /\| {0,9}limit (\d{1,9})/i,
];

const unfinishedStatuses: ReadonlySet<unknown> = new Set([
  "Scheduled",
  "Running",
  "Failed",
  "Cancelled",
  "Timeout",
]);

/** logcli prints the address of its request. A selector chooses whole streams, unless it names a level. */
function hasLokiFilter(title: string): boolean {
  const parameters = /query_range\?(\S{1,4000})/.exec(title)?.[1];
  const query = new URLSearchParams(parameters).get("query") ?? "";
  const selector = query.slice(0, query.indexOf("}") + 1);
  // Grafana's query builder adds an empty filter, which every line passes.
  const pipeline = query.slice(selector.length).replace("|= ``", "");
  return /level ?[=!]/.test(selector) || /[=~<>]/.test(pipeline);
}

/** A filter that only chooses nodes leaves their logs whole. */
function hasInsightsFilter(title: string): boolean {
  const filters = title.matchAll(/(?:^|\|) {0,9}filter ([^|]{1,1000})/gim);
  return [...filters]
    .flatMap(([, filter = ""]) => filter.split(/\s(?:and|or)\s/i))
    .map((condition) => /[\w.@]{1,80}/.exec(condition)?.[0] ?? "")
    .some((field) => !nodeLabels.includes(normalizeExportFieldName(field)));
}
