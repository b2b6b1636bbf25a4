/** The browser's frames, and its clock in real milliseconds. */
export interface FrameSource {
  now(): number;
  isHidden(): boolean;
  /** Calls `draw` in the next frame, and `painted` when the browser has painted that frame. */
  nextFrame(draw: () => void, painted: () => void): void;
}

/** A frame that takes at most this long needs no pause. A computer can draw sixty of them a second. */
const cheapMillis = 9;
/** The length of the pause for each further millisecond that a frame takes. */
const pausePerMilli = 8;
/** With longer pauses, messages would seem to jump. */
const maxPauseMillis = 32;
/** The median of this many frames counts, so that a single slow frame causes no pause. */
const frameCount = 9;

/**
 * Draws the page at most once a frame, and pauses between frames that are slow. A slow computer without a
 * graphics card needs almost two cores to draw every frame. The editor and the cluster would then wait.
 */
export class FrameScheduler {
  readonly #source: FrameSource;
  readonly #draw: () => void;
  /** How long each of the newest frames took for script, layout and paint. */
  readonly #costs = Array.from({ length: frameCount }, () => 0);
  /** The pause after each frame is at least this long. */
  minPauseMillis = 0;
  #isDue = false;
  /** True from the start of a frame until the pause after it has ended. */
  #isPausing = false;
  #isAskedInPause = false;
  #pause: ReturnType<typeof setTimeout> | undefined;

  constructor(source: FrameSource, draw: () => void) {
    this.#source = source;
    this.#draw = draw;
  }

  /** Draws in the next frame. Use this to respond to the user. */
  drawNext(): void {
    if (this.#isDue || this.#source.isHidden()) return;
    this.#isDue = true;
    let begun = 0;
    this.#source.nextFrame(
      () => {
        begun = this.#source.now();
        this.#isDue = false;
        this.#isPausing = true;
        this.#isAskedInPause = false;
        this.#draw();
      },
      () => this.#pauseAfter(this.#source.now() - begun),
    );
  }

  /** Draws after the pause, if there is one. Use this for things that move by themselves. */
  drawSoon(): void {
    if (this.#isPausing) this.#isAskedInPause = true;
    else this.drawNext();
  }

  #pauseAfter(costMillis: number): void {
    this.#costs.shift();
    this.#costs.push(costMillis);
    const median = this.#costs.toSorted((a, b) => a - b)[Math.floor(frameCount / 2)] ?? 0;
    const needed = Math.min((median - cheapMillis) * pausePerMilli, maxPauseMillis);
    const millis = Math.max(needed, this.minPauseMillis);
    clearTimeout(this.#pause);
    if (millis > 0) this.#pause = setTimeout(() => this.#endPause(), millis);
    else this.#endPause();
  }

  #endPause(): void {
    this.#isPausing = false;
    if (this.#isAskedInPause) this.drawNext();
  }
}
