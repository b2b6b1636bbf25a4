import type { RawRecord } from "../records/records.ts";

/** A Raft that waits between its rounds sends far fewer requests in this time, unless it applies entries. */
const flood = { requests: 20_000, millis: 10_000 };

/** Notices nodes that send without a pause. They write a recording much faster than we can read it. */
export class FloodDetector {
  #since = { requests: 0, micros: 0 };

  /** `requests` counts all requests between nodes so far. Returns a text for the user if they are a flood. */
  take({ kind, micros }: Pick<RawRecord, "kind" | "micros">, requests: number): string | undefined {
    const millis = (micros - this.#since.micros) / 1000;
    if (kind === "network" || kind === "applied" || millis > flood.millis) {
      this.#since = { requests, micros };
    }
    if (requests - this.#since.requests < flood.requests) return undefined;
    const count = flood.requests.toLocaleString("en-US");
    const seconds = Math.max(1, Math.ceil(millis / 1000));
    return `The nodes sent ${count} requests within ${seconds} s, and applied nothing. Perhaps a loop sends without sleeping. Raft Lab has read the recording only up to there.`;
  }
}
