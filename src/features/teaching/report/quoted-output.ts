import { visible } from "../../../cluster/index.ts";
import { harmlessRaftosError } from "../../../rules/index.ts";
import { addedLinePrefix, type TraceEvent } from "../../../trace/index.ts";
import { NodeOutputLines } from "../../../views/presenter/index.ts";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";
import { roleText } from "../../../views/wording/index.ts";
import {
  isImportantLine,
  linesFromLaterCrashes,
  outputExcerptOf,
  toLeaderColumns,
  toOutputColumns,
  type ReportOutputLine,
} from "./node-output.ts";
import type { OutputExcerpt, ExcerptLine, OutputColumns } from "./model.ts";
import { momentSortKey, type PartMoment, type ReportedPart } from "./run-parts.ts";
import type { ReportDetails } from "./report-details.ts";
import { withoutPaths } from "./without-paths.ts";
import { stopwatchText } from "./time-texts.ts";

/** One excerpt from the node output has at most this many lines. */
const maxLines = 36;

/** A text file counts as part of the output if the output has this share of its lines. */
const minShareOfFile = 0.8;

/** More lines about clients come from a series of faults. They would hide what the nodes do. */
const maxClientLines = 100;
const ofClients: ReadonlySet<TraceEvent["kind"]> = new Set([
  "requested",
  "readRequested",
  "answered",
  "unanswered",
]);

interface LineAtMoment {
  /** The moment before the line's event, as `momentSortKey` counts it. */
  readonly order: number;
  readonly run: number;
  /** True if the columns leave the line out. */
  readonly isLeftOut: boolean;
  readonly staysDown: boolean;
  readonly line: ReportOutputLine;
}

/** Without `from` it begins with the run, and without `to` it ends with the run. */
interface OutputInterval {
  readonly from?: PartMoment | undefined;
  readonly to?: PartMoment | undefined;
}

/** The output of all nodes in the reported runs. The report shows excerpts from it. */
export class QuotedOutput {
  /** True if raftos has printed its harmless error. Those lines are never quoted. */
  readonly hasHarmlessErrors: boolean;
  readonly #lines: readonly LineAtMoment[];
  readonly #shown = new Set<string>();

  /** With `hasOwnLines`, only what the nodes have printed is quoted. Our lines look like those of the lab's scripts. */
  constructor({ parts }: ReportDetails, format: FormatContext, hasOwnLines = false) {
    const all = parts.flatMap((part) => linesOf(part, format, hasOwnLines));
    this.#lines = hasOwnLines
      ? all.filter(({ line }) => !line.text.includes(harmlessRaftosError))
      : all;
    this.hasHarmlessErrors = this.#lines.length < all.length;
  }

  /** How many lines there are, and how many of them the report shows. */
  get counts(): { readonly all: number; readonly shown: number } {
    return { all: this.#lines.length, shown: this.#shown.size };
  }

  /** Whether the output has the lines of a file, in their order. The file may have grown since the run was saved. */
  hasLinesOf(text: string): boolean {
    const wanted = text
      .split(/\r?\n/)
      .filter((line) => line.trim() !== "" && !line.includes(harmlessRaftosError))
      .map((line) => withoutPaths(visible(line)));
    const foundByNode = new Map<string, number>();
    for (const { line } of this.#lines) {
      const found = foundByNode.get(line.node) ?? 0;
      if (line.text === wanted[found]) foundByNode.set(line.node, found + 1);
    }
    const found = Math.max(0, ...foundByNode.values());
    return (
      wanted.length === 0 || (found > 0 && found >= Math.floor(wanted.length * minShareOfFile))
    );
  }

  /** The output of one run, with a column for each of these nodes. It may be only that before or after a moment. */
  columns(
    nodes: readonly string[],
    run: number,
    caption: string,
    interval: OutputInterval = {},
  ): readonly OutputColumns[] {
    // An empty column would look like lost lines.
    const ofRun = this.#lines.filter((each) => each.run === run);
    const silent = new Set(ofRun.filter((each) => each.staysDown).map(({ line }) => line.node));
    for (const { staysDown, line } of ofRun) if (!staysDown) silent.delete(line.node);
    const shown = nodes.filter((node) => !silent.has(node));
    return this.#counted(toOutputColumns(shown, this.#linesIn(run, interval), caption));
  }

  /**
   * The same with only the `LEADER` lines. Once a node has named the `winner` of an election, its next crash and
   * restart are no part of that election.
   */
  leaderColumns(
    nodes: readonly string[],
    run: number,
    interval: OutputInterval,
    winner: (PartMoment & { readonly address: string }) | null,
  ): readonly OutputColumns[] {
    const later = new Set(
      winner &&
        linesFromLaterCrashes(this.#linesIn(run, { ...interval, from: winner }), winner.address),
    );
    const lines = this.#linesIn(run, interval).filter((line) => !later.has(line));
    return this.#counted(toLeaderColumns(nodes, lines));
  }

  #linesIn(run: number, { from, to }: OutputInterval): readonly ReportOutputLine[] {
    const [first, end] = [from ? momentSortKey(from) : 0, to ? momentSortKey(to) : Infinity];
    return this.#lines
      .filter(
        (each) => each.run === run && each.order >= first && each.order < end && !each.isLeftOut,
      )
      .map(({ line }) => line);
  }

  #counted(blocks: readonly OutputColumns[]): readonly OutputColumns[] {
    for (const { columns } of blocks) for (const column of columns) this.#count(column.lines);
    return blocks;
  }

  /** The output about these events of a part, in order of time. */
  of(part: ReportedPart, events: readonly number[], caption: string): readonly OutputExcerpt[] {
    const wanted = new Set(events.map((seq) => momentSortKey({ part, seq })));
    const lines = this.#lines.filter(({ order }) => wanted.has(order)).map(({ line }) => line);
    if (lines.length === 0) return [];
    const excerpt = outputExcerptOf(lines, maxLines);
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

function linesOf(
  part: ReportedPart,
  format: FormatContext,
  hasOwnLines: boolean,
): readonly LineAtMoment[] {
  const { history, members, from, to, run } = part;
  const reader = new NodeOutputLines(history, members, { keep: Infinity, hasOwnLines });
  reader.read(() => false);
  const leftOut = crowdIn(history);
  return reader.between(reader.start, reader.end).flatMap((outputLine) => {
    const { seq, time, node, term, role, sign, staysDown = false } = outputLine;
    if (seq < from || seq >= to) return [];
    if (hasOwnLines && outputLine.text.startsWith(addedLinePrefix)) return [];
    const status = `term ${term}, ${roleText(role)}`;
    const text = sign === "down" || hasOwnLines ? withoutPaths(outputLine.text) : outputLine.text;
    const said = { time: stopwatchText(time), node: format.nameOf(node), status, text };
    const line = { ...said, isImportant: isImportantLine(outputLine) };
    const isLeftOut = staysDown || leftOut.has(seq);
    return [{ order: momentSortKey({ part, seq }), run, isLeftOut, staysDown, line }];
  });
}

/** The events about the clients of a student's nodes, if they are too many to show. */
function crowdIn(history: ReportDetails["history"]): ReadonlySet<number> {
  const crowd = new Set<number>();
  if (!history.isObserved) return crowd;
  const piece = 1024;
  for (let from = history.start.seq; from < history.count; from += piece) {
    for (const { kind, seq } of history.events(from, from + piece)) {
      if (ofClients.has(kind)) crowd.add(seq);
    }
  }
  return crowd.size > maxClientLines ? crowd : new Set();
}
