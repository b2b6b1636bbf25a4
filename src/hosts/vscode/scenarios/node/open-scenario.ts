import { on } from "node:events";
import { setImmediate } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import type { Member } from "../../../../cluster/index.ts";
import { Exploration } from "../../../../run/history/index.ts";
import { unreachable } from "../../../../raft/index.ts";
import type { Outcome, Problem, Scenario } from "../../../../sources/scenario/index.ts";
import { firstMembers } from "../first-members.ts";
import type { ScenarioTask, ScenarioWord } from "./scenario-worker.ts";

export interface ScenarioOptions {
  /** The path of the thread's code. */
  readonly module: string;
  readonly text: string;
  /** About how many events are kept. The panel can travel through these. */
  readonly keep?: number;
  readonly signal: AbortSignal;
}

/** The mistakes in the text of a scenario, or its run, ready to be shown. */
export type OpenedScenario =
  | { readonly kind: "problems"; readonly problems: readonly Problem[] }
  | {
      readonly kind: "run";
      readonly scenario: Scenario;
      readonly outcome: Outcome;
      /** The part of the run that is worth showing. */
      readonly exploration: Exploration;
      /** The members of the cluster before its first event. */
      readonly members: readonly Member[];
    };

/**
 * Runs a scenario in a thread of its own. The events arrive a few at a time, so that the extension host can
 * do other work in between. Rejects if it is aborted.
 */
export async function openScenario(options: ScenarioOptions): Promise<OpenedScenario> {
  const { module, text, keep = 100_000, signal } = options;
  signal.throwIfAborted();
  const taken = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT);
  const worker = new Worker(module, { workerData: { text, keep, taken } satisfies ScenarioTask });
  try {
    return await take(worker, signal, keep, new Int32Array(taken));
  } finally {
    await worker.terminate();
  }
}

async function take(
  worker: Worker,
  signal: AbortSignal,
  keep: number,
  taken: Int32Array,
): Promise<OpenedScenario> {
  let exploration = new Exploration({ keep });
  let members: readonly Member[] | undefined;
  for await (const [said] of on(worker, "message", { signal, close: ["exit"] })) {
    const word: ScenarioWord = said;
    switch (word.kind) {
      case "problems":
        return word;
      case "later":
        exploration = new Exploration({ keep, from: word.from, landed: word.landed });
        members = word.members;
        break;
      case "events":
        for (const event of word.events) exploration.take(event);
        Atomics.add(taken, 0, word.events.length);
        Atomics.notify(taken, 0);
        await setImmediate();
        break;
      case "judged": {
        const { scenario, outcome } = word;
        members ??= firstMembers(scenario);
        return { kind: "run", scenario, outcome, exploration, members };
      }
      default:
        return unreachable(word);
    }
  }
  throw new Error("the thread of the scenario ended before its time");
}
