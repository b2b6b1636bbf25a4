import { observedEventKinds } from "../../rules/checks/index.ts";
import type { Finding } from "../../rules/index.ts";
import type { RunSink, RunSource } from "../../run/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { BuildCache } from "./running/build-cache.ts";
import { recordTests } from "./recording/record-tests.ts";
import type { RecordedTests, RecordOptions } from "./request/recording.ts";
import { seedText, type CompleteSeed } from "./request/seed.ts";

type OneRunOptions = Omit<RecordOptions, "onEvent" | "onFinding" | "rest" | "signal"> & {
  /** The names of the tests that `run` matches. The run has one of them as its title. */
  readonly names?: readonly string[];
  readonly seed?: CompleteSeed;
};

/** One run of the tests. `builds` lets tests that run again and again start sooner. */
export function oneRunSource(
  { names, ...options }: OneRunOptions,
  builds?: BuildCache,
): RunSource<RecordedTests> {
  return {
    description: recordingDescription(options.group),
    bringsFindings: true,
    async feed(into, signal) {
      const input = new DescriptionUpdatingInput(into, names, options.seed);
      const listeners = {
        onEvent: (event: TraceEvent) => input.take(event),
        onFinding: (finding: Finding) => into.note(finding),
        rest: () => into.rest(),
      };
      const result = await recordTests({ ...options, ...listeners, signal }, builds);
      if (!signal.aborted) input.end(result);
      return result;
    },
  };
}

export function recordingDescription(group: string | undefined): RunSource["description"] {
  return {
    about: { kind: "recording", test: "" },
    recorded: observedEventKinds,
    date: Date.now(),
    verdict: { outcome: null },
    ...(group !== undefined && { group }),
  };
}

/** Passes events on, and keeps the name of the test and the tester's complaint in the description. */
export class DescriptionUpdatingInput {
  readonly #into: RunSink;
  readonly #seed: { readonly seed?: string };
  readonly #names: readonly string[] | undefined;
  #complaint: { readonly complaint?: string } = {};

  /** Without `names`, any name is a title. */
  constructor(into: RunSink, names: readonly string[] | undefined, seed?: CompleteSeed) {
    this.#into = into;
    this.#seed = seed === undefined ? {} : { seed: seedText(seed) };
    this.#names = names;
    this.name(names?.[0] ?? "");
  }

  /** The recorder names a subtest after its function in Go, such as `TestFoo.func1`. That is no title. */
  name(test: string): void {
    if (this.#names?.includes(test) !== false)
      this.#into.describe({ about: { kind: "recording", test, ...this.#seed } });
  }

  take(event: TraceEvent): void {
    if (event.kind === "testBegan") {
      this.name(event.name);
      this.#complain("");
    } else if (event.kind === "testEnded") this.#complain(event.text);
    this.#into.take(event);
  }

  end({ exitCode, diagnoses }: RecordedTests): void {
    if (diagnoses.length > 0) this.#into.describe({ diagnoses });
    if (exitCode === null) return;
    const outcome = exitCode === 0 ? "passed" : "failed";
    this.#into.describe({ verdict: { outcome, ...this.#complaint } });
  }

  #complain(text: string): void {
    // The other lines are about Go's routines, or repeat the first.
    const [complaint = ""] = text.split("\n", 1);
    this.#complaint = complaint === "" ? {} : { complaint };
    this.#into.describe({ verdict: { outcome: null, ...this.#complaint } });
  }
}
