import { StateMachine, type Member } from "../../src/cluster/index.ts";
import {
  append,
  emptyLog,
  entryAt,
  lastIndex,
  slice,
  truncateFrom,
  type Change,
  type Entry,
  type Log,
  type LogIndex,
  type NodeId,
  type Persistent,
} from "../../src/raft/index.ts";
import { NodeOutput } from "../../src/run/node-output/index.ts";
import { clusterFileName, fileStem } from "../../src/sources/live/cluster-file.ts";
import { logLine, storageText } from "../../src/sources/live/raftos/raftos-format.ts";
import type { NodeEvent, TraceEvent } from "../../src/trace/index.ts";

/** The files of a folder: name → text. */
export type Files = ReadonlyMap<string, string>;

/**
 * Writes the files that a live cluster would have, for a simulated cluster. The trace says when each change
 * is durable, and the files contain only durable changes.
 */
export class WrittenCluster {
  readonly #nodes = new Map<NodeId, WrittenNode>();
  /** The time at which the cluster started, in milliseconds since 1970. */
  readonly #begin: number;
  #members: readonly Member[] = [];

  constructor(begin = Date.UTC(2026, 10, 25, 9)) {
    this.#begin = begin;
  }

  take(event: TraceEvent): void {
    if (event.node === null) return;
    if (event.kind === "started" && this.#members.length === 0) this.#settle(event.members);
    this.#nodes.get(event.node)?.take(event);
  }

  /** The folder as it is now. */
  files(): Files {
    const own = { version: 1, cluster: "simulated", members: this.#members };
    return new Map([
      [clusterFileName, `${JSON.stringify(own, undefined, 2)}\n`],
      ...[...this.#nodes.values()].flatMap((node) => node.files()),
    ]);
  }

  #settle(ids: readonly NodeId[]): void {
    this.#members = ids.map((id, at) => {
      return { id, name: `node${at + 1}`, address: `127.0.0.1:${8000 + at}` };
    });
    for (const member of this.#members) {
      this.#nodes.set(member.id, new WrittenNode(member, this.#members, this.#begin));
    }
  }
}

class WrittenNode {
  readonly #member: Member;
  readonly #addresses: ReadonlyMap<NodeId, string>;
  readonly #nodeOutput: NodeOutput;
  readonly #begin: number;
  readonly #outputLines: string[] = [];
  readonly #state = new StateFile();
  #disk: Persistent = { currentTerm: 0, votedFor: null, log: emptyLog };
  /** Changes that the disk has received but not yet saved. */
  #saving: (readonly Change[])[] = [];

  constructor(member: Member, members: readonly Member[], begin: number) {
    this.#member = member;
    this.#begin = begin;
    this.#addresses = new Map(members.map(({ id, address }) => [id, address]));
    this.#nodeOutput = new NodeOutput(member.id, members);
  }

  take(event: NodeEvent): void {
    this.#outputLines.push(this.#nodeOutput.lines(event, this.#begin + event.time));
    switch (event.kind) {
      case "started":
        this.#saving = [];
        this.#disk = event.saved;
        this.#state.start(event.saved.log);
        return;
      case "saving":
        this.#saving.push(event.changes);
        return;
      case "saved":
        for (const change of this.#saving.shift() ?? []) this.#save(change);
        return;
      case "applied":
        this.#state.apply(event.entries);
        return;
      default:
        return;
    }
  }

  files(): readonly (readonly [name: string, text: string])[] {
    const stem = fileStem(this.#member);
    const { currentTerm: term, votedFor, log } = this.#disk;
    const vote = votedFor === null ? null : (this.#addresses.get(votedFor) ?? votedFor);
    const state = this.#state.text;
    return [
      [`${stem}.log`, slice(log, 1).map(logLine).join("")],
      [`${stem}.storage`, storageText({ term, votedFor: vote })],
      ...(state === null ? [] : [[`${stem}.state_machine`, state] as const]),
      [`${this.#member.name}.log`, this.#outputLines.join("")],
    ];
  }

  #save({ vote, log }: Change): void {
    if (vote !== null) this.#disk = { ...this.#disk, ...vote };
    if (log === null) return;
    const kept = truncateFrom(this.#disk.log, log.from);
    this.#disk = { ...this.#disk, log: append(kept, log.entries) };
    this.#state.truncate(log.from);
  }
}

/**
 * The `.state_machine` file, as `RaftosStateFile` keeps it. After a restart, the file stays unchanged until
 * the node has applied again all entries that the file contains. The file is removed if no part of the log
 * leads to its state.
 */
class StateFile {
  /** Null if there is no file. */
  text: string | null = null;
  #machine = new StateMachine();
  #lastApplied: LogIndex = 0;
  #heldIndex: LogIndex = 0;
  #isDue = false;

  start(log: Log): void {
    this.#machine = new StateMachine();
    this.#lastApplied = 0;
    this.#isDue = false;
    const held = this.text === null ? 0 : lastHeld(this.text, log);
    if (held === undefined) this.text = null;
    this.#heldIndex = held ?? 0;
  }

  truncate(from: LogIndex): void {
    if (from > this.#heldIndex) return;
    this.#heldIndex = 0;
    this.#isDue = this.#machine.values.size > 0;
  }

  apply(entries: readonly Entry[]): void {
    for (const entry of entries) {
      this.#lastApplied++;
      if (entry.kind !== "command") continue;
      this.#machine.apply(entry.command);
      this.#isDue ||= this.#lastApplied > this.#heldIndex;
    }
    if (!this.#isDue) return;
    this.#isDue = false;
    this.text = this.#machine.text();
  }
}

/**
 * The index of the last command after which the state machine equals `text`; undefined if there is none.
 */
function lastHeld(text: string, log: Log): LogIndex | undefined {
  const machine = new StateMachine();
  let held: LogIndex | undefined;
  for (let index = 1; index <= lastIndex(log); index++) {
    const entry = entryAt(log, index);
    if (entry?.kind !== "command") continue;
    machine.apply(entry.command);
    if (machine.text() === text) held = index;
  }
  return held;
}
