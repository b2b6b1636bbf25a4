import { l10n } from "vscode";

/** Names the files that seem to be logs, but in which too little is understood. Empty if there are none. */
export function formatSkippedFiles(files: readonly string[]): readonly string[] {
  if (files.length === 0) return [];
  const names = files.slice(0, maxNamed).join(", ");
  const more = files.length - maxNamed;
  const all = more > 0 ? l10n.t("{0} and {1} more", names, more) : names;
  return [l10n.t("Skipped, because Raft Lab understands too few of their lines: {0}.", all)];
}

const maxNamed = 4;
