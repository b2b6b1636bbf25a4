import type { SummaryRow } from "../../rules/index.ts";
import type { Translate } from "./translate.ts";

export function rowStatusText({ status }: SummaryRow, t: Translate): string {
  return { yes: t("yes"), no: t("no"), notTested: t("not tested") }[status];
}
