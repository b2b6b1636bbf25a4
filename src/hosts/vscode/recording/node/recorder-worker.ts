/**
 * Entry of the thread that records the tests of a student's own Raft. A test may send a million
 * messages: in the extension host, they would block the editor.
 */
import { parentPort, workerData } from "node:worker_threads";
import { exportedFinding, type ExportedFinding, type Finding } from "../../../../rules/index.ts";
import { Exploration, excerptOf, type Excerpt } from "../../../../run/history/index.ts";
import {
  Builds,
  isWrong,
  recordTests,
  type RecordedTests,
  type RecordOptions,
} from "../../../../sources/go-tests/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import { Packer, type Pack } from "../../../../run/index.ts";

/** The data with which the thread starts. */
export interface RecorderTask {
  readonly folder: string;
  /** The names of the tests, as a pattern for `go test -run`. */
  readonly run: string;
  readonly isRace: boolean;
  readonly go: string;
  /** Null to run the tests once. */
  readonly repeat: Repeat | null;
  /** How many events of one run are kept at most. */
  readonly keep: number;
  /** One number: how many packs the extension host has taken in. */
  readonly taken: SharedArrayBuffer;
}

/** The tests run again until they fail, until they ran `times` times, or until `millis` have passed. */
export interface Repeat {
  readonly times: number;
  readonly millis: number;
  /** How many runs go on at the same time. */
  readonly atOnce: number;
}

/** A message from the thread. The thread itself gets only one message: `stop` ends the recording. */
export type RecorderWord =
  | { readonly kind: "output"; readonly text: string }
  | ({ readonly kind: "events" } & Pack)
  /** The run was too long to keep all its events. The events that follow begin at this moment. */
  | ({ readonly kind: "later" } & Omit<Excerpt, "events">)
  | { readonly kind: "finding"; readonly finding: Finding }
  /** The number of runs that have passed. Their events are not kept. */
  | { readonly kind: "passed"; readonly runs: number }
  /** `run` is the number of the failed run, counted from 1; if no run failed, the number of runs. */
  | { readonly kind: "ended"; readonly result: ToldTests; readonly run: number };

/** The result, without the events that prove its findings: they may be long, and were sent before. */
export interface ToldTests extends Omit<RecordedTests, "findings"> {
  readonly findings: readonly ExportedFinding[];
}

/**
 * A pack is sent when it reaches this weight, or after this time. The thread waits while the extension
 * host has more than `mostWaiting` packs to take in.
 */
const packWeight = 64;
const restMillis = 50;
const mostWaiting = 4;

async function record(task: RecorderTask, signal: AbortSignal): Promise<void> {
  const hands = new Hands(new Int32Array(task.taken));
  if (task.repeat !== null) return untilFailure(task, task.repeat, signal, hands);
  const result = await recorded(task, signal, {
    onOutput: (text) => say({ kind: "output", text }),
    onEvent: (event) => hands.over(event),
    onFinding: (finding) => hands.tell(finding),
  });
  hands.empty();
  if (result !== undefined) say({ kind: "ended", result: told(result), run: 1 });
}

type Listeners = Pick<RecordOptions, "onOutput" | "onEvent" | "onFinding">;

/** Records the tests once. Answers undefined if the recording was stopped. */
async function recorded(
  { folder, run, isRace, go }: RecorderTask,
  signal: AbortSignal,
  listeners: Listeners,
  builds?: Builds,
): Promise<RecordedTests | undefined> {
  try {
    const result = await recordTests({ folder, run, isRace, go, signal, ...listeners }, builds);
    return signal.aborted ? undefined : result;
  } catch (error) {
    if (signal.aborted) return undefined;
    throw error;
  }
}

function told({ findings, ...result }: RecordedTests): ToldTests {
  return { ...result, findings: findings.map(exportedFinding) };
}

/** Repeats the tests. Only a failed run is sent, so the events of each run are kept until it ends. */
async function untilFailure(
  task: RecorderTask,
  { times, millis, atOnce }: Repeat,
  signal: AbortSignal,
  hands: Hands,
): Promise<void> {
  const stopping = new AbortController();
  const stopped = AbortSignal.any([signal, stopping.signal]);
  const end = performance.now() + millis;
  let [begun, passed] = [0, 0];
  const ended: { last: EndedRound | undefined } = { last: undefined };
  const builds = new Builds();
  const runOnAndOn = async (): Promise<void> => {
    while (!stopped.aborted && begun < times && performance.now() < end) {
      const run = ++begun;
      const round = new Round(task.keep);
      const listeners: Listeners = {
        onOutput: (text) => void (round.output += text),
        onEvent: (event) => round.take(event),
        onFinding: (finding) => void round.findings.push(finding),
      };
      const result = await recorded(task, stopped, listeners, builds);
      // Another run has failed, or the user has stopped the recording.
      if (result === undefined) return;
      ended.last = { round, result, run };
      if (isWrong(result)) return stopping.abort();
      say({ kind: "passed", runs: ++passed });
    }
  };
  try {
    await Promise.all(Array.from({ length: atOnce }, runOnAndOn));
  } finally {
    await builds.close();
  }
  if (ended.last === undefined || signal.aborted) return;
  const { round, result, run } = ended.last;
  const hasFailed = isWrong(result);
  if (hasFailed) round.tell(hands);
  say({ kind: "ended", result: told(result), run: hasFailed ? run : passed });
}

interface EndedRound {
  readonly round: Round;
  readonly result: RecordedTests;
  readonly run: number;
}

/** The output, events and findings of one run while the tests are repeated. */
class Round {
  output = "";
  readonly findings: Finding[] = [];
  readonly #keep: number;
  #events: TraceEvent[] = [];
  /** Keeps the newest events of a run that is too long to keep whole. */
  #later: Exploration | undefined;

  constructor(keep: number) {
    this.#keep = keep;
  }

  take(event: TraceEvent): void {
    if (this.#later === undefined && this.#events.length < this.#keep) {
      this.#events.push(event);
      return;
    }
    if (this.#later === undefined) {
      this.#later = new Exploration({ keep: this.#keep });
      for (const each of this.#events) this.#later.take(each);
      this.#events = [];
    }
    this.#later.take(event);
  }

  tell(hands: Hands): void {
    say({ kind: "output", text: this.output });
    let events: readonly TraceEvent[] = this.#events;
    if (this.#later !== undefined) {
      const { events: kept, ...beginning } = excerptOf(this.#later, this.#later.start.seq, []);
      say({ kind: "later", ...beginning });
      events = kept;
    }
    const first = events[0]?.seq ?? 0;
    for (const event of events) hands.over(event);
    for (const finding of this.findings) if (finding.at.seq >= first) hands.tell(finding);
    hands.empty();
  }
}

/** Sends events to the extension host, a few at a time, and waits if the host cannot keep up. */
class Hands {
  readonly #taken: Int32Array;
  readonly #packer = new Packer();
  #timer: NodeJS.Timeout | undefined;
  #given = 0;

  constructor(taken: Int32Array) {
    this.#taken = taken;
  }

  over(event: TraceEvent): void {
    this.#packer.add(event);
    if (this.#packer.weight >= packWeight) this.empty();
    else this.#timer ??= setTimeout(() => this.empty(), restMillis);
  }

  /** Sends a finding. The events that it is about are sent first. */
  tell(finding: Finding): void {
    this.empty();
    say({ kind: "finding", finding });
  }

  empty(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#packer.weight === 0) return;
    say({ kind: "events", ...this.#packer.take() });
    this.#given++;
    for (let seen = this.#seen; this.#given - seen > mostWaiting; seen = this.#seen) {
      Atomics.wait(this.#taken, 0, seen);
    }
  }

  get #seen(): number {
    return Atomics.load(this.#taken, 0);
  }
}

function say(word: RecorderWord): void {
  parentPort?.postMessage(word);
}

if (parentPort !== null) {
  const port = parentPort;
  const stopping = new AbortController();
  port.on("message", () => stopping.abort());
  void record(workerData, stopping.signal).finally(() => port.close());
}
