import { withoutColours } from "../../index.ts";
import { inputLimits, type FileNotice } from "../../../file-text/index.ts";
import type { ExportRow, RowSplitter, TextChunks } from "./export-row.ts";

/** Finds the pattern for a tool that prints its time and labels in front of each line; null for other lines. */
export function findLineForm(name: string, lines: readonly string[]): RegExp | null {
  const all = lines.map(withoutColours).filter((line) => !besideRows.test(line));
  // Each row begins with its time. Its text may go on for many lines, as a stack trace does.
  const rows = /^\d/.test(all[0] ?? "") ? all.filter((line) => /^\d/.test(line)) : all;
  // An export to S3 has a folder for each stream, with files such as 000000.gz. Their lines are not sorted.
  const form = (/\b\d{6}(?:\.gz)?$/.test(name) ? [ofS3, ...lineForms] : lineForms).find((each) => {
    const found = rows.flatMap((line) => each.exec(line)?.groups?.["message"] ?? []);
    // A program's own lines may begin with a time and a word, too. But they do not have a second time.
    return (
      found.length * 2 > rows.length &&
      (each === ofLogcli || found.some((text) => hasOwnFrame.test(text)))
    );
  });
  return form ?? null;
}

const ofLogcli =
  /^(?<timestamp>\d{4}-\d\d-\d\dT[\d:.+Z-]{9,24}) (?<labels>\{(?:\w{1,80}="(?:[^"\\]|\\.){0,500}"(?:, )?){0,60}\}) (?<message>.*)/;
const ofS3 = /^(?<timestamp>\d{4}-\d\d-\d\dT[\d:.]{12}Z) (?<message>.*)/;
const lineForms = [
  ofLogcli,
  // `aws logs tail`. In the same position, syslog has a host, and after it a process.
  /^(?<timestamp>\d{4}-\d\d-\d\dT[\d:]{8}(?:\.\d{3}000)?\+00:00) (?!\[?[A-Z]{4,7}\]? )(?<logStreamName>\S{1,512}) (?![\w./@-]{1,80}(?:\[\d{1,9}\])?: )(?<message>.*)/,
  // Grafana's text, which has no labels
  /^(?<timestamp>\d{13}|\d{4}-\d\d-\d\d [\d:.]{8,12})\t(?:\d{4}-\d\d-\d\dT[\d:.]{12}Z\t)?(?<message>.*)/,
];
const hasOwnFrame = /^(?:\{ ?"|(?:\[\d{1,10}\] |raft|\[| {1,8})?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:)/;
/** Grafana and logcli say what was asked before they print the rows. */
const besideRows =
  /^(?:\s{0,2}$|[A-Z][a-z ]{1,40}: |(?:: )?"\d{1,9} lines? |[\d/: ]{0,20}(?:https?:|Common labels))/;

/** A line without the frame may continue the row above, or be a damaged row of another node. So it is only named. */
export async function readLineRows(
  form: RegExp,
  pieces: TextChunks,
  take: (row: ExportRow) => void,
): Promise<FileNotice | null> {
  let line = 0;
  let hasRows = false;
  const loose = { count: 0, line: 0 };
  const handleLine = (coloured: string) => {
    const text = withoutColours(coloured);
    const fields = form.exec(text)?.groups;
    hasRows ||= fields !== undefined;
    const isTitle = !hasRows && besideRows.test(text);
    if (fields !== undefined) take({ line, fields });
    else if (!isTitle && text.trim() !== "" && loose.count++ === 0) loose.line = line + 1;
    line++;
  };
  let rest = "";
  for await (const piece of pieces) {
    const [first = "", ...others] = piece.split("\n");
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? "";
    for (const text of lines) handleLine(text);
    if (rest.length > inputLimits.maxRowBytes) return { kind: "export", why: "longRow" };
  }
  handleLine(rest);
  return loose.count === 0 ? null : { kind: "looseLines", ...loose };
}

export function lineRowSplitter(form: RegExp): RowSplitter {
  return { head: "", rowEndingWith: (line) => (form.test(withoutColours(line)) ? line : null) };
}
