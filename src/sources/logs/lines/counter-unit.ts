import type { Millis } from "../../../raft/index.ts";
import type { PlacedStatement } from "./statement.ts";

/**
 * A counter of six digits is read in the course's unit, but a student may have changed it. If the tester's own
 * times contradict the counter, its times are left out: no duration is better than a wrong one.
 */
export function withoutWrongCounter(
  statements: readonly PlacedStatement[],
): readonly PlacedStatement[] {
  if (!isContradicted(statements)) return statements;
  return statements.map((placed) =>
    isCounted(placed.statement.time)
      ? { ...placed, statement: { ...placed.statement, time: null } }
      : placed,
  );
}

/** A date is much later than this. */
function isCounted(time: Millis | null): time is Millis {
  return time !== null && time < 1e10;
}

/** The first and the last time that the counter shows in a test. */
interface Shown {
  readonly first: Millis;
  last: Millis;
}

function isContradicted(statements: readonly PlacedStatement[]): boolean {
  let seen: Shown | null = null;
  let before: (Shown & { readonly took: Millis }) | null = null;
  for (const { statement } of statements) {
    const { said, time } = statement;
    if (said.kind === "testBegins") seen = null;
    else if (said.kind === "testEnds" && said.took !== undefined && seen !== null) {
      const { first, last }: Shown = seen;
      if (last - first > 2 * said.took + 1000) return true;
      // The counter goes on from one test to the next, unless each test has a process of its own.
      const isTooSlow =
        before !== null && first > before.last && first - before.first < before.took / 5;
      if (isTooSlow && last - first < said.took / 5) return true;
      before = { first, last, took: said.took };
      seen = null;
    } else if (isCounted(time)) {
      seen ??= { first: time, last: time };
      seen.last = time;
    }
  }
  return false;
}
