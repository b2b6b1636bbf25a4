import type { Member } from "../../../cluster/index.ts";
import { maxCommitIndex } from "../../../run/history/index.ts";
import {
  findRootCauses,
  isBlankLastLine,
  isErrorOrWarning,
  type FolderView,
  type LabFolder,
} from "../../../sources/node-files/index.ts";
import { formatProblemMessage, type Problem } from "../../../sources/file-text/index.ts";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";
import { logsCaption } from "./captions.ts";
import {
  leaderLinesInFiles,
  leadersTable,
  leaderTablesFromLogs,
  nodeOutputColumns,
} from "./file-output.ts";
import { historyFromStoredLogs } from "./history-from-logs.ts";
import type { Block, Report, Section, Table } from "./model.ts";
import { nameOfNode as nameOf } from "./log-lags.ts";
import { storedNodeFiles } from "./node-files.ts";
import { FigureRenderer } from "./figure-renderer.ts";
import { appendixSection, inReadingOrder } from "./outline.ts";
import { questionsSection } from "./questions.ts";
import { reportLabels, type ReportOptions, type RunToReport } from "./report-of-run.ts";
import { filesSection, omissionsSection, paragraph } from "./run-sections.ts";
import { entriesTable } from "./tables.ts";

/** Makes a report from the node files in a folder, whether raftos or Raft Lab wrote them. */
export function reportOfFiles(lab: LabFolder, options: ReportOptions): Report {
  const { title, name, draw, questions = [], leftOut = [] } = options;
  const view = lab.view();
  const format: FormatContext = { nameOf: (address) => view.names.get(address) ?? address };
  const figures = new FigureRenderer({
    history: historyFromStoredLogs(lab.logs()),
    members: rowsOf(lab),
    format,
    draw,
    hasOnlyLogs: true,
  });
  const sections: readonly Section[] = [
    questionsSection(questions),
    {
      kind: "nodesInFiles",
      heading: "The nodes",
      blocks: [paragraph(limitsText(view)), ...nodesTable(view)],
    },
    {
      kind: "nodeOutput",
      heading: "The leaders",
      blocks: [...leadersTable(view), ...leaderTablesFromLogs(view), ...leaderLinesInFiles(view)],
    },
    { kind: "entries", heading: "The entries", blocks: entriesBlocks(lab, figures, format) },
    filesSection(storedNodeFiles(view)),
    contradictionsSection(lab),
    ...(options.practice === undefined ? [] : [options.practice]),
    omissionsSection(leftOut),
    appendixSection("nodeOutput", "Node output", nodeOutputColumns(view)),
  ];
  return {
    title: title ?? "Raft lab report",
    name: name ?? null,
    date: null,
    summary: "",
    labels: reportLabels(),
    sections: inReadingOrder(sections),
  };
}

/** Tells the reader what node files do not record, and so what the report lacks. */
function limitsText({ nodeOutputs, labLogs }: FolderView): string {
  const haveTerms = labLogs.length > 0 || nodeOutputs.some(({ facts }) => facts.ledAt.size > 0);
  return haveTerms
    ? "This report is based on the node files. They do not record the messages between the nodes, so there are no pictures of the elections."
    : "This report is based on the node files. They record neither the messages between the nodes nor when a term began, so the elections are left out.";
}

function nodesTable(view: FolderView): readonly Table[] {
  const nodes = [...new Set([...view.storages, ...view.logs].map(({ node }) => node))].toSorted();
  if (nodes.length === 0) return [];
  const rows = nodes.map((node) => {
    const storage = view.storageOf.get(node)?.storage;
    const shape = view.logOf.get(node)?.shape;
    const last = shape === undefined ? "" : String(shape.firstIndex + shape.entries.length - 1);
    const vote = storage === undefined ? "" : (storage.votedFor ?? "none");
    return [nameOf(node, view), storage === undefined ? "" : String(storage.term), vote, last];
  });
  const columns = [
    { title: "Node" },
    { title: "Term", looks: "number" },
    { title: "Vote", looks: "code" },
    { title: "Last entry", looks: "number" },
  ] as const;
  return [
    { kind: "table", caption: "Each node's state, from its .storage and .log", columns, rows },
  ];
}

/** The rows of the picture of the logs. They have room only for a short name, so a node without one gets its port. */
function rowsOf(lab: LabFolder): readonly Member[] {
  const [logs, { names }] = [lab.logs(), lab.view()];
  const hosts = new Set(logs.map(({ node }) => node.replace(/:\d{1,5}$/, "")));
  const shortName = (node: string) =>
    hosts.size === 1 ? node.slice(node.lastIndexOf(":") + 1) : node;
  return logs.map(({ node }) => ({
    id: node,
    name: names.get(node) ?? shortName(node),
    address: "",
  }));
}

function entriesBlocks(
  lab: LabFolder,
  figures: FigureRenderer,
  format: FormatContext,
): readonly Block[] {
  if (lab.logs().length === 0) return [];
  const { history } = figures;
  const seq = history.count;
  const commit = { index: maxCommitIndex(history.moment(seq)), known: "partly" } as const;
  const caption = logsCaption(history.moment(seq), commit, format);
  return [
    figures.draw({ kind: "logs", seq, caption }),
    ...entriesTable({ history, to: seq, elections: [], parts: [] }, commit, format),
  ];
}

const maxProblems = 16;

export function contradictionsSection(lab: LabFolder): Section {
  return {
    kind: "contradictions",
    heading: "Contradictions between the files",
    blocks: problemsBlocks(lab),
  };
}

/** The messages of own nodes say nothing about their files, so the report says how those compare. */
export function ownNodesContradictionSections(
  { about }: Pick<RunToReport, "about">,
  lab: LabFolder,
): readonly Section[] {
  const { logs } = lab.view();
  const areCompared = logs.length > 1 && logs.every(({ shape }) => !shape.isPacked);
  return about?.run?.kind === "ownNodes" && areCompared ? [contradictionsSection(lab)] : [];
}

export function hasContradictions(lab: LabFolder): boolean {
  return [...lab.allProblems().values()].flat().some(isContradiction);
}

/** The note about logs that may be of two runs counts, too: it forbids an all-clear. */
function isContradiction(problem: Problem): boolean {
  return problem.isUndecided ?? (isErrorOrWarning(problem) && !isBlankLastLine(problem));
}

function problemsBlocks(lab: LabFolder): readonly Block[] {
  const notes = [...lab.allProblems().values()].flat().filter((each) => !isErrorOrWarning(each));
  const all = [...findRootCauses(lab), ...notes].filter(isContradiction);
  if (all.length === 0) return [paragraph("Raft Lab found no contradictions between the files.")];
  const rows = all.slice(0, maxProblems).map((problem) => {
    const { file, range } = problem.at;
    const severity = isErrorOrWarning(problem) ? problem.severity : "note";
    return [severity, `${file}:${range.start.line + 1}`, formatProblemMessage(problem)];
  });
  const columns = [
    { title: "Kind" },
    { title: "Where", looks: "code" },
    { title: "What is wrong" },
  ] as const;
  const left = all.length - rows.length;
  return [
    { kind: "table", caption: "What Raft Lab found", columns, rows },
    ...(left > 0 ? [paragraph(`The table leaves out ${left} more.`)] : []),
  ];
}
