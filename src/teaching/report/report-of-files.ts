import type { FolderView, LabFolder, Problem, Severity } from "../../sources/files/index.ts";
import { messageOf } from "../../sources/files/node/index.ts";
import { lastIndex, majorityOf } from "../../raft/index.ts";
import type { Words } from "../../views/presenter/index.ts";
import { logsCaption } from "./captions.ts";
import { accountsIn, leadersInLogs, leadersTable } from "./file-accounts.ts";
import { historyOf } from "./file-story.ts";
import type { Block, Report, Section, Table } from "./model.ts";
import { comparisonsOf, type NodeFiles } from "./node-files.ts";
import { Figures } from "./pictures.ts";
import { labelsIn, type ReportOptions } from "./report-of-run.ts";
import { paragraph } from "./run-sections.ts";
import { entriesTable } from "./tables.ts";

/** Makes a report from the node files in a folder, whether raftos or Raft Lab wrote them. */
export function reportOfFiles(lab: LabFolder, options: ReportOptions): Report {
  const { title, name, say, draw } = options;
  const words: Words = { say, nameOf: (id) => id };
  const view = lab.view();
  const sections: readonly Section[] = [
    {
      heading: say("The nodes"),
      blocks: [paragraph(limitsText(view, words)), ...nodesTable(view, words)],
    },
    {
      heading: say("What the nodes tell"),
      blocks: [
        ...leadersTable(view, words),
        ...leadersInLogs(view, words),
        ...accountsIn(view, words),
      ],
    },
    { heading: say("The entries"), blocks: entriesBlocks(lab, words, draw) },
    { heading: say("What each node has stored"), blocks: comparisonsOf(filesIn(view), words) },
    { heading: say("Contradictions between the files"), blocks: problemsBlocks(lab, words) },
    {
      heading: say("What I observed"),
      blocks: [{ kind: "questions", questions: questionsOf(lab, words) }],
    },
  ];
  return {
    title: title ?? say("Raft lab report"),
    name: name ?? null,
    date: null,
    summary: "",
    labels: labelsIn(say),
    sections: sections.filter(({ blocks }) => blocks.length > 0),
  };
}

/** Tells the reader what node files do not record, and so what the report lacks. */
function limitsText({ accounts, labLogs }: FolderView, { say }: Words): string {
  const haveTerms = labLogs.length > 0 || accounts.some(({ facts }) => facts.ledAt.size > 0);
  return haveTerms
    ? say(
        "This report is made from the files of the nodes. They do not tell which messages the nodes have sent, so there are no pictures of the elections.",
      )
    : say(
        "This report is made from the files of the nodes. They do not tell which messages the nodes have sent, or when a term began, so the elections are left out.",
      );
}

/** The files of each node, with the name of the node if it has one, or else its address. */
export function filesIn(view: FolderView): readonly NodeFiles[] {
  const nodes = new Set([...view.logs, ...view.storages, ...view.states].map(({ node }) => node));
  return [...nodes].toSorted().map((node) => {
    const [log, state, storage] = [view.logOf, view.stateOf, view.storageOf].map(
      (files) => files.get(node)?.text,
    );
    const texts = {
      ...(log !== undefined && { ".log": log }),
      ...(state !== undefined && { ".state_machine": state }),
      ...(storage !== undefined && { ".storage": storage }),
    };
    const logStart = (view.logOf.get(node)?.shape.firstIndex ?? 1) - 1;
    return { node: nameOf(node, view), texts, logStart };
  });
}

function nameOf(node: string, { names }: FolderView): string {
  const address = node.replace(/_(?=\d{1,5}$)/, ":");
  return names.get(address) ?? address;
}

function nodesTable(view: FolderView, { say }: Words): readonly Table[] {
  const nodes = [...new Set([...view.storages, ...view.logs].map(({ node }) => node))].toSorted();
  if (nodes.length === 0) return [];
  const rows = nodes.map((node) => {
    const storage = view.storageOf.get(node)?.storage;
    const shape = view.logOf.get(node)?.shape;
    const last = shape === undefined ? "" : String(shape.firstIndex + shape.entries.length - 1);
    const vote = storage === undefined ? "" : (storage.votedFor ?? say("none"));
    return [nameOf(node, view), storage === undefined ? "" : String(storage.term), vote, last];
  });
  const columns = [
    { title: say("Node") },
    { title: say("Term"), looks: "number" },
    { title: say("Vote"), looks: "code" },
    { title: say("Last entry"), looks: "number" },
  ] as const;
  return [{ kind: "table", caption: say("What .storage and .log say"), columns, rows }];
}

function entriesBlocks(
  lab: LabFolder,
  words: Words,
  draw: ReportOptions["draw"],
): readonly Block[] {
  const logs = lab.logs();
  if (logs.length === 0) return [];
  const history = historyOf(logs);
  // A row of the picture has room only for a short name. If all nodes have the same host, the port is enough.
  const hosts = new Set(logs.map(({ node }) => node.replace(/:\d{1,5}$/, "")));
  const shortName = (node: string) =>
    hosts.size === 1 ? node.slice(node.lastIndexOf(":") + 1) : node;
  const members = logs.map(({ node }) => ({ id: node, name: shortName(node), address: "" }));
  const figures = new Figures({ history, members, words, draw });
  const seq = history.count;
  const caption = logsCaption(history.moment(seq), "partly", words);
  return [
    figures.draw({ kind: "logs", seq, caption }),
    ...entriesTable({ history, to: seq, elections: [] }, "partly", words),
  ];
}

const mostProblems = 16;

/** If two files contradict each other, both have a problem. The report names it only once. */
function withoutMirrored(all: readonly Problem[]): readonly Problem[] {
  const told: Set<string>[] = [];
  return all.filter(({ code, at, because }) => {
    const places = [at, ...because].map((each) => {
      return `${code} ${each.file}:${each.range.start.line}`;
    });
    const known = told.find((group) => places.some((place) => group.has(place)));
    if (known === undefined) told.push(new Set(places));
    else for (const place of places) known.add(place);
    return known === undefined;
  });
}

function problemsBlocks(lab: LabFolder, { say }: Words): readonly Block[] {
  const isTold = ({ severity }: Problem): boolean => severity === "error" || severity === "warning";
  const all = [...lab.allProblems().values()].flat().filter(isTold);
  if (all.length === 0)
    return [paragraph(say("Raft Lab has found no contradiction between the files."))];
  const rank: Readonly<Record<Severity, number>> = {
    error: 0,
    warning: 1,
    information: 2,
    hint: 3,
  };
  const sorted = withoutMirrored(all).toSorted(
    (one, other) => rank[one.severity] - rank[other.severity],
  );
  const rows = sorted.slice(0, mostProblems).map((problem) => {
    const { file, range } = problem.at;
    const severity = problem.severity === "error" ? say("error") : say("warning");
    return [severity, `${file}:${range.start.line + 1}`, messageOf(problem)];
  });
  const columns = [
    { title: say("Kind") },
    { title: say("Where"), looks: "code" },
    { title: say("What is wrong") },
  ] as const;
  const left = sorted.length - rows.length;
  return [
    { kind: "table", caption: say("What Raft Lab has found"), columns, rows },
    ...(left > 0 ? [paragraph(say("The table leaves out {0} more.", left))] : []),
  ];
}

function questionsOf(lab: LabFolder, { say }: Words): readonly string[] {
  const view = lab.view();
  const logs = lab.logs();
  const questions: string[] = [];
  const ends = logs.map(({ log }) => lastIndex(log));
  const [longest, shortest] = [Math.max(0, ...ends), Math.min(...ends)];
  const behind = logs.find(({ log }) => lastIndex(log) === shortest);
  if (view.accounts.length > 0)
    questions.push(say("Which node became the leader first, and which line shows it?"));
  const ahead = view.storages.find(({ node, storage }) => {
    return (storage?.term ?? 0) > (view.logOf.get(node)?.shape.lastTerm ?? Infinity);
  });
  if (ahead?.storage !== undefined) {
    const { node, storage } = ahead;
    questions.push(
      say(
        "{0} is in term {1}, but its last entry is of an earlier term. What happened in between?",
        nameOf(node, view),
        storage.term,
      ),
    );
  }
  if (behind !== undefined && shortest < longest) {
    questions.push(say("Why does the log of {0} lack entry {1}?", behind.node, shortest + 1));
  }
  if (longest > 0) questions.push(say("Which entries are surely committed, and how can you tell?"));
  questions.push(say("Why does each node store its term and its vote?"));
  const size = Math.max(logs.length, view.storages.length);
  if (size > 2) {
    questions.push(
      say(
        "What can a client still do if {0} of the {1} nodes are down?",
        size - majorityOf(size) + 1,
        size,
      ),
    );
  }
  return questions;
}
