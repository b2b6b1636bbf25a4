/** A point in the file of a run: in bytes, and as the moment that it begins with. */
export interface CutPoint {
  readonly seq: number;
  readonly bytes: number;
}

/**
 * The points at which the file of a run can be cut. The part after a point can be copied to a new file, which
 * begins with the state of the cluster at that moment.
 *
 * Most lines are events that can be read alone. A few lines refer to earlier ones, for example to a long
 * text that several events contain. The file can be cut only after the last of these lines.
 */
export class CutPoints {
  readonly #apart: number;
  #points: readonly CutPoint[] = [];

  /** Points that are less than `apart` bytes after another one are left out. */
  constructor(apart: number) {
    this.#apart = apart;
  }

  add(point: CutPoint): void {
    const min = (this.#points.at(-1)?.bytes ?? -Infinity) + this.#apart;
    if (point.bytes >= min) this.#points = [...this.#points, point];
  }

  /** Call this with everything that is written to the file. Each text begins with a new line. */
  follow(text: string): void {
    const refers = references.some((line) => text.startsWith(line) || text.includes(`\n${line}`));
    if (refers) this.#points = [];
  }

  /** The first point that is not before the moment `seq`. */
  after(seq: number): CutPoint | undefined {
    return this.#points.find((point) => point.seq >= seq);
  }

  /** The file was cut at this point, and now has this number of bytes before it. */
  cut({ bytes: at }: CutPoint, bytes: number): void {
    this.#points = this.#points
      .filter((point) => point.bytes >= at)
      .map((point) => ({ ...point, bytes: point.bytes - at + bytes }));
  }
}

/** How the lines begin that may refer to earlier lines, or that later lines may refer to. */
const references = ['{"record":', '{"whole":', '{"part":'];
