import type { Preset } from "../../cluster/index.ts";
import type { Millis } from "../../raft/index.ts";
import type { TimeRange } from "./random-generator.ts";

/** How often the network and the disks have faults. Each probability is for one message or one write. */
export interface Weather {
  readonly delay: TimeRange;
  readonly loss: number;
  /** The probability that the network also delivers a copy of the message. */
  readonly duplication: number;
  /**
   * The probability that the network also delivers a copy of an old message. Its receiver may have
   * restarted since.
   */
  readonly replay: number;
  readonly replayDelay: TimeRange;
  /** The probability that a message takes `spikeDelay` longer, so that many others overtake it. */
  readonly spike: number;
  readonly spikeDelay: TimeRange;
  readonly disk: TimeRange;
  /** The probability that a write takes `stallDelay` longer. */
  readonly stall: number;
  readonly stallDelay: TimeRange;
  /** The probability that a write fails, as on a full disk. Then the node stops. */
  readonly refusedWrites: number;
}

/** A network and a disk that do nothing wrong. */
export const fairWeather: Weather = {
  delay: { min: 5, max: 15 },
  loss: 0,
  duplication: 0,
  replay: 0,
  replayDelay: { min: 0, max: 0 },
  spike: 0,
  spikeDelay: { min: 0, max: 0 },
  disk: { min: 1, max: 3 },
  stall: 0,
  stallDelay: { min: 0, max: 0 },
  refusedWrites: 0,
};

/** Fair weather, in which messages take as long as in a live cluster with this preset. */
export function weatherForPreset({ delayMillis }: Preset): Weather {
  return { ...fairWeather, delay: delayMillis ?? fairWeather.delay };
}

/** How long a message or a write takes: `base`, and with the probability `rare` also `more`. */
export interface DelayDistribution {
  readonly base: TimeRange;
  readonly rare: number;
  readonly more: TimeRange;
}

export function messageDelay({ delay, spike, spikeDelay }: Weather): DelayDistribution {
  return { base: delay, rare: spike, more: spikeDelay };
}

export function diskDelay({ disk, stall, stallDelay }: Weather): DelayDistribution {
  return { base: disk, rare: stall, more: stallDelay };
}

export function sampleDelay(
  { base, rare, more }: DelayDistribution,
  random: { within(range: TimeRange): Millis; happens(probability: number): boolean },
): Millis {
  return random.within(base) + (random.happens(rare) ? random.within(more) : 0);
}
