import { createHash } from "node:crypto";
import { shortTestName } from "../lab-check/index.ts";
import { parseFaultScript } from "./script.ts";

/**
 * Names one run of one test in virtual time. Its text is like `4711hr-k3f9-Figure8Unreliable3C`: the number,
 * `h` for harsh faults, `r` for `-race`, the mark of the Go, and the test. A user may leave out the end.
 * A seed of our own short test ends with its script: `4711-k3f9-RaftLabShort-N3vL2ww`.
 */
export interface Seed {
  readonly number: number;
  /** `own`: only the tester's own faults. `harsh`: more loss, delay and reordering; only safety is checked. */
  readonly faults: "own" | "harsh";
  readonly isRace: boolean;
  /** Four characters that stand for the version of Go, the system and the patch. Null if they are left out. */
  readonly identity: string | null;
  /** Such as `TestFigure8Unreliable3C`. Null if it is left out. */
  readonly test: string | null;
  /** Only for the short test, whose faults count as harsh. */
  readonly script?: string | undefined;
}

/** A seed of which nothing is left out. */
export interface CompleteSeed extends Seed {
  readonly identity: string;
  readonly test: string;
}

/** What a program that is already built must know of a seed. */
export type RunnableSeed = Pick<CompleteSeed, "faults" | "number" | "script" | "test">;

export function seedText({ number, faults, isRace, identity, test, script }: Seed): string {
  const head = `${number}${faults === "harsh" && script === undefined ? "h" : ""}${isRace ? "r" : ""}`;
  if (identity === null) return head;
  if (test === null) return `${head}-${identity}`;
  return [
    head,
    identity,
    test.slice("Test".length),
    ...(script === undefined ? [] : [script]),
  ].join("-");
}

const seedForm =
  /^(\d{1,15})(h?)(r?)(?:-([\da-z]{4})(?:-([\p{L}\p{N}_]{0,200})(?:-(\w{1,1000}))?)?)?$/u;

/** Reads the text of a seed; undefined if it is none. */
export function parseSeed(text: string): Seed | undefined {
  const [, number, harsh, race, identity = null, test, script] = seedForm.exec(text.trim()) ?? [];
  if (number === undefined) return undefined;
  if (script !== undefined) {
    const isOfShortTest =
      `Test${test}` === shortTestName && race === "" && parseFaultScript(script) !== undefined;
    return isOfShortTest ? { ...shortTestSeed(Number(number), script), identity } : undefined;
  }
  return {
    number: Number(number),
    faults: harsh === "h" ? "harsh" : "own",
    isRace: race === "r",
    identity,
    test: test === undefined ? null : `Test${test}`,
  };
}

export function shortTestSeed(number: number, script: string): Omit<CompleteSeed, "identity"> {
  return { number, faults: "harsh", isRace: false, test: shortTestName, script };
}

/** No two of these look alike. */
const letters = "23456789abcdefghjkmnpqrstuvwxyz";

/** The mark in a seed for the `identity` of a Go with virtual time. */
export function goIdentityHash(identity: string): string {
  const bytes = createHash("sha256").update(identity).digest().subarray(0, 4);
  return Array.from(bytes, (byte) => letters.charAt(byte % letters.length)).join("");
}
