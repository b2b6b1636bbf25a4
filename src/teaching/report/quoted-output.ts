import type { Member } from "../../cluster/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { NodeOutputLines } from "../../views/presenter/index.ts";
import type { Words } from "../../views/wording/sentences/index.ts";
import { bareTimeText, roleText } from "../../views/wording/index.ts";
import { outputExcerptOf, inColumns, isImportant, type ReportOutputLine } from "./node-output.ts";
import type { OutputExcerpt, ExcerptLine, OutputColumns } from "./model.ts";
import type { Story } from "./story.ts";
import { withoutPaths } from "./without-paths.ts";

/** One excerpt from the node output has at most this many lines. */
const mostLines = 36;

/** More lines about clients come from a series of faults. They would hide what the nodes do. */
const mostClientLines = 100;
const ofClients: ReadonlySet<TraceEvent["kind"]> = new Set([
  "requested",
  "readRequested",
  "answered",
  "unanswered",
]);

interface LineAtMoment {
  readonly seq: number;
  readonly line: ReportOutputLine;
}

/** The output of all nodes of a run. The report shows excerpts from it. */
export class QuotedOutput {
  readonly #lines: readonly LineAtMoment[];
  readonly #words: Words;
  /** The events whose lines the columns leave out. */
  readonly #crowd: ReadonlySet<number>;
  readonly #shown = new Set<string>();

  /** `members` are the members of the cluster before the first event. */
  constructor({ history, from, to }: Story, members: readonly Member[], words: Words) {
    const reader = new NodeOutputLines(history, members, { keep: Infinity });
    reader.read(() => false);
    const lines = reader.between(reader.start, reader.end);
    this.#words = words;
    this.#crowd = crowdIn(history);
    this.#lines = lines.flatMap((told) => {
      const { seq, time, node, term, role, sign } = told;
      if (seq < from || seq >= to) return [];
      const standing = words.say("term {0}, {1}", term, roleText(role, words.say));
      const text = sign === "down" ? withoutPaths(told.text) : told.text;
      const line = { time: bareTimeText(time, 1), node: words.nameOf(node), standing, text };
      return [{ seq, line: { ...line, isImportant: isImportant(told) } }];
    });
  }

  /** How many lines there are, and how many of them the report shows. */
  get counts(): { readonly all: number; readonly shown: number } {
    return { all: this.#lines.length, shown: this.#shown.size };
  }

  /** The output between two moments, with a column for each of these nodes. */
  columns(
    nodes: readonly string[],
    from: number,
    to: number,
    caption: string,
  ): readonly OutputColumns[] {
    const lines = this.#lines
      .filter(({ seq }) => seq >= from && seq < to && !this.#crowd.has(seq))
      .map(({ line }) => line);
    const blocks = inColumns(nodes, lines, caption, this.#words);
    for (const { columns } of blocks) for (const column of columns) this.#count(column.lines);
    return blocks;
  }

  /** The output about these events, in order of time. */
  of(events: readonly number[], caption: string): readonly OutputExcerpt[] {
    const wanted = new Set(events);
    const lines = this.#lines.filter(({ seq }) => wanted.has(seq)).map(({ line }) => line);
    if (lines.length === 0) return [];
    const excerpt = outputExcerptOf(lines, mostLines, this.#words);
    this.#count(excerpt);
    return [{ kind: "nodeOutput", caption, lines: excerpt }];
  }

  /** A line that is shown twice counts once. */
  #count(lines: readonly ExcerptLine[]): void {
    for (const line of lines) {
      if (line.kind === "line") this.#shown.add([line.time, line.node, line.text].join(" "));
    }
  }
}

/** The events about the clients of a student's nodes, if they are too many to show. */
function crowdIn(history: Story["history"]): ReadonlySet<number> {
  const crowd = new Set<number>();
  if (!history.isObserved) return crowd;
  const piece = 1024;
  for (let from = history.start.seq; from < history.count; from += piece) {
    for (const { kind, seq } of history.events(from, from + piece)) {
      if (ofClients.has(kind)) crowd.add(seq);
    }
  }
  return crowd.size > mostClientLines ? crowd : new Set();
}
