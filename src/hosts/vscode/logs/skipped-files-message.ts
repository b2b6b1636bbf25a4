/** Names the files that seem to be logs, but in which too little is understood. Empty if there are none. */
export function formatSkippedFiles(files: readonly string[]): readonly string[] {
  if (files.length === 0) return [];
  const names = files.slice(0, maxNamed).join(", ");
  const more = files.length - maxNamed;
  const all = more > 0 ? `${names} and ${more} more` : names;
  return [`Skipped, because Raft Lab understands too few of their lines: ${all}.`];
}

const maxNamed = 4;
