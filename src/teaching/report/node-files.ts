import { objectText, shortened, type Member } from "../../cluster/index.ts";
import { slice, type LogIndex } from "../../raft/index.ts";
import { logLine, storageText } from "../../sources/live/index.ts";
import type { Words } from "../../views/presenter/index.ts";
import type { FileComparison, FileRow } from "./model.ts";
import { listed } from "./names.ts";
import type { Story } from "./story.ts";

/** The files of nodes that a report shows, in this order. */
export const shownFiles = [".log", ".state_machine", ".storage"] as const;

export type ShownFile = (typeof shownFiles)[number];

/** The files that one node has stored. */
export interface NodeFiles {
  readonly node: string;
  /**
   * The text of each file. A text is missing if the node has no such file, or if its content is not known.
   */
  readonly texts: Readonly<Partial<Record<ShownFile, string>>>;
  /**
   * The `.log` lacks the entries up to this one, because a snapshot has replaced them (§7). 0 if the `.log`
   * is complete.
   */
  readonly logStart: LogIndex;
}

/** Limits of a table that compares files: versions side by side, lines, and characters in a row. */
const mostVersions = 3;
const mostRows = 24;
const mostCharacters = 600;

/** Makes the files that our nodes would write, from the state of each node at the end of the story. */
export function filesOfRun(story: Story, members: readonly Member[]): readonly NodeFiles[] {
  const { history, to, applied, installed } = story;
  const moment = history.moment(to);
  const addresses = new Map(members.map(({ id, address }) => [id, address]));
  return members.flatMap(({ id, name }) => {
    const node = moment.view.nodes.get(id);
    if (node === undefined) return [];
    const { votedFor, currentTerm: term, savedIndex, log } = node;
    const vote = votedFor === null ? null : (addresses.get(votedFor) ?? votedFor);
    const logStart = Math.max(log.start, installed.get(id) ?? 0);
    const lines = slice(log, logStart + 1, savedIndex)
      .map(logLine)
      .join("");
    const values = history.stateMachine(id, moment, { upTo: applied.get(id) ?? 0 });
    const texts = {
      ".log": lines,
      ...(values.size > 0 && { ".state_machine": objectText(values) }),
      ".storage": storageText({ term, votedFor: vote }),
    };
    return [{ node: name, texts, logStart }];
  });
}

/** Compares the files of all nodes: one comparison for each kind of file. */
export function comparisonsOf(
  files: readonly NodeFiles[],
  words: Words,
): readonly FileComparison[] {
  return shownFiles.flatMap((file) => {
    const found = files.flatMap(({ node, texts, logStart }) => {
      const text = texts[file];
      return text === undefined ? [] : [{ node, text, start: file === ".log" ? logStart : 0 }];
    });
    const without = files.filter(({ texts }) => texts[file] === undefined).map(({ node }) => node);
    return found.length === 0 ? [] : [comparisonOf(file, found, without, words)];
  });
}

interface Version {
  readonly nodes: string[];
  /** A line is undefined if a snapshot has replaced its entry. */
  readonly lines: readonly (string | undefined)[];
}

interface Stored {
  readonly node: string;
  readonly text: string;
  readonly start: number;
}

function comparisonOf(
  file: ShownFile,
  files: readonly Stored[],
  without: readonly string[],
  { say }: Words,
): FileComparison {
  const byText = new Map<string, Version>();
  for (const { node, text, start } of files) {
    const key = `${start} ${text}`;
    const gone = Array.from({ length: start }, () => undefined);
    const version = byText.get(key) ?? { nodes: [], lines: [...gone, ...linesOf(text)] };
    version.nodes.push(node);
    byText.set(key, version);
  }
  const all = [...byText.values()];
  const versions = all.slice(0, mostVersions);
  const sentences = [comparedText(all, file, say)];
  const cut = files.filter(({ start }) => start > 0);
  sentences.push(
    ...cut.slice(0, mostVersions).map(({ node, start }) => {
      return say(
        "The log of {0} begins after entry {1}: a snapshot holds the entries before.",
        node,
        start,
      );
    }),
  );
  if (without.length > 0) {
    const names = listed(without, say);
    sentences.push(
      without.length === 1
        ? say("{0} has no {1} file.", names, file)
        : say("{0} have no {1} files.", names, file),
    );
  }
  const hidden = all.slice(mostVersions).flatMap(({ nodes }) => nodes);
  if (hidden.length > 0) {
    sentences.push(say("The table leaves out the files of {0}.", listed(hidden, say)));
  }
  return {
    kind: "files",
    file,
    text: sentences.join(" "),
    versions: versions.map(({ nodes }) => listed(nodes, say)),
    rows: rowsOf(versions, say),
  };
}

function comparedText(all: readonly Version[], file: ShownFile, say: Words["say"]): string {
  const [first] = all;
  if (all.length > 1 || first === undefined) {
    return say("The {0} files differ: there are {1} versions.", file, all.length);
  }
  const { nodes, lines } = first;
  const names = listed(nodes, say);
  if (lines.length === 0) {
    return nodes.length === 1
      ? say("The {0} file of {1} is empty.", file, names)
      : say("The {0} files of {1} are empty.", file, names);
  }
  return nodes.length === 1
    ? say("This is the {0} file of {1}.", file, names)
    : say("The {0} file is the same on {1}.", file, names);
}

function linesOf(text: string): readonly string[] {
  const lines = text.split(/\r?\n/);
  return lines.at(-1) === "" ? lines.slice(0, -1) : lines;
}

/**
 * The rows of the table. A line that is the same in all versions is shown once. If there are many lines, the
 * middle ones are left out.
 */
function rowsOf(versions: readonly Version[], say: Words["say"]): readonly FileRow[] {
  const count = Math.max(0, ...versions.map(({ lines }) => lines.length));
  let same = 0;
  const [one] = versions;
  while (same < count && versions.every(({ lines }) => lines[same] === one?.lines[same])) same++;
  const rowAt = (line: number): FileRow => {
    const texts = versions.map(({ lines }) =>
      shownLine(lines[line], mostCharacters / versions.length),
    );
    const [text] = texts;
    const isSame = typeof text === "string" && texts.every((each) => each === text);
    return isSame ? { kind: "same", text } : { kind: "different", texts };
  };
  const folded = fold(same, Math.max(6, mostRows - (count - same)));
  const others = fold(count - same, mostRows);
  const rows = (from: number, [before, after]: Folded, length: number): readonly FileRow[] => {
    const left = length - before - after;
    return [
      ...Array.from({ length: before }, (_, at) => rowAt(from + at)),
      ...(left > 0 ? [gapOf(left, say)] : []),
      ...Array.from({ length: after }, (_, at) => rowAt(from + length - after + at)),
    ];
  };
  return [...rows(0, folded, same), ...rows(same, others, count - same)];
}

/** How many lines are shown from the start and from the end. */
type Folded = readonly [before: number, after: number];

function fold(length: number, most: number): Folded {
  // A few lines more are better than a note that a few are missing.
  return length <= most + 4 ? [length, 0] : [Math.ceil(most / 3), Math.floor((most * 2) / 3) - 1];
}

function gapOf(left: number, say: Words["say"]): FileRow {
  return { kind: "gap", text: left === 1 ? say("one line more") : say("{0} lines more", left) };
}

function shownLine(line: string | undefined, most: number): string | null {
  return line === undefined ? null : shortened(line, most);
}
