import type { Diagnosis } from "../../../rules/index.ts";
import type { Coverage } from "../../message-checks/index.ts";
import type { VirtualOutcome } from "../index.ts";

/**
 * `raftLab.recordTest`, called with `{ folder?, test?, isRace?, repeat?, group? }`. `folder` is the package
 * folder that holds the tests of the lab. `test` is the name of a test, or a part such as `3B`.
 * `repeat: { times?, minutes?, atOnce? }` runs the test until it fails. In a sharded lab, `group` is the
 * group that the panel shows; without it, the user is asked.
 *
 * `raftLab.findFailure` takes `{ folder?, test?, isRace?, seeds?, minutes?, group? }`, and
 * `raftLab.runSeedAgain` and `raftLab.debugSeed` take `{ seed?, folder?, test?, group? }`. They return this too.
 */
export interface TestRecorded {
  readonly tests: readonly {
    readonly name: string;
    readonly outcome: "passed" | "failed" | "unfinished";
    readonly millis: number;
  }[];
  /** The tests have run without the recorder, so none is listed. */
  readonly isPlain?: true;
  /** The exit code of `go test`. */
  readonly exitCode: number | null;
  /** The number of the run that failed, counted from 1. If no run failed, the number of runs. */
  readonly run: number;
  readonly messages: number;
  /** The things that could not be recorded: one sentence for each, with the reason. */
  readonly missing: readonly string[];
  /** What the nodes have done, and what the rules could not read or check. */
  readonly coverage: Coverage;
  readonly findings: readonly {
    readonly check: string;
    readonly text: string;
    readonly section: string;
    /** The finding is likely, not certain. */
    readonly isHint: boolean;
    /** The student's method that the finding is about; null if it is about no method. */
    readonly method: string | null;
  }[];
  /** One for each failed test. */
  readonly diagnoses: readonly Diagnosis[];
  /** After a search or a seed: the seed that was recorded, how many seeds ran, and what the user was told. */
  readonly virtual?: VirtualOutcome;
}
