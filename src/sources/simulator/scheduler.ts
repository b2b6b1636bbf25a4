import { Schedule, type Appointment } from "../../driver/index.ts";
import type { Message, Millis, NodeId } from "../../raft/index.ts";
import type { MessageId } from "../../trace/index.ts";

/** Something that will happen in a simulated world. */
export type ScheduledEvent =
  /** A deadline of the node has passed. */
  | { readonly kind: "alarm"; readonly node: NodeId }
  /** The node's disk or its state machine has finished some work. */
  | { readonly kind: "work"; readonly node: NodeId }
  | { readonly kind: "message"; readonly id: MessageId; readonly message: Message }
  | { readonly kind: "other" };

/** The list of everything that will happen in a simulated world, and when. */
export interface Scheduler {
  add(time: Millis, due: ScheduledEvent, act: () => void): Appointment;
}

/** A scheduler in which everything happens at its own time. */
export class TimedScheduler implements Scheduler {
  readonly #schedule = new Schedule();

  add(time: Millis, _due: ScheduledEvent, act: () => void): Appointment {
    return this.#schedule.add(time, act);
  }

  /** The time of the next item; undefined if there is none. */
  get nextTime(): Millis | undefined {
    return this.#schedule.nextTime;
  }

  /** Removes the next item and returns it, if its time is not later than `time`. */
  take(time: Millis): Appointment | undefined {
    return this.#schedule.take(time);
  }
}
