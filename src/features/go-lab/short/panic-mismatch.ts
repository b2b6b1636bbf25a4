import type { RoundTrace } from "./round-trace.ts";

/** Why a panic may come from a difference between the short test and the student's tester; empty if it cannot. */
export function panicMismatch({ lines }: RoundTrace, output: string): string {
  if (output.includes("panic: interface conversion: interface {} is string, not "))
    return "your Raft does not accept strings as commands";
  const hasNothingHappened = lines.every(({ kind }) => kind === "round" || kind === "wait");
  return hasNothingHappened && output.includes("nil pointer dereference")
    ? "your Raft uses a nil pointer before it has a leader, perhaps one that only your tester sets"
    : "";
}
