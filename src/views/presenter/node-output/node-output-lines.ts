import { NodeOutput, type NodeOutputLine } from "../../../run/node-output/index.ts";
import type { Member } from "../../../cluster/index.ts";
import { isKeptDownOnResume, type History } from "../../../run/history/index.ts";
import type { NumberedLine } from "../../node-output/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import { addedLinePrefix, type Moment, type TraceEvent } from "../../../trace/index.ts";

/** How many events are read before the clock is checked again. */
const readBatchSize = 128;

/** How many lines are kept, or up to a tenth more. Older lines are only in the files. */
const defaultMaxLines = 20_000;

export interface NodeOutputLinesOptions {
  readonly keep?: number;
  /** True if the nodes run a student's program. Our lines between its prints would look like its own. */
  readonly hasOwnLines?: boolean;
  /** With `hasOwnLines`: adds a line when a process ends or restarts. Otherwise a dead leader seems to lead on. */
  readonly showsEnds?: boolean;
}

/** The output of all nodes of one run, read from its trace. All lines are in the order of time. */
export class NodeOutputLines {
  readonly #history: History;
  readonly #members: readonly Member[];
  readonly #maxLines: number;
  readonly #hasOwnLines: boolean;
  readonly #showsEnds: boolean;
  readonly #ended = new Set<NodeId>();
  #writers = new Map<NodeId, NodeOutput>();
  #lines: NumberedLine[] = [];
  /** How many events have been read. */
  #readCount = 0;
  /** The number of the next line. */
  #end = 0;

  /** `members` are the members of the cluster before its first event. */
  constructor(
    history: History,
    members: readonly Member[],
    { keep = defaultMaxLines, hasOwnLines = false, showsEnds = false }: NodeOutputLinesOptions = {},
  ) {
    this.#hasOwnLines = hasOwnLines;
    this.#showsEnds = showsEnds;
    this.#history = history;
    this.#members = members;
    this.#maxLines = keep;
    this.#resetWriters(members);
  }

  /** The number of the first line that is kept. */
  get start(): number {
    return this.#end - this.#lines.length;
  }

  /** The number that the next line will get. */
  get end(): number {
    return this.#end;
  }

  /** Reads the events before the moment `horizon`, until `isPastDeadline` returns true. Returns true if all are read. */
  read(isPastDeadline: () => boolean, horizon = Infinity): boolean {
    const history = this.#history;
    const end = Math.min(history.count, horizon);
    while (this.#readCount < end) {
      if (history.start.seq > this.#readCount) this.#skipTo(history.start.seq);
      const events = history.events(
        this.#readCount,
        Math.min(this.#readCount + readBatchSize, end),
      );
      for (const event of events) this.#take(event);
      this.#readCount += events.length;
      if (isPastDeadline()) break;
    }
    return this.#readCount >= end;
  }

  /** The lines with the numbers from `from` to `to - 1`. Lines that are no longer kept are left out. */
  between(from: number, to: number): readonly NumberedLine[] {
    const { start } = this;
    return this.#lines.slice(Math.max(0, from - start), Math.max(0, to - start));
  }

  /**
   * The last line of each node before the line `at`, if it is kept. These lines show what each node
   * was. A line about a lost request does not show that, because it may come after a crash. So it
   * is skipped.
   */
  lastBefore(at: number): readonly NumberedLine[] {
    const wanted = new Set(this.#writers.keys());
    const found: NumberedLine[] = [];
    for (let index = at - this.start - 1; index >= 0 && wanted.size > 0; index--) {
      const line = this.#lines[index];
      if (line !== undefined && line.sign !== "lost" && wanted.delete(line.node)) found.push(line);
    }
    return found;
  }

  /** The number of the first line about an event after the moment `seq`. */
  after(seq: number): number {
    let [low, high] = [0, this.#lines.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#lines[middle]?.seq ?? Infinity) >= seq) high = middle;
      else low = middle + 1;
    }
    return this.start + low;
  }

  #resetWriters(members: readonly Member[], moment?: Moment): void {
    const writers = members.map(({ id }): [NodeId, NodeOutput] => {
      const node = moment?.view.nodes.get(id);
      const known = moment && node && { term: node.currentTerm, role: node.role, moment };
      return [id, new NodeOutput(id, members, known)];
    });
    this.#writers = new Map(writers);
  }

  /**
   * Skips events that the history has dropped before they were read. The output continues from
   * the state at `seq`.
   */
  #skipTo(seq: number): void {
    this.#resetWriters(this.#history.membersAt(seq, this.#members), this.#history.moment(seq));
    this.#readCount = seq;
  }

  #take(event: TraceEvent): void {
    if (event.kind === "testBegan") this.#writers.clear();
    if (event.kind === "appeared" && !this.#writers.has(event.node)) {
      const members = this.#history.membersAt(event.seq + 1, this.#members);
      this.#writers.set(event.node, new NodeOutput(event.node, members));
    }
    if (event.node !== null) {
      const newLines = this.#writers.get(event.node)?.linesFor(event) ?? [];
      if (isKeptDownOnResume(this.#history, event)) return this.#appendStaysDown(newLines);
      const isShown = !this.#hasOwnLines || event.kind === "printed";
      return isShown ? this.#appendLines(newLines) : this.#appendLifecycleLines(newLines);
    }
    if (event.kind !== "nodeAdded") return;
    const { member: id, name, address } = event;
    const newcomer = { id, name, address };
    const members = this.#history.membersAt(event.seq + 1, this.#members);
    for (const writer of this.#writers.values()) writer.addMember(newcomer);
    this.#writers.set(id, new NodeOutput(id, members));
  }

  /** One line stands for the start and the crash. Without it, the node's column would not show that it is down. */
  #appendStaysDown(newLines: readonly NodeOutputLine[]): void {
    const crash = newLines.find(({ sign }) => sign === "down");
    if (crash !== undefined) this.#appendLines([{ ...crash, text: "stays down", staysDown: true }]);
  }

  #appendLifecycleLines(newLines: readonly NodeOutputLine[]): void {
    if (!this.#showsEnds) return;
    for (const line of newLines) {
      const { sign, node, text } = line;
      if (sign === "down") this.#ended.add(node);
      const isRestart = sign === "started" && this.#ended.has(node);
      if (sign === "down" || isRestart)
        this.#appendLines([{ ...line, text: addedLinePrefix + text }]);
    }
  }

  #appendLines(newLines: readonly NodeOutputLine[]): void {
    for (const line of newLines) this.#lines.push({ ...line, at: this.#end++ });
    if (this.#lines.length > this.#maxLines * 1.1) this.#lines = this.#lines.slice(-this.#maxLines);
  }
}
