/** The name and the text of a lab's file. */
export interface NamedFileText {
  readonly name: string;
  readonly text: string;
}

/** Logs in which the user may break something, and a good place to begin. */
export interface BreakLogExercise {
  readonly files: readonly NamedFileText[];
  /** The name of the file to open. */
  readonly open: string;
  /** Counted from 1. */
  readonly line: number;
  /** The value in that line from `from` to `to` is the one to change. Another log has the same line. */
  readonly from: number;
  readonly to: number;
}

/** At most this many lines of a log are copied. An exercise needs no more, however long the lab has run. */
const maxLines = 200;

/** Finds the last value of a command. With another value in its place, the line can still be read. */
const lastValue = /: ("[^"\\]*"|-?[0-9.]+|true|false|null)\}\}$/;

/** Whether a file is the log of a node as raftos writes it. */
export function isRaftosLogName(name: string): boolean {
  return /^[^/\\]{1,100}_[0-9]{1,5}\.log$/.test(name);
}

/**
 * Makes an exercise of a lab's logs. It looks for the last entry that two logs share: if the user changes
 * it in one log, this log contradicts the other. Returns undefined if the logs share none.
 */
export function createBreakLogExercise(
  logs: readonly NamedFileText[],
): BreakLogExercise | undefined {
  const files = logs
    .filter(({ name }) => isRaftosLogName(name))
    .map(({ name, text }) => ({ name, lines: wholeLines(text).slice(0, maxLines) }))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const location = lastShared(files);
  if (location === undefined) return undefined;
  return {
    ...location,
    files: files.map(({ name, lines }) => ({
      name,
      text: lines.map((line) => `${line}\n`).join(""),
    })),
  };
}

function lastShared(
  files: readonly { readonly name: string; readonly lines: readonly string[] }[],
): Omit<BreakLogExercise, "files"> | undefined {
  for (let at = maxLines - 1; at >= 0; at--) {
    for (const [i, { name, lines }] of files.entries()) {
      const line = lines[at];
      const value = line === undefined ? null : lastValue.exec(line);
      if (value === null || files.slice(0, i).every((other) => other.lines[at] !== line)) continue;
      const from = value.index + 2;
      return { open: name, line: at + 1, from, to: from + (value[1] ?? "").length };
    }
  }
  return undefined;
}

/** Sample logs of three nodes that agree, for users who have not run a cluster yet. */
export const sampleLogs: readonly NamedFileText[] = [8000, 8001, 8002].map((port) => ({
  name: `127.0.0.1_${port}.log`,
  text: [
    '{"term": 1, "command": {}}',
    '{"term": 1, "command": {"x": 1}}',
    '{"term": 1, "command": {"name": "Ada"}}',
    '{"term": 2, "command": {}}',
    '{"term": 2, "command": {"x": 2}}',
    "",
  ].join("\n"),
}));

/** The lines that end with a newline. A node may be writing the last one while its log is copied. */
function wholeLines(text: string): readonly string[] {
  return text.split("\n").slice(0, -1);
}
