import { analyseLeaders, clustersIn } from "../../../sources/other-logs/index.ts";
import type { NodeOutputDocument, FolderView } from "../../../sources/node-files/index.ts";
import { toLeaderColumns, toOutputColumns, type ReportOutputLine } from "./node-output.ts";
import type { OutputColumns, Table } from "./model.ts";
import { withoutPaths } from "./without-paths.ts";

/**
 * The node output in the files of a folder, with a column for each file. If its lines have times, it is divided
 * at the first crash of a leader. The scripts of the lab print no times.
 */
export function nodeOutputColumns(view: FolderView): readonly OutputColumns[] {
  const { nodes, lines, crash } = readOutput(view);
  if (crash === undefined) return toOutputColumns(nodes, lines, "The output of each node");
  const before = lines.filter(({ date }) => date <= crash.date);
  const after = lines.filter(({ date }) => date > crash.date);
  return [
    ...toOutputColumns(nodes, before, `Before ${crash.node} crashes`),
    ...toOutputColumns(nodes, after, `After ${crash.node} crashes`),
  ];
}

/** The `LEADER` lines in the files of a folder, with a column for each file. */
export function leaderLinesInFiles(view: FolderView): readonly OutputColumns[] {
  const { nodes, lines } = readOutput(view);
  return toLeaderColumns(nodes, lines);
}

/** Whether the node output in a folder shows the crash of a leader. */
export function showsLeaderCrash(view: FolderView): boolean {
  return readOutput(view).crash !== undefined;
}

function readOutput({ nodeOutputs }: FolderView) {
  const hasOneEach = new Set(nodeOutputs.map(({ node }) => node)).size === nodeOutputs.length;
  const lines = nodeOutputs.flatMap((nodeOutput) => {
    return linesOf(nodeOutput, hasOneEach ? nodeOutput.node : nodeOutput.file);
  });
  const nodes = [...new Set(lines.map(({ node }) => node))];
  const crashes = lines.some(({ date }) => date === "")
    ? []
    : lines.filter(({ isDownEvent }) => isDownEvent);
  const [crash] = crashes.toSorted((one, other) => (one.date < other.date ? -1 : 1));
  return { nodes, lines, crash };
}

/** The text of a node's output without the paths in it. Lines that a check reads stay as they are. */
export function outputWithoutPaths(nodeOutput: NodeOutputDocument): string {
  return nodeOutput.lines.lines.map((_, at) => lineOf(nodeOutput, at)).join("");
}

function lineOf({ text, lines }: NodeOutputDocument, at: number): string {
  const line = text.slice(lines.starts[at], lines.starts[at + 1]);
  const kind = lines.lines[at]?.said.kind;
  return kind === "stopped" || kind === "other" ? withoutPaths(line) : line;
}

interface DatedLine extends ReportOutputLine {
  /** Date and time, copied from the file; empty if the file has none. */
  readonly date: string;
  /** Whether a leader crashes in this line. */
  readonly isDownEvent: boolean;
}

function linesOf(nodeOutput: NodeOutputDocument, node: string): readonly DatedLine[] {
  return nodeOutput.lines.lines.flatMap(({ term, role, said }, at) => {
    const line = lineOf(nodeOutput, at).trim();
    if (line === "") return [];
    const isImportant = importantKinds.has(said.kind) || line.endsWith("becomes candidate");
    const about = { node, isImportant, isDownEvent: said.kind === "stopped" && role === "leader" };
    if (role === null) {
      return [{ ...about, date: "", time: "", status: "", text: line }];
    }
    const [date = "", , , ...fields] = line.split(" | ");
    const status = `term ${term ?? "?"}, ${role}`;
    return [{ ...about, date, time: date.slice(11), status, text: fields.join(" | ") }];
  });
}

const importantKinds: ReadonlySet<NodeOutputDocument["lines"]["lines"][number]["said"]["kind"]> =
  new Set(["leads", "wrote", "stopped"] as const);

/** A table of the leader of each term. It is made from node output that names the term in each line. */
export function leadersTable({ nodeOutputs }: FolderView): readonly Table[] {
  const rows = nodeOutputs
    .flatMap(({ node, facts, text, lines }) => {
      return [...facts.ledAt].map(([term, line]) => {
        const start = lines.starts[line] ?? 0;
        return { term, node, since: text.slice(start, start + "2026-11-25 12:20:31.250".length) };
      });
    })
    .toSorted((one, other) => one.term - other.term || (one.since < other.since ? -1 : 1));
  if (rows.length === 0) return [];
  const shown = rows.slice(-24);
  const columns = [
    { title: "Term", looks: "number" },
    { title: "Leader" },
    { title: "Since" },
  ] as const;
  const caption = shown.length === rows.length ? "Leaders" : `The last ${shown.length} leaders`;
  return [
    {
      kind: "table",
      caption,
      columns,
      rows: shown.map(({ term, node, since }) => [String(term), node, since]),
    },
  ];
}

/** Tables of the leaders in the logs of other programs: one table for each test, region or range. */
export function leaderTablesFromLogs({ labLogs }: FolderView): readonly Table[] {
  return analyseLeaders(clustersIn(labLogs))
    .filter(({ history }) => history.leaderships.length > 0)
    .slice(-maxTables)
    .map(({ history: { name, leaderships, isAtLeast }, doubts, guess }) => {
      const shown = leaderships.slice(-24);
      const leaders =
        shown.length === leaderships.length ? "Leaders" : `The last ${shown.length} leaders`;
      const title = name === "" ? leaders : `${name}: ${leaders}`;
      const caveats = [
        ...(guess === undefined ? [] : ["guessed from the wording"]),
        ...(guess !== undefined || isAtLeast.leaderships ? ["there may be more"] : []),
        ...doubts.map(({ summary }) => summary),
      ];
      return {
        kind: "table",
        caption: caveats.length === 0 ? title : `${title} (${caveats.join("; ")})`,
        columns: [
          { title: "Term", looks: "number" },
          { title: "Leader" },
          { title: "Where", looks: "code" },
        ],
        rows: shown.map(({ term, leader, file, line }) => [
          String(term ?? "?"),
          leader,
          `${file}:${line + 1}`,
        ]),
      };
    });
}

const maxTables = 8;
