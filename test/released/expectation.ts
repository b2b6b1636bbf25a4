import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import * as v from "valibot";

const expectation = v.object({
  size: v.number(),
  members: v.nullable(v.array(v.object({ id: v.string(), name: v.string(), address: v.string() }))),
  learners: v.optional(v.array(v.string())),
  lastIndex: v.number(),
  term: v.number(),
  stateText: v.optional(v.string()),
  values: v.record(v.string(), v.unknown()),
  acknowledged: v.array(v.object({ index: v.number(), term: v.number(), command: v.string() })),
});

/** What a stored lab must hold: its members, its values, and every entry that was acknowledged. */
export type Expectation = v.InferOutput<typeof expectation>;

export async function expectationIn(folder: string): Promise<Expectation> {
  return v.parse(expectation, JSON.parse(await readFile(join(folder, "expected.json"), "utf8")));
}

/** True if the text of a `.log` has every acknowledged entry in the line of its index. */
export function holdsAcknowledged(log: string, { acknowledged }: Expectation): boolean {
  const lines = log.split("\n");
  return acknowledged.every(({ index, term, command }) => {
    const entry = { term, command: JSON.parse(command) };
    try {
      return isDeepStrictEqual(JSON.parse(lines[index - 1] ?? ""), entry);
    } catch {
      return false;
    }
  });
}
