import { draw, invariant, type Millis } from "../../../raft/index.ts";
import type { PlayedRound } from "./play-rounds.ts";
import { exampleScriptsIn } from "./example-scripts.ts";
import { isInScope, type ScriptScope } from "./script-scope.ts";
import {
  scriptStep as step,
  type FaultScript,
  type ScriptStep,
  type ScriptStepKind,
} from "../request/script.ts";

/**
 * The script of a seed. Two of three seeds vary an example script. The third is a random series of leaderships: a node wins, gets
 * commands, meets faults, and is deposed.
 */
export function generateScript(number: number, scope: ScriptScope): FaultScript {
  const fitting = exampleScriptsIn(scope);
  const example =
    number % 3 === 0 ? undefined : fitting[Math.floor((2 * number) / 3) % fitting.length];
  const generator = new ScriptGenerator(number, scope, example?.[0]?.value);
  return example === undefined ? generator.whole() : generator.varied(example);
}

/** A script that is the same as the played one up to this moment, and has its next faults right then. */
export function generateTargetedScript(
  { script, trace }: PlayedRound,
  moment: Millis,
  number: number,
  scope: ScriptScope,
): FaultScript {
  const begun = trace.lines.findLast(({ time }) => time <= moment)?.steps ?? 0;
  // The step that has begun last is the one that waits at that moment.
  const kept = script.slice(
    0,
    Math.max(1, script[begun - 1]?.kind === "submit" ? begun : begun - 1),
  );
  const healed = begun > script.length ? [step("heal"), step("release")] : [];
  const ending = new ScriptGenerator(number, scope, script[0]?.value).ending();
  return [...kept, ...healed, step("untilTime", Math.ceil(moment)), ...ending];
}

const [subject, leader] = [0, 1];

class ScriptGenerator {
  #generator: number;
  readonly #scope: ScriptScope;
  readonly #nodes: number;
  readonly #hasSnapshots: boolean;
  /** Each seed leaves out most kinds of faults. All of them at once would only stop the cluster. */
  readonly #faults: readonly ScriptStepKind[];
  readonly #deposals: readonly ScriptStepKind[];
  readonly #faultRate: number;
  readonly #holds: boolean;

  constructor(number: number, scope: ScriptScope, nodes?: number) {
    this.#generator = Math.floor(draw(number).value * 2 ** 32);
    this.#scope = scope;
    this.#nodes = nodes ?? this.#oneOf(3, 3, 3, 5);
    this.#hasSnapshots = scope.hasSnapshots && this.#withProbability(0.4);
    this.#faults = this.#someOf(
      "cutFromLeader",
      "loseReplies",
      "holdReplies",
      "holdNextRequest",
      "holdNextReply",
      "slowPartition",
      "restart",
      "restart",
      "pauseAtLine",
      "pauseBeforeApply",
    );
    this.#deposals = this.#someOf(
      "partition",
      "partition",
      "slowPartition",
      "crash",
      "cutFromLeader",
    );
    this.#faultRate = this.#oneOf(0, 0.3, 0.6, 0.9);
    this.#holds = [...this.#faults, ...this.#deposals].some((kind) => /^(?:hold|slow)/.test(kind));
  }

  whole(): FaultScript {
    return [
      step("cluster", this.#nodes),
      ...this.#weather(),
      ...this.#reigns(this.#oneOf(1, 2, 3, 4, 5)),
    ];
  }

  /** A Raft may need another moment than the example script's, and most bugs are not in the paper. */
  varied(example: FaultScript): FaultScript {
    const rate = this.#oneOf(0, 0, 1, 3) / example.length;
    const addition = () => this.#oneOf(this.#fault(), this.#commands(), this.#moment());
    return [
      ...example.slice(0, 1),
      ...(rate > 0 ? this.#weather() : []),
      ...example
        .slice(1)
        .flatMap((each) => [
          ...this.#maybe(1 - rate / 3, () => [
            each.kind === "pauseAtLine" ? this.#pauseAtLine() : each,
          ]),
          ...this.#maybe(rate, addition),
        ]),
    ];
  }

  ending(): FaultScript {
    const restart = this.#scope.hasCrashes ? [step("restart", this.#anyNodes())] : [];
    return [
      ...this.#maybe(0.3, () => this.#moment()),
      ...this.#maybe(0.5, () => restart),
      ...this.#deposal(),
      ...this.#reigns(this.#oneOf(0, 0, 1, 2)),
    ];
  }

  #weather(): FaultScript {
    return [
      ...(this.#hasSnapshots ? [step("snapshots", this.#oneOf(2, 2, 3, 4))] : []),
      ...this.#maybe(0.3, () => [step("travel", this.#oneOf(5, 30))]),
      // MIT's network takes up to 7 s.
      ...this.#maybe(0.1, () => [step("longDelays", this.#oneOf(1000, 7000))]),
    ];
  }

  /** The last leader commits one more command, which may replace a lost one. */
  #reigns(count: number): FaultScript {
    const reigns = this.#times(count, () => [
      ...this.#election(),
      ...this.#work(),
      ...this.#deposal(),
    ]);
    return [...reigns, ...this.#election(), step("submit", 1), step("untilCommit")];
  }

  #election(): FaultScript {
    const faultSteps = () => [
      step("untilCandidate"),
      ...this.#maybe(0.6, () => [step("untilReplies", 1)]),
      step(this.#oneOf(...this.#faults), this.#oneOf(subject, subject, this.#anyNodes())),
      ...this.#maybe(this.#holds ? 0.5 : 0, () => [step("untilCandidate"), step("release")]),
    ];
    return [...this.#maybe(this.#faultRate / 3, faultSteps), step("untilWin")];
  }

  #work(): FaultScript {
    const pauses = this.#faults.some(
      (kind) => kind === "pauseAtLine" || kind === "pauseBeforeApply",
    );
    return this.#times(this.#oneOf(0, 1, 1, 2, 3), () => [
      ...this.#maybe(0.15, () => [step("heal")]),
      ...this.#maybe(this.#faultRate, () => this.#fault()),
      ...this.#maybe(0.7, () => this.#commands()),
      ...this.#moment(),
      ...this.#maybe(this.#holds ? 0.3 : 0, () => [
        this.#withProbability(0.3) ? step("releaseAtSend", this.#anyNodes()) : step("release"),
        ...this.#moment(),
      ]),
      ...this.#maybe(pauses ? 0.4 : 0, () => [step("resume")]),
    ]);
  }

  #fault(): FaultScript {
    const kind = this.#oneOf(...this.#faults);
    if (kind === "pauseAtLine") return [this.#pauseAtLine()];
    if (kind === "restart" && this.#withProbability(0.2))
      return [step("restartBetweenSaves", this.#oneOf(1, 1, 2, 3))];
    return [
      step(kind, kind === "restart" ? this.#oneOf(subject, this.#anyNodes()) : this.#followers()),
    ];
  }

  /** The order of the lines differs from one Raft to the next. */
  #pauseAtLine(): ScriptStep {
    return step("pauseAtLine", 1 + this.#below(8));
  }

  #commands(): FaultScript {
    return [step("submit", this.#hasSnapshots ? this.#oneOf(1, 2, 3, 5) : this.#oneOf(1, 1, 2, 3))];
  }

  #moment(): FaultScript {
    const commit = step("untilCommit");
    return [
      this.#oneOf(
        commit,
        commit,
        commit,
        step("untilAllApplied"),
        step("untilReplies", this.#oneOf(1, 1, 2, 3)),
        step("untilNewReply"),
        step("pause", this.#oneOf(3, 30, 150)),
      ),
    ];
  }

  /** A leader that is cut off still accepts commands, which later conflict with those of the next one. */
  #deposal(): FaultScript {
    const kind = this.#oneOf(...this.#deposals);
    const ally = this.#nodes === 5 && this.#withProbability(0.7) ? this.#follower() : 0;
    const fault = step(kind, kind === "cutFromLeader" ? this.#followers() : leader | ally);
    const commands = this.#maybe(0.6, () => this.#commands());
    const restarts = this.#faults.includes("restart") ? this.#faultRate : 0;
    return [
      ...(kind === "crash" ? [...commands, fault] : [fault, ...commands]),
      ...this.#maybe(restarts, () => [step("restart", this.#anyNodes())]),
    ];
  }

  #follower(): number {
    return 2 << this.#below(this.#nodes - 1);
  }

  #followers(): number {
    return 2 * (1 + this.#below(2 ** (this.#nodes - 1) - 1));
  }

  #anyNodes(): number {
    return 1 + this.#below(2 ** this.#nodes - 1);
  }

  #someOf(...kinds: readonly ScriptStepKind[]): readonly ScriptStepKind[] {
    const allowed = kinds.filter((kind) => isInScope(kind, this.#scope));
    return this.#times(this.#oneOf(1, 2, 3), () => [this.#oneOf(...allowed)]);
  }

  #times<Item>(count: number, make: () => readonly Item[]): readonly Item[] {
    return Array.from({ length: count }, make).flat();
  }

  #maybe(rate: number, make: () => FaultScript): FaultScript {
    return this.#withProbability(rate) ? make() : [];
  }

  #oneOf<Item>(...items: readonly Item[]): Item {
    const item = items[this.#below(items.length)];
    invariant(item !== undefined, "there is a choice");
    return item;
  }

  #withProbability(rate: number): boolean {
    return this.#below(1000) < 1000 * rate;
  }

  #below(limit: number): number {
    const { value, next } = draw(this.#generator);
    this.#generator = next;
    return Math.floor(value * limit);
  }
}
