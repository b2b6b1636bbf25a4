import type { SummaryRow } from "../../../rules/index.ts";

export function rowStatusText({ status }: SummaryRow): string {
  return { yes: "yes", no: "no", notTested: "not tested" }[status];
}
