import { childByField, codeOf, nodesWithin, type GoNode } from "../lab/go-syntax.ts";
import { lockCallsIn, type LockNameTable } from "./lock-calls.ts";

/** One path through a function, as far as one lock is concerned. */
export interface LockPath {
  /** The line in which the function has taken the lock; null while the lock is free. */
  readonly taken: number | "byCaller" | null;
  readonly isDeferred: boolean;
}

export interface LockFlow {
  /** The paths that reach the mark. */
  readonly marked: readonly LockPath[];
  /** Where the function takes the lock, and where it then leaves without releasing it. */
  readonly leaks: readonly LockLeakPath[];
}

export interface LockLeakPath {
  readonly taken: number;
  readonly left: GoNode;
  readonly by: "return" | "continue";
}

interface Question {
  readonly lock: string;
  readonly names: LockNameTable;
  /** The token that the caller asks about. */
  readonly mark?: GoNode;
}

/**
 * Follows every path through a function or a function literal. It knows no values, so it also follows paths
 * that cannot happen.
 */
export function analyzeLockFlow(
  owner: GoNode,
  question: Question,
  paths: readonly LockPath[],
): LockFlow {
  const walk = new Walk(question);
  const body = childByField(owner, "body") ?? owner;
  const last = walk.through([body], paths, { broken: [], continued: [] });
  walk.leave(last, body.children.at(-1) ?? body, "return");
  // A function that releases its caller's lock for a while must return with the lock held.
  return { marked: walk.marked, leaks: walk.isLockLent ? [] : walk.leaks };
}

/** If a function releases a lock that it has not taken: the names of its earlier calls, which may take it on purpose. */
export function callsBeforeUnpairedUnlock(
  owner: GoNode,
  { lock, names }: Question,
): readonly string[] {
  const called: string[] = [];
  for (const call of nodesWithin(owner).filter(({ type }) => type === "call_expression")) {
    const kind = lockCallsIn([call], names).find((each) => each.lock === lock)?.kind;
    if (kind !== undefined) return kind === "unlock" ? called : [];
    const path = codeOf(childByField(call, "function"));
    called.push(path.slice(path.lastIndexOf(".") + 1));
  }
  return [];
}

/** Collects the paths that jump out of the innermost loop or switch. */
interface Jumps {
  readonly broken: LockPath[];
  readonly continued: { readonly at: GoNode; readonly paths: readonly LockPath[] }[];
}

class Walk {
  readonly marked: LockPath[] = [];
  readonly leaks: LockLeakPath[] = [];
  isLockLent = false;
  readonly #question: Question;
  #hasLocked = false;

  constructor(question: Question) {
    this.#question = question;
  }

  through(nodes: readonly GoNode[], paths: readonly LockPath[], jumps: Jumps): readonly LockPath[] {
    return nodes.reduce((before, node) => this.#step(node, before, jumps), paths);
  }

  leave(paths: readonly LockPath[], left: GoNode, by: LockLeakPath["by"]): void {
    for (const { taken, isDeferred } of paths) {
      if (typeof taken !== "number" || (isDeferred && by === "return")) continue;
      this.leaks.push({ taken, left, by });
    }
  }

  #step(node: GoNode, paths: readonly LockPath[], jumps: Jumps): readonly LockPath[] {
    if (node === this.#question.mark) this.marked.push(...paths);
    // The body of a literal runs at another time. The blocks of a statement come after its head.
    const isLater = ({ type, field }: GoNode) =>
      type.endsWith("_case") ||
      field === "consequence" ||
      field === "alternative" ||
      (field === "body" && type === "block");
    const isDeferred = node.type === "defer_statement";
    const first = node.children.filter(
      (child) => !isLater(child) && !(isDeferred && child.isNamed),
    );
    const after = this.through(first, paths, jumps);
    const hasLabel = node.children.length > 1;
    switch (node.type) {
      case "call_expression":
        return this.#call(node, after);
      case "defer_statement": {
        const releases = this.#callAmong(nodesWithin(node)) === "unlock";
        return releases ? after.map((path) => ({ ...path, isDeferred: true })) : after;
      }
      case "return_statement":
        this.leave(after, node, "return");
        return [];
      // We do not follow a jump to a label.
      case "goto_statement":
        return [];
      case "break_statement":
        if (!hasLabel) jumps.broken.push(...after);
        return [];
      case "continue_statement":
        if (!hasLabel) jumps.continued.push({ at: node, paths: after });
        return [];
      case "if_statement": {
        const branches = node.children.filter(isLater);
        const taken = branches.flatMap((branch) => this.#step(branch, after, jumps));
        return distinct(branches.length > 1 ? taken : [...taken, ...after]);
      }
      case "expression_switch_statement":
      case "type_switch_statement":
      case "select_statement": {
        const cases = node.children.filter(isLater);
        const own: Jumps = { ...jumps, broken: [] };
        const taken = cases.flatMap((each) => this.#step(each, after, own));
        const isTotal =
          node.type === "select_statement" || cases.some(({ type }) => type === "default_case");
        return distinct([...taken, ...own.broken, ...(isTotal ? [] : after)]);
      }
      case "for_statement":
        return distinct(this.#loop(node.children.filter(isLater), first.length === 1, after));
      default:
        return after;
    }
  }

  #call(node: GoNode, paths: readonly LockPath[]): readonly LockPath[] {
    if (endsProgram.test(codeOf(childByField(node, "function")))) return [];
    const kind = this.#callAmong([node]);
    if (kind === undefined) return paths;
    this.#hasLocked ||= kind === "lock";
    this.isLockLent ||= !this.#hasLocked;
    return distinct(paths.map((path) => ({ ...path, taken: kind === "lock" ? node.line : null })));
  }

  /** What the first call among these nodes does to our lock. */
  #callAmong(nodes: readonly GoNode[]) {
    const { lock, names } = this.#question;
    return lockCallsIn(nodes, names).find((call) => call.lock === lock)?.kind;
  }

  #loop(
    body: readonly GoNode[],
    isEndless: boolean,
    paths: readonly LockPath[],
  ): readonly LockPath[] {
    const jumps: Jumps = { broken: [], continued: [] };
    const round = (before: readonly LockPath[]) => {
      const after = this.through(body, before, jumps);
      return distinct([...after, ...jumps.continued.flatMap((jump) => jump.paths)]);
    };
    const first = round(paths);
    const isFree = ({ taken }: LockPath) => taken === null;
    const beganFree = paths.every(isFree);
    if (beganFree) for (const jump of jumps.continued) this.leave(jump.paths, jump.at, "continue");
    // A second round matters only if the first has left the lock taken.
    const second = beganFree && !first.every(isFree) ? round(first) : [];
    return [...jumps.broken, ...(isEndless ? [] : [...paths, ...first, ...second])];
  }
}

const endsProgram = /^(?:panic$|os\.Exit$|log\.(?:Fatal|Panic))/;

function distinct(paths: readonly LockPath[]): readonly LockPath[] {
  return [...new Map(paths.map((path) => [`${path.taken} ${path.isDeferred}`, path])).values()];
}
