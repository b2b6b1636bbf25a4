import type { Problem } from "../../file-text/index.ts";
import { textOfLine, type LogDocument } from "../documents/documents.ts";
import type { FolderView } from "../documents/folder-view.ts";
import { anyContent, hasCommandKey } from "../documents/log-line.ts";
import { realFileOf } from "../documents/part-origin.ts";

/** Turns errors into warnings if they rest on a log whose form leaves room for another explanation. */
export function weakenIfFormIsDoubtful(
  problems: readonly Problem[],
  { logs }: FolderView,
): readonly Problem[] {
  const doubts = new Map(logs.map((log) => [log.file, doubtAboutForm(log)]));
  const placeholders = new Set(
    logs.flatMap(({ file, shape }) => (shape.entries[0]?.hash === anyContent ? file : [])),
  );
  return problems.map((problem) => {
    const { severity, at, because, section } = problem;
    const doubt = [at, ...because]
      .map(({ file, range }) =>
        placeholders.has(file) && range.start.line === 0 ? placeholderDoubt : doubts.get(file),
      )
      .find(Boolean);
    if (severity !== "error" || doubt === undefined) return problem;
    const text = section === "" ? problem.text : `${problem.text} ${doubt}`;
    return { ...problem, severity: "warning", certainty: "likely", text };
  });
}

const placeholderDoubt = "The first element has no command, so it may only be a placeholder.";

function doubtAboutForm(log: LogDocument): string | undefined {
  const { shape, lines, stored, syntax } = log;
  const line = lines.lines.findLastIndex(({ kind }) => kind === "entry");
  const last = lines.lines[line];
  if (last?.kind !== "entry") return undefined;
  const isArray = stored?.isArray === true;
  // Raftos has no snapshots. Another program's snapshot or appended run shifts its lines, and the file may not show it.
  const isOfOtherProgram = shape.isForeign || isArray || /\.(?:wal|dat)$/i.test(realFileOf(log));
  if (isOfOtherProgram && (shape.entries.at(-1) ?? last).index === null)
    return `The ${isArray ? "entries" : "lines"} have no "index", so a snapshot or an earlier run may explain it.`;
  const isQuoted = (at: number) => {
    const read = lines.lines[at];
    return read?.kind === "entry" && textOfLine(log, at)[read.termStart] === '"';
  };
  if (isQuoted(line) && isQuoted(Math.max(0, line - 1)))
    return "The terms are in quotes, so these may be other records than entries.";
  return (isArray || syntax !== "declared") &&
    !shape.entries.some(hasCommandKey) &&
    !hasCommandKey(last)
    ? 'The entries have no "command", so a field of each node\'s own may explain it.'
    : undefined;
}
