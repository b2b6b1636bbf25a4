/**
 * Entry of the thread that runs a scenario. A scenario may have two million events: in the extension host,
 * they would block the editor.
 */
import { parentPort, workerData } from "node:worker_threads";
import { Exploration, excerptOf, type Excerpt } from "../../../../run/history/index.ts";
import {
  parseScenario,
  runScenario,
  type Outcome,
  type Problem,
  type Scenario,
} from "../../../../sources/scenario/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import { firstMembers } from "../first-members.ts";

/** The data with which the thread starts. */
export interface ScenarioTask {
  readonly text: string;
  /** How many events the extension host can keep. */
  readonly keep: number;
  /** One number: how many events the extension host has taken in. */
  readonly taken: SharedArrayBuffer;
}

/** A message from the thread: the mistakes in the text, or the events of the run and then its outcome. */
export type ScenarioWord =
  | { readonly kind: "problems"; readonly problems: readonly Problem[] }
  | { readonly kind: "events"; readonly events: readonly TraceEvent[] }
  /** The events so far are not worth showing. The events that follow begin at this moment. */
  | ({ readonly kind: "later" } & Omit<Excerpt, "events">)
  | { readonly kind: "judged"; readonly scenario: Scenario; readonly outcome: Outcome };

/**
 * Events are sent in pieces of this size. The thread waits while the extension host has more than
 * `mostWaiting` events to take in.
 */
const pieceSize = 64;
const mostWaiting = 4 * pieceSize;

/**
 * Runs the scenario and sends its events. The panel can only show a part of a long run. If something went
 * wrong, it shows the part in which that first happened and a while after it; otherwise it shows the
 * beginning. Nobody knows which part until the run has ended. So the beginning is sent at once, and the
 * newest events are kept here until the end.
 */
function run({ text, keep, taken }: ScenarioTask): void {
  const parsed = parseScenario(text);
  if (parsed.kind === "problems") return say(parsed);
  const { scenario } = parsed;
  const hands = new Hands(new Int32Array(taken));
  const early: TraceEvent[] = [];
  let later: Exploration | undefined;
  let firstWrong = Infinity;
  const outcome = runScenario(
    scenario,
    (event) => {
      const hasGoneWrong = firstWrong < Infinity;
      const end = hasGoneWrong ? Math.max(keep, firstWrong + keep / 2) : keep;
      if (event.seq < end && later === undefined) {
        hands.over(event);
        early.push(event);
      } else if (event.seq < end || !hasGoneWrong) {
        later ??= explorationOf(early, keep);
        later.take(event);
      }
    },
    (events) => void (firstWrong = Math.min(firstWrong, events)),
  );
  hands.empty();
  if (later !== undefined && firstWrong < Infinity) {
    const { events, ...beginning } = excerptOf(later, later.start.seq, firstMembers(scenario));
    say({ kind: "later", ...beginning });
    for (const event of events) hands.over(event);
    hands.empty();
  }
  say({ kind: "judged", scenario, outcome });
}

function explorationOf(events: readonly TraceEvent[], keep: number): Exploration {
  const exploration = new Exploration({ keep });
  for (const event of events) exploration.take(event);
  return exploration;
}

/** Sends events to the extension host, a few at a time, and waits if the host cannot keep up. */
class Hands {
  readonly #taken: Int32Array;
  #piece: TraceEvent[] = [];
  #given = 0;

  constructor(taken: Int32Array) {
    this.#taken = taken;
  }

  over(event: TraceEvent): void {
    if (this.#piece.push(event) === pieceSize) this.empty();
  }

  empty(): void {
    if (this.#piece.length === 0) return;
    say({ kind: "events", events: this.#piece });
    this.#given += this.#piece.length;
    this.#piece = [];
    for (let seen = this.#seen; this.#given - seen > mostWaiting; seen = this.#seen) {
      Atomics.wait(this.#taken, 0, seen);
    }
  }

  get #seen(): number {
    return Atomics.load(this.#taken, 0);
  }
}

function say(word: ScenarioWord): void {
  parentPort?.postMessage(word);
}

if (parentPort !== null) run(workerData);
