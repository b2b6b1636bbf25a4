import type { History, Moment } from "../../../run/history/index.ts";
import {
  isRunInProgress,
  isWatchOnly,
  traitsOf,
  type ClockPicture,
  type SourceInfo,
} from "../../panel/index.ts";
import type { Millis } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";

type Position =
  /** At the end of the run, even while the end moves on. */
  | { readonly kind: "live" }
  | {
      readonly kind: "past";
      readonly seq: number;
      /** From the moment `seq` to just before the next event. */
      readonly time: Millis;
      readonly play: Playback | null;
    };

/** A past that is being played. */
interface Playback {
  /** How fast the past is played, compared to real time. */
  readonly speed: number;
  /** Where it stops; null if it plays to the end. */
  readonly until: PlaybackTarget | null;
}

/** A moment, and a time before the next event. Without that, it is the time of the moment's last event. */
export interface PlaybackTarget {
  readonly seq: number;
  readonly time?: Millis;
}

/** A student's messages arrive within milliseconds. At this speed, the user can follow them. */
const observedRunSpeed = 0.1;

/** At the speed 1, a played log takes this much real time from one event to the next. */
const stepMillis = 600;

export interface PlayheadOptions {
  readonly history: History;
  readonly source: () => SourceInfo;
  /** The current time of a running cluster. If it is left out, the time of the last event counts. */
  readonly now?: () => Millis;
  /** If it is left out, a past is played as fast as the cluster ran. */
  readonly speed?: number;
}

/** The position of one panel in time. */
export class Playhead {
  readonly #history: History;
  readonly #source: () => SourceInfo;
  readonly #now: () => Millis;
  #speed: number | undefined;
  #position: Position = { kind: "live" };
  #jumps = 0;
  #lastKnownTime: Millis = 0;

  constructor({ history, source, now = () => history.end, speed }: PlayheadOptions) {
    this.#history = history;
    this.#source = source;
    this.#now = now;
    this.#speed = speed;
  }

  get isPast(): boolean {
    return this.#position.kind === "past";
  }

  get isPlaying(): boolean {
    return this.#position.kind === "past" && this.#position.play !== null;
  }

  /** True while time goes on by itself: live, or while a past is played. */
  get runs(): boolean {
    return this.isPast ? this.isPlaying : this.#isRunning;
  }

  /** How often the panel has jumped to another moment. */
  get jumps(): number {
    return this.#jumps;
  }

  /** The moment that the panel shows. */
  get seq(): number {
    return this.#position.kind === "live" ? this.#history.count : this.#position.seq;
  }

  get time(): Millis {
    return this.#position.kind === "live" ? this.#end : this.#position.time;
  }

  /** The newest time up to which we know all events. It stays the same when the cluster stops. */
  get #end(): Millis {
    if (this.#isRunning) this.#lastKnownTime = this.#now();
    return Math.max(this.#history.end, this.#lastKnownTime);
  }

  get #isRunning(): boolean {
    return this.#source().state === "running";
  }

  /** How fast this past is played, compared to real time. */
  get speed(): number {
    return this.#speedIn(this.#history.moment(this.seq).view);
  }

  #speedIn(view: Moment["view"]): number {
    if (traitsOf(this.#source()).isStepped) return this.#speed ?? 1;
    return this.#speed ?? (this.#source().isObserved ? observedRunSpeed : view.speed);
  }

  /** The clock as the panel shows it at this moment. */
  clock({ view }: Moment): ClockPicture {
    const { seq, time, runs } = this;
    const end = this.isPast ? this.#end : time;
    const stepped = traitsOf(this.#source()).isStepped && ({ isStepped: true } as const);
    const at = { time, seq, count: this.#history.count, end, ...stepped };
    if (this.#position.kind === "past") {
      const { play } = this.#position;
      return { position: "past", ...at, runs, speed: play?.speed ?? this.#speedIn(view) };
    }
    // We cannot slow down the student's program while it runs.
    const speed = runs && this.#source().isObserved ? 1 : this.#speedIn(view);
    return { position: "live", ...at, runs, speed };
  }

  /** Travels to a moment. If that is the last one or later, the panel goes live and stays live. */
  seek(seq: number, time: Millis = 0): void {
    const history = this.#history;
    if (seq >= history.count) return this.goLive();
    const kept = Math.max(seq, history.start.seq);
    this.#pauseAt(kept, Math.max(history.timeAt(kept), Math.min(time, history.timeAt(kept + 1))));
  }

  seekTime(time: Millis): void {
    const seq = this.#history.seqAt(time);
    if (seq >= this.#history.count) return this.goLive();
    this.#pauseAt(seq, Math.max(time, this.#history.start.time));
  }

  goLive(): void {
    if (this.#position.kind === "past") this.#jumps++;
    this.#position = { kind: "live" };
  }

  /** Sets how fast a past is played from now on. */
  setSpeed(speed: number): void {
    this.#speed = speed;
    const position = this.#position;
    if (position.kind === "live") return;
    const { play } = position;
    this.#position = { ...position, play: play && { ...play, speed } };
  }

  /**
   * Starts or stops playing. It plays to the next moment with a finding, to `latest`, or to the end. A
   * scenario or a saved run starts again if it is at its end. Returns false if there was nothing to play
   * or to pause.
   */
  playOrPause(latest: PlaybackTarget | null = null): boolean {
    const { count, start } = this.#history;
    const source = this.#source();
    if (isWatchOnly(source) && this.seq === count) {
      // The user cannot pause the student's test, but can stop the picture to look at it.
      if (isRunInProgress(source)) {
        if (this.isPast) this.goLive();
        else this.#pauseAt(count);
        return true;
      }
      this.#pauseAt(start.seq);
    }
    const position = this.#position;
    if (position.kind === "live") return false;
    const { speed } = this;
    const next = this.#history.findings.find(({ at: { seq } }) => seq >= position.seq);
    const isFindingFirst = next !== undefined && next.at.seq + 1 < (latest?.seq ?? Infinity);
    const until = isFindingFirst ? { seq: next.at.seq + 1 } : latest;
    this.#position = { ...position, play: position.play === null ? { speed, until } : null };
    return true;
  }

  /** Plays from the shown moment to `until`, then stops. */
  playTo(until: PlaybackTarget, speed: number): void {
    const { seq, time } = this;
    this.#position = { kind: "past", seq, time, play: { speed, until } };
  }

  /** Moves a played past on by this much real time. */
  tick(realMillis: number): void {
    const position = this.#position;
    if (position.kind === "live" || position.play === null) return;
    const { play } = position;
    const { count } = this.#history;
    const played = realMillis * play.speed;
    const time = traitsOf(this.#source()).isStepped
      ? this.#advanceLogTime(position.time, played)
      : position.time + played;
    const seq = this.#history.seqAt(time);
    const { until } = play;
    if (until !== null && until.seq < count && seq >= until.seq && time >= (until.time ?? 0)) {
      this.#position = this.#pausedPosition(until.seq, until.time);
    } else if (seq < count) {
      this.#position = { kind: "past", seq, time, play };
    } else if (isRunInProgress(this.#source())) {
      this.#position = { kind: "live" };
    } else {
      this.#position = this.#pausedPosition(count);
    }
  }

  /** The time of a log after it was played for so long. An hour of silence takes one step, and so does a millisecond. */
  #advanceLogTime(from: Millis, played: number): Millis {
    const history = this.#history;
    let [time, left] = [from, played];
    for (;;) {
      const seq = history.seqAt(time);
      const next = history.eventBefore(seq + 1);
      if (next === undefined) return time;
      const length = next.time - history.timeAt(seq);
      // A log may tell of thousands of entries, so these pass faster if they are close together.
      const step = isAboutEntries(next)
        ? Math.min(stepMillis, length / observedRunSpeed)
        : stepMillis;
      const needed = (step * (next.time - time)) / length;
      if (needed > left) return time + (length * left) / step;
      [time, left] = [next.time, left - needed];
    }
  }

  /** If the shown moment was dropped from the run, goes to the first moment that is kept. */
  clampToHistory(): void {
    const { start } = this.#history;
    const position = this.#position;
    if (position.kind === "live" || position.seq >= start.seq) return;
    this.#position = { ...position, ...start };
    this.#jumps++;
  }

  #pauseAt(seq: number, time?: Millis): void {
    this.#position = this.#pausedPosition(seq, time);
    this.#jumps++;
  }

  #pausedPosition(seq: number, time = this.#history.timeAt(seq)): Position {
    return { kind: "past", seq, time, play: null };
  }
}

const entryEventKinds: ReadonlySet<string> = new Set([
  "appended",
  "truncated",
  "committed",
  "applied",
  "logEnd",
  "commitIndex",
  "lastApplied",
]);

function isAboutEntries(event: TraceEvent): boolean {
  return entryEventKinds.has(event.kind === "mentioned" ? event.fact.kind : event.kind);
}
