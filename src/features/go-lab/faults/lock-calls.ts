import { childByField, codeOf, type GoNode } from "../lab/go-syntax.ts";

export interface LockCall {
  readonly kind: "lock" | "unlock";
  /** The lock with the type that has it, such as `Raft.mu`. */
  readonly lock: string;
}

/** What the names in the student's code stand for. */
export interface LockNameTable {
  /** The type of each receiver, such as `Raft` for `rf`. */
  readonly types: ReadonlyMap<string, string>;
  /** Functions that take or release a lock for their caller, such as `Raft.lock`. */
  readonly wrappers: ReadonlyMap<string, LockCall>;
}

/** The calls among these nodes that take or release a lock. */
export function lockCallsIn(nodes: readonly GoNode[], names: LockNameTable): readonly LockCall[] {
  return nodes.flatMap((node) => {
    const called = childByField(node, "function");
    if (called === undefined || called.type === "func_literal") return [];
    const [first = "", ...rest] = codeOf(called).split(".");
    const parts = [names.types.get(first) ?? first, ...rest];
    const [lock, name] = [parts.slice(0, -1).join("."), parts.at(-1)];
    const wrapper = names.wrappers.get(parts.join("."));
    if (wrapper !== undefined) return wrapper;
    if (name === "Lock" || name === "RLock") return { kind: "lock", lock };
    return name === "Unlock" || name === "RUnlock" ? { kind: "unlock", lock } : [];
  });
}
