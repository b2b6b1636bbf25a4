import assert from "node:assert/strict";
import { Driver } from "../../../../src/driver/index.ts";
import {
  append,
  draw,
  nothingSaved,
  paperTiming,
  truncateFrom,
  type Change,
  type Message,
  type Millis,
  type NodeId,
  type Persistent,
} from "../../../../src/raft/index.ts";
import { Recorder, type MessageId, type TraceEvent } from "../../../../src/trace/index.ts";

/**
 * Runs real nodes in rough weather, all of it drawn from one seed. Messages are late, lost and
 * doubled, disks are slow, and after a crash any part of the unsaved data may be on the disk.
 *
 * This world is as simple as possible, so that a false positive must come from the checks. It has no
 * delays, only an order of events, and time goes on only when a node wakes.
 */
export function runSmallWorld(
  seed: number,
  steps: number,
  onEvent: (event: TraceEvent) => void,
): void {
  const world = new SmallWorld(seed, onEvent);
  for (let step = 0; step < steps; step++) world.step();
}

interface NodeSlot {
  readonly id: NodeId;
  driver: Driver | null;
  disk: Persistent;
  saving: { readonly changes: readonly Change[]; readonly saved: () => void } | null;
  wakeTime: Millis;
}

class SmallWorld {
  readonly #recorder = new Recorder(() => this.#now);
  readonly #slots: NodeSlot[];
  readonly #crashing: number;
  readonly #losing: number;
  /** How often time goes on while messages or writes are still waiting. This causes elections. */
  readonly #hurry: number;
  #flights: { readonly id: MessageId; readonly message: Message }[] = [];
  /** The nodes that are cut off: no message reaches or leaves them for now. */
  readonly #cutOff = new Set<NodeId>();
  #now: Millis = 0;
  #random: number;
  #messages = 0;
  #requests = 0;

  constructor(seed: number, onEvent: (event: TraceEvent) => void) {
    this.#random = seed;
    this.#recorder.subscribe(onEvent);
    const size = 1 + this.#pick(5);
    this.#crashing = this.#pick(3) === 0 ? 0 : 0.004;
    this.#losing = this.#pick(3) * 0.15;
    this.#hurry = [0.005, 0.01, 0.02, 0.04][this.#pick(4)] ?? 0;
    this.#slots = Array.from({ length: size }, (_, i) => ({
      id: `n${i + 1}`,
      driver: null,
      disk: nothingSaved,
      saving: null,
      wakeTime: Infinity,
    }));
    for (const slot of this.#slots) this.#start(slot);
  }

  step(): void {
    const roll = this.#nextRandom();
    const slot = this.#slots[this.#pick(this.#slots.length)];
    if (slot === undefined) return;
    if (roll < this.#crashing) this.#crash(slot);
    else if (roll < 0.02) this.#restart(slot);
    else if (roll < 0.023) this.#cutOff.add(slot.id);
    else if (roll < 0.026) this.#cutOff.clear();
    else if (roll < 0.06) this.#request(slot);
    else if (roll < 0.4) this.#finishSaving(slot);
    else if (roll < 1 - this.#hurry && this.#flights.length > 0) this.#deliver();
    else this.#wakeNext();
  }

  #start(slot: NodeSlot): void {
    slot.driver = new Driver({
      id: slot.id,
      members: this.#slots.map(({ id }) => id),
      timing: paperTiming,
      seed: this.#pick(2 ** 31),
      saved: slot.disk,
      action: null,
      world: {
        now: () => this.#now,
        wakeAt: (time) => void (slot.wakeTime = time),
        send: (message) => this.#send(slot.id, message),
        save: (changes, saved) => void (slot.saving = { changes, saved }),
        work: () => assert.fail("nobody takes a snapshot here"),
        apply: () => {},
        restore: () => {},
        record: (happening) => this.#recorder.node(slot.id, happening),
        stopped: () => void (slot.driver = null),
      },
    });
  }

  #send(from: NodeId, message: Message): void {
    const id = this.#messages++;
    const isCut = this.#cutOff.has(from) || this.#cutOff.has(message.to);
    const lost = isCut || this.#nextRandom() < this.#losing;
    this.#recorder.node(from, { kind: "sent", id, message, arrival: lost ? null : this.#now });
    if (!lost) this.#flights.push({ id, message });
    if (this.#flights.length > 200) this.#flights.shift();
  }

  /**
   * Delivers any message that is on its way, in any order. Some messages stay on their way, to
   * arrive again much later.
   */
  #deliver(): void {
    const at = this.#pick(Math.min(this.#flights.length, this.#nextRandom() < 0.1 ? 200 : 8));
    const flight = this.#flights[at];
    if (flight === undefined) return;
    if (this.#nextRandom() > 0.1) this.#flights.splice(at, 1);
    const { id, message } = flight;
    this.#slots.find((slot) => slot.id === message.to)?.driver?.receive(id, message);
  }

  #finishSaving(slot: NodeSlot): void {
    const { saving } = slot;
    if (saving === null) return;
    slot.saving = null;
    slot.disk = after(slot.disk, saving.changes);
    saving.saved();
  }

  #wakeNext(): void {
    const [first] = this.#slots
      .filter(({ driver }) => driver !== null)
      .toSorted((one, other) => one.wakeTime - other.wakeTime);
    if (first === undefined) return;
    this.#now = Math.max(this.#now, first.wakeTime);
    first.driver?.wake();
  }

  #request(slot: NodeSlot): void {
    const count = this.#requests++;
    const requests = [{ id: `a${count}`, command: `c${count % 50}` }];
    slot.driver?.request(requests);
  }

  #crash(slot: NodeSlot): void {
    const { driver, saving } = slot;
    if (driver === null) return;
    driver.crash(null);
    slot.driver = null;
    slot.saving = null;
    const changes = saving?.changes ?? [];
    slot.disk = after(slot.disk, changes.slice(0, this.#pick(changes.length + 1)));
  }

  #restart(slot: NodeSlot): void {
    if (slot.driver === null) this.#start(slot);
  }

  #nextRandom(): number {
    const { value, next } = draw(this.#random);
    this.#random = next;
    return value;
  }

  #pick(count: number): number {
    return Math.floor(this.#nextRandom() * count);
  }
}

function after(disk: Persistent, changes: readonly Change[]): Persistent {
  return changes.reduce(
    (saved, { vote, log }) => ({
      ...saved,
      ...vote,
      log: log === null ? saved.log : append(truncateFrom(saved.log, log.from), log.entries),
    }),
    disk,
  );
}
