import { unreachable } from "../../../raft/index.ts";
import {
  seedText,
  type CompleteSeed,
  type SearchCount,
  type Seed,
  type VirtualNotice,
  type VirtualRunMessage,
} from "../index.ts";
import { notify } from "../../../hosts/vscode/ui/notifications.ts";
import { offerGoFolder } from "./go-folder.ts";
import { offerTestOutput } from "./result-text.ts";

/** Shows how far a run in virtual time has come. It keeps the last count and seed, because a stopped run has no result. */
export class VirtualProgress {
  readonly #reportProgress: (message: string) => void;
  #count: SearchCount | undefined;
  #seed: CompleteSeed | undefined;

  constructor(reportProgress: (message: string) => void) {
    this.#reportProgress = reportProgress;
  }

  /** Undefined until a search has begun. */
  get count(): SearchCount | undefined {
    return this.#count;
  }

  /** The seed that is recorded; undefined until that begins. */
  get seed(): CompleteSeed | undefined {
    return this.#seed;
  }

  onMessage(message: VirtualRunMessage): void {
    switch (message.kind) {
      case "building":
        return this.#reportProgress(formatBuildProgress(message));
      case "searching":
        this.#count = message.count;
        return this.#reportProgress(countText(message));
      case "seed":
        this.#seed = message.seed;
        return this.#reportProgress(`recording seed ${seedName(message.seed)}`);
      case "notice":
        if (isAboutRealTime(message.notice)) {
          this.#seed = undefined;
          this.#count = undefined;
          this.#reportProgress("running in real time");
        }
        if (isImmediateNotice(message.notice)) {
          const offers = message.needsOtherGo === true ? [offerGoFolder()] : [];
          notify("warning", message.notice.text, [...offers, offerTestOutput()]);
        }
        return undefined;
      default:
        return unreachable(message);
    }
  }
}

/** These notices change what the user waits for, so they do not wait for the result. */
function isImmediateNotice(notice: VirtualNotice): boolean {
  return isAboutRealTime(notice) || ["otherTester", "packageVariables"].includes(notice.about);
}

function isAboutRealTime({ about }: VirtualNotice): boolean {
  return about === "realTime" || about === "neverWaits";
}

/** The beginning of a seed's text, such as `4711h`. It is enough where the test is named too. */
export function seedName(seed: Seed): string {
  return seedText({ ...seed, identity: null });
}

type MessageOfKind<Kind> = Extract<VirtualRunMessage, { readonly kind: Kind }>;

export function formatBuildProgress({ step, fraction }: MessageOfKind<"building">): string {
  const percent = Math.floor(100 * fraction);
  switch (step) {
    case "building":
      return `preparing virtual time, ${percent}%. This is needed only once for each Go installation.`;
    case "proving":
      return "checking that a seed reproduces its run";
    case "tests":
      return "Go is building the test";
    default:
      return unreachable(step);
  }
}

function countText({ count: { seeds }, perSecond }: MessageOfKind<"searching">): string {
  if (seeds === 0) return "the first seeds are running";
  const rate = perSecond < 10 ? Number(perSecond.toPrecision(2)) : Math.round(perSecond);
  return seeds === 1 ? `1 seed, ${rate} per second` : `${seeds} seeds, ${rate} per second`;
}
