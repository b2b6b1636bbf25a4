/** A place in the file of a run: in bytes, and as the moment that it begins with. */
export interface CutPlace {
  readonly seq: number;
  readonly bytes: number;
}

/**
 * The places at which the file of a run can be cut. The part after a place can be copied to a new file, which
 * begins with the state of the cluster at that moment.
 *
 * Most lines are events that can be read alone. A few lines refer to earlier ones, for example to a long
 * text that several events contain. The file can be cut only after the last of these lines.
 */
export class CutPlaces {
  readonly #apart: number;
  #places: readonly CutPlace[] = [];

  /** Places that are less than `apart` bytes after another one are left out. */
  constructor(apart: number) {
    this.#apart = apart;
  }

  add(place: CutPlace): void {
    const min = (this.#places.at(-1)?.bytes ?? -Infinity) + this.#apart;
    if (place.bytes >= min) this.#places = [...this.#places, place];
  }

  /** Call this with everything that is written to the file. Each text begins with a new line. */
  follow(text: string): void {
    const refers = references.some((line) => text.startsWith(line) || text.includes(`\n${line}`));
    if (refers) this.#places = [];
  }

  /** The first place that is not before the moment `seq`. */
  after(seq: number): CutPlace | undefined {
    return this.#places.find((place) => place.seq >= seq);
  }

  /** The file was cut at this place, and now has this number of bytes before it. */
  cut({ bytes: at }: CutPlace, bytes: number): void {
    this.#places = this.#places
      .filter((place) => place.bytes >= at)
      .map((place) => ({ ...place, bytes: place.bytes - at + bytes }));
  }
}

/** How the lines begin that may refer to earlier lines, or that later lines may refer to. */
const references = ['{"record":', '{"whole":', '{"part":'];
