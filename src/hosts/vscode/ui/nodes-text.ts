import { l10n } from "vscode";

export function nodesText(count: number): string {
  return count === 1 ? l10n.t("1 node") : l10n.t("{0} nodes", count);
}
