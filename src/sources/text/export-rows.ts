/** One line of a program, as a store of logs exports it. */
export interface ExportRow {
  /** The line of the file in which the row begins, counted from 0. */
  readonly line: number;
  /** The program's line, the store's time and the labels, under the names that the store gives them. */
  readonly fields: Readonly<Record<string, unknown>>;
}

/** Reads the whole text of an export. The rows end where the text is damaged. */
export type ReadExport = (text: string) => Generator<ExportRow, "whole" | "broken">;

/** Finds the reader for an export from Loki or CloudWatch that begins with this text; null for any other file. */
export function exportReaderFor(name: string, start: string): ReadExport | null {
  if (/^\s{0,9}[[{]/.test(start)) {
    const key = jsonForms.find(({ mark }) => mark.test(start))?.key;
    return key === undefined ? null : (text) => rowsOfJson(text, key);
  }
  const lines = start.split("\n", 40);
  // A title may stand above the table.
  const header = lines.slice(0, 10).findIndex(isHeader);
  if (header !== -1) return (text) => rowsOfTable(text, header);
  const whole = lines.length > 1 ? lines.slice(0, -1) : lines;
  const rows = whole.filter((line) => !besideRows.test(line));
  // An export to S3 has a folder for each stream, with files such as 000000.gz. Their lines are not sorted.
  const form = (/\b\d{6}(?:\.gz)?$/.test(name) ? [ofS3, ...lineForms] : lineForms).find((each) => {
    const found = rows.flatMap((line) => each.exec(line)?.groups?.["message"] ?? []);
    // A program's own lines may begin with a time and a word, too. But they do not have a second time.
    return (
      found.length * 2 > rows.length &&
      (each === ofLogcli || found.some((text) => hasOwnFrame.test(text)))
    );
  });
  return form === undefined ? null : (text) => rowsOfLines(text, form);
}

/** `key` stands in each object that is a row, or that holds rows. */
const jsonForms = [
  // Loki's HTTP API
  { mark: /"resultType": ?"streams"/, key: '"values"' },
  // Grafana's download, and `logcli --output=jsonl`
  { mark: /^\s{0,9}\[\s{0,9}\{\s{0,9}"line": ?"|^\{"labels": ?\{/, key: '"line"' },
  // `aws logs get-query-results`, and the download of Logs Insights
  { mark: /"field": ?"@message"/, key: '"field"' },
  { mark: /^\s{0,9}\[\s{0,9}\{\s{0,12}"@(?:timestamp|message|log|logStream)":/, key: '"@message"' },
  // `aws logs filter-log-events` and `get-log-events`
  {
    mark: /^\{\s{0,9}"events": ?\[\s{0,12}\{\s{0,16}"(?:logStreamName|timestamp)":/,
    key: '"message"',
  },
];

/** A whole export may be one line of many megabytes. So it is parsed row by row, between which others can work. */
function* rowsOfJson(text: string, key: string): ReturnType<ReadExport> {
  const opened: number[] = [];
  let [line, rowLine, rowDepth] = [0, 0, -1];
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === "\n") line++;
    else if (character === "{" || character === "[") opened.push(at);
    else if (character === '"') {
      if (rowDepth === -1 && text.startsWith(`${key}:`, at)) {
        [rowLine, rowDepth] = [line, opened.length - (key === '"field"' ? 2 : 1)];
      }
      for (at++; at < text.length && text[at] !== '"'; at++) if (text[at] === "\\") at++;
    } else if (character === "}" || character === "]") {
      const from = opened.pop();
      if (opened.length !== rowDepth) continue;
      rowDepth = -1;
      const rows = fieldsIn(text.slice(from, at + 1));
      if (rows === null) return "broken";
      for (const fields of rows) yield { line: rowLine, fields };
    }
  }
  return opened.length === 0 ? "whole" : "broken";
}

function fieldsIn(json: string): readonly ExportRow["fields"][] | null {
  try {
    const row: unknown = JSON.parse(json);
    if (Array.isArray(row)) {
      return [Object.fromEntries(row.map(recordOf).map(({ field, value }) => [field, value]))];
    }
    const { values, stream, labels, fields, ...others } = recordOf(row);
    if (!Array.isArray(values)) return [{ labels: labels ?? fields, ...others }];
    return values
      .map(recordOf)
      .map(({ 0: timestamp, 1: line }) => ({ labels: stream, timestamp, line }));
  } catch {
    return null;
  }
}

function recordOf(value: unknown): ExportRow["fields"] {
  return typeof value === "object" ? { ...value } : {};
}

/** The first row of a table from Grafana, from Logs Insights, or from CloudWatch's list of events. */
function isHeader(line: string): boolean {
  const names = line
    .replaceAll('"', "")
    .trimEnd()
    .split(/[,;\t] ?/);
  const isOfEvents = names.every((name) =>
    /^(?:timestamp|message|logStreamName|ingestionTime)$/.test(name),
  );
  return (
    (names.includes("Line") && names.includes("Time")) ||
    names.some((name) => name.toLowerCase() === "@message") ||
    (isOfEvents && names.includes("message") && names.length > 1)
  );
}

/** Reads CSV. A spreadsheet may save it with semicolons or tabs. */
function* rowsOfTable(text: string, header: number): ReturnType<ReadExport> {
  let [at, line] = [
    text.split("\n", header).reduce((sum, title) => sum + title.length + 1, 0),
    header,
  ];
  const separator = /[,;\t]/.exec(text.slice(at, text.indexOf("\n", at)))?.[0];
  let names: readonly string[] | undefined;
  for (; at < text.length; line++) {
    const [first, cells] = [line, [] as string[]];
    for (let isLast = false; !isLast; at++) {
      while (text[at] === " ") at++;
      const from = at;
      let isQuoted = false;
      for (
        ;
        at < text.length && (isQuoted || (text[at] !== separator && text[at] !== "\n"));
        at++
      ) {
        if (text[at] === '"' && text[from] === '"') isQuoted = !isQuoted;
        else if (text[at] === "\n") line++;
      }
      if (isQuoted) return "broken";
      const cell = text.slice(from, at).trimEnd();
      cells.push(cell.startsWith('"') ? cell.slice(1, -1).replaceAll('""', '"') : cell);
      isLast = at >= text.length || text[at] === "\n";
    }
    if (names === undefined) names = cells;
    else
      yield {
        line: first,
        fields: Object.fromEntries(names.map((name, place) => [name, cells[place]])),
      };
  }
  return "whole";
}

const ofLogcli =
  /^(?<timestamp>\d{4}-\d\d-\d\dT[\d:.+Z-]{9,24}) (?<labels>\{(?:\w{1,80}="(?:[^"\\]|\\.){0,500}"(?:, )?){0,60}\}) (?<message>.*)/;
const ofS3 = /^(?<timestamp>\d{4}-\d\d-\d\dT[\d:.]{12}Z) (?<message>.*)/;
const lineForms = [
  ofLogcli,
  // `aws logs tail`. In the same place, syslog has a host, and after it a process.
  /^(?<timestamp>\d{4}-\d\d-\d\dT[\d:]{8}(?:\.\d{3}000)?\+00:00) (?!\[?[A-Z]{4,7}\]? )(?<logStreamName>\S{1,512}) (?![\w./@-]{1,80}(?:\[\d{1,9}\])?: )(?<message>.*)/,
  // Grafana's text, which has no labels
  /^(?<timestamp>\d{13}|\d{4}-\d\d-\d\d [\d:.]{8,12})\t(?:\d{4}-\d\d-\d\dT[\d:.]{12}Z\t)?(?<message>.*)/,
];
const hasOwnFrame = /^(?:\{ ?"|(?:\[\d{1,10}\] |raft|\[| {1,8})?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:)/;
/** Grafana and logcli say what was asked before they print the rows. */
const besideRows = /^(?:\s{0,2}$|[A-Z][a-z ]{1,40}: |[\d/: ]{0,20}(?:https?:|Common labels))/;

function* rowsOfLines(text: string, form: RegExp): ReturnType<ReadExport> {
  for (let [at, line] = [0, 0]; at < text.length; line++) {
    const end = text.indexOf("\n", at) + 1 || text.length;
    const fields = form.exec(text.slice(at, end))?.groups;
    if (fields !== undefined) yield { line, fields };
    at = end;
  }
  return "whole";
}
