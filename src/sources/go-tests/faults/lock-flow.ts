import { unreachable } from "../../../raft/index.ts";
import type { Body, LockStep } from "./lock-steps.ts";

/** One way through a function, as far as one lock is concerned. */
export interface LockPath {
  /** The offset at which the function has taken the lock; null while the lock is free. */
  readonly taken: number | "byCaller" | null;
  readonly isDeferred: boolean;
}

export interface Flow {
  /** The ways that reach the mark. */
  readonly marked: readonly LockPath[];
  /** Where the function takes the lock, and where it then leaves without releasing it. */
  readonly leaks: readonly Leak[];
}

export interface Leak {
  readonly taken: number;
  readonly left: number;
  readonly by: "return" | "continue";
}

/** Follows every way through a function. It knows no values, so it also follows ways that cannot happen. */
export function flowOf({ steps, end }: Body, lock: string, ways: readonly LockPath[]): Flow {
  const walk = new Walk(lock);
  walk.leave(walk.through(steps, ways, { broken: [], continued: [] }), end, "return");
  // A function that releases its caller's lock for a while must return with the lock held.
  return { marked: walk.marked, leaks: walk.isLockLent ? [] : walk.leaks };
}

/** Collects the ways that jump out of the innermost loop or switch. */
interface Jumps {
  readonly broken: LockPath[];
  readonly continued: { readonly at: number; readonly ways: readonly LockPath[] }[];
}

class Walk {
  readonly marked: LockPath[] = [];
  readonly leaks: Leak[] = [];
  isLockLent = false;
  readonly #lock: string;
  #hasLocked = false;

  constructor(lock: string) {
    this.#lock = lock;
  }

  through(
    steps: readonly LockStep[],
    ways: readonly LockPath[],
    jumps: Jumps,
  ): readonly LockPath[] {
    return steps.reduce((before, step) => distinct(this.#step(step, before, jumps)), ways);
  }

  leave(ways: readonly LockPath[], left: number, by: Leak["by"]): void {
    for (const { taken, isDeferred } of ways) {
      if (typeof taken !== "number" || (isDeferred && by === "return")) continue;
      this.leaks.push({ taken, left, by });
    }
  }

  #step(step: LockStep, ways: readonly LockPath[], jumps: Jumps): readonly LockPath[] {
    if ("lock" in step && step.lock !== this.#lock) return ways;
    switch (step.kind) {
      case "lock":
        this.#hasLocked = true;
        return ways.map((way) => ({ ...way, taken: step.at }));
      case "unlock":
        this.isLockLent ||= !this.#hasLocked;
        return ways.map((way) => ({ ...way, taken: null }));
      case "deferUnlock":
        return ways.map((way) => ({ ...way, isDeferred: true }));
      case "mark":
        this.marked.push(...ways);
        return ways;
      case "return":
        this.leave(ways, step.at, "return");
        return [];
      case "break":
        jumps.broken.push(...ways);
        return [];
      case "continue":
        jumps.continued.push({ at: step.at, ways });
        return [];
      case "stop":
        return [];
      case "if":
        return step.branches.flatMap((branch) => this.through(branch, ways, jumps));
      case "switch": {
        const own: Jumps = { ...jumps, broken: [] };
        return [
          ...step.branches.flatMap((branch) => this.through(branch, ways, own)),
          ...own.broken,
        ];
      }
      case "loop":
        return this.#loop(step, ways);
      default:
        return unreachable(step);
    }
  }

  #loop(
    { body, isEndless }: Extract<LockStep, { kind: "loop" }>,
    ways: readonly LockPath[],
  ): readonly LockPath[] {
    const jumps: Jumps = { broken: [], continued: [] };
    const round = (before: readonly LockPath[]) => {
      const after = this.through(body, before, jumps);
      return distinct([...after, ...jumps.continued.flatMap((jump) => jump.ways)]);
    };
    const first = round(ways);
    const isFree = ({ taken }: LockPath) => taken === null;
    const beganFree = ways.every(isFree);
    if (beganFree) for (const jump of jumps.continued) this.leave(jump.ways, jump.at, "continue");
    // A second round matters only if the first has left the lock taken.
    const second = beganFree && !first.every(isFree) ? round(first) : [];
    return [...jumps.broken, ...(isEndless ? [] : [...ways, ...first, ...second])];
  }
}

function distinct(ways: readonly LockPath[]): readonly LockPath[] {
  return [...new Map(ways.map((way) => [`${way.taken} ${way.isDeferred}`, way])).values()];
}
