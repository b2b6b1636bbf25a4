import { invariant } from "../../../raft/index.ts";
import { parseFaultScript, scriptText, type FaultScript } from "../request/script.ts";
import { isInScope, type ScriptScope } from "./script-scope.ts";

export function exampleScriptsIn(scope: ScriptScope): readonly FaultScript[] {
  return examples.filter((example) => example.every(({ kind }) => isInScope(kind, scope)));
}

/** The example scripts whose bug may break a rule without any violation, so that only a recorded run shows it. */
export function exampleScriptsToRecord(scope: ScriptScope): readonly FaultScript[] {
  return exampleScriptsIn(scope).filter(
    (example) => scriptText(example) === conflictingTail.replaceAll(" ", ""),
  );
}

/** A snapshot ends in the middle of a deposed leader's entries, and another entry is committed behind it. */
const conflictingTail = "N3 E2 w P1 S5 w S3 a p120 H p300 S1 a";

/**
 * The situations that the paper warns of. A purely random search needs thousands of seeds to reach the longer ones. They
 * only inject faults, and expect nothing of a Raft. `request/script.ts` explains the letters.
 */
const examples: readonly FaultScript[] = [
  // Some bugs need no fault.
  "N3 w S2 a",
  // §5.2: a node misses an election, and asks for the votes of the same term. Meanwhile a node may restart.
  "N3 v L2 w w",
  "N3 v L2 r1 R w w",
  "N3 v L2 w R1 H w",
  // A vote returns when its candidate is in the next term.
  "N3 v r1 Z1 w G p20",
  // §5.4: a leader is cut off just after its commit, and its followers restart.
  "N3 w S1 c P1 R6 w S1 c",
  // The leader's log grows while a reply is on its way.
  "N3 w S1 r1 Z1 S1 p5 P1 G c w S1 c",
  "N3 w p30 Y6 S1 r2 p5 P1 S1 G c w S1 c",
  // §5.3: a short request arrives after a longer one.
  "N3 w p30 Q6 S1 p120 S1 c P1 G w S1 c",
  // A deposed leader returns with entries that were never committed.
  "N3 w S1 c P1 S3 w S2 a H a",
  // A deposed leader learns the new term just as it sends those entries.
  "N3 w P1 S1 w S1 c P1 A4 r1 p3 J2 p5 w S1 c",
  // Figure 8: two leaders each keep an entry to themselves, and then both lead again.
  "N3 w P1 S1 w P1 S1 w c P1 w S1 c",
  // A leader's entries are replaced. It leads again, and then gets the replies of its first term.
  "N5 w p30 P3 Y2 S3 w P4 S1 a P5 w P9 S1 G c w S1 c",
  // The same, but it had those replies in time.
  "N5 w P3 S3 w P4 S1 a P5 w P9 S1 c w S1 c",
  // §7: a snapshot reaches a node that has later entries, and has already confirmed them.
  "N3 E2 w p30 Y6 S2 p120 L2 S1 p120 G2 n P1 G c w S1 c",
  // A snapshot replaces entries that were never committed.
  "N3 E2 w P1 S5 w S2 c H n P1 w S1 c",
  // A node restarts just after it has got a snapshot.
  "N3 E2 w D4 S3 a H n R S1 a R7 w S1 c",
  // A node restarts while it takes a snapshot, or while it installs one.
  "N3 E2 w S2 c K1 w S1 a",
  "N3 E2 w L4 S3 c p20 H K1 S1 a",
  // Old snapshots and entries reach a node together with new ones.
  "N3 E2 w Y4 S3 c Z4 S2 a p120 H S1 n G a",
  conflictingTail,
  // A leader is deposed in the middle of Start, or a second call overtakes the first.
  "N3 w B2 S1 P1 w H p200 U S1 a",
  "N3 w B2 S1 S1 U a",
  // On the way to applyCh, an entry overtakes an entry or a snapshot, or a snapshot overtakes an entry.
  "N3 w C1 S1 c S1 c",
  "N3 E2 w L4 S2 c p20 C4 H c S1 p300",
  "N3 E2 w C4 S1 p250 L4 S3 c p20 H p300 U a",
  // A goroutine of a leader or a candidate goes on in a later term, or after a snapshot.
  "N3 w P1 S1 F1 w S1 c H p200 U p20 S1 a",
  "N3 v F3 P1 w H p200 U p20 S1 a",
  "N3 E2 w S1 F1 S3 a U a",
  // The lost calls of a leader fail only after it was deposed.
  "N3 W2000 w P1 S1 w S1 c H p900 S1 a",
].map((text) => {
  const script = parseFaultScript(text.replaceAll(" ", ""));
  invariant(script !== undefined, "a plot is a script");
  return script;
});
