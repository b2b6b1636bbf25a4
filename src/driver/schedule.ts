import type { Millis } from "../raft/index.ts";

/** Work that must be done at a certain time. It can be cancelled before. */
export interface Appointment {
  readonly time: Millis;
  readonly order: number;
  readonly act: () => void;
  cancelled: boolean;
}

/**
 * All appointments, as a binary heap by time. Appointments with the same time are done in the order in which
 * they were made.
 */
export class Schedule {
  readonly #heap: Appointment[] = [];
  #nextOrder = 0;

  add(time: Millis, act: () => void): Appointment {
    const appointment = { time, order: this.#nextOrder++, act, cancelled: false };
    this.#heap.push(appointment);
    this.#siftUp(this.#heap.length - 1);
    return appointment;
  }

  /** The time of the next appointment; undefined if there is none. */
  get nextTime(): Millis | undefined {
    this.#dropCancelled();
    return this.#heap[0]?.time;
  }

  /** Removes and returns the next appointment, if its time is `time` or earlier. */
  take(time: Millis): Appointment | undefined {
    this.#dropCancelled();
    const [first] = this.#heap;
    if (first === undefined || first.time > time) return undefined;
    this.#removeFirst();
    return first;
  }

  #dropCancelled(): void {
    while (this.#heap[0]?.cancelled === true) this.#removeFirst();
  }

  #removeFirst(): void {
    const last = this.#heap.pop();
    if (last === undefined || this.#heap.length === 0) return;
    this.#heap[0] = last;
    this.#siftDown(0);
  }

  #siftUp(from: number): void {
    let at = from;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (!this.#isBefore(at, parent)) return;
      this.#swap(at, parent);
      at = parent;
    }
  }

  #siftDown(from: number): void {
    let at = from;
    for (;;) {
      const left = 2 * at + 1;
      const right = left + 1;
      let first = at;
      if (this.#isBefore(left, first)) first = left;
      if (this.#isBefore(right, first)) first = right;
      if (first === at) return;
      this.#swap(at, first);
      at = first;
    }
  }

  #isBefore(one: number, other: number): boolean {
    const a = this.#heap[one];
    const b = this.#heap[other];
    if (a === undefined || b === undefined) return false;
    return a.time === b.time ? a.order < b.order : a.time < b.time;
  }

  #swap(one: number, other: number): void {
    const a = this.#heap[one];
    const b = this.#heap[other];
    if (a === undefined || b === undefined) return;
    this.#heap[one] = b;
    this.#heap[other] = a;
  }
}
