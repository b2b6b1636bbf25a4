import { parseArgs } from "node:util";
import type { Bug } from "./bug.ts";
import { bugs } from "./bugs.ts";

// What the commands that plant bugs have in common.

const atOnce = 2;

/** Does the same with each item, two at a time. The results are in the order of the items. */
export async function inParallel<T, R>(
  items: readonly T[],
  run: (item: T) => Promise<R>,
): Promise<readonly R[]> {
  const results: R[] = [];
  let next = 0;
  const worker = async (): Promise<void> => {
    for (let at = next++; at < items.length; at = next++) {
      const item = items[at];
      if (item !== undefined) results[at] = await run(item);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
  return results;
}

/** Reads which bugs the user has chosen, and the file for the results. Ends if they make no sense. */
export function readArguments(command: string): {
  readonly chosen: readonly Bug[];
  readonly json: string | undefined;
} {
  try {
    const { values } = parseArgs({
      options: { only: { type: "string", default: "" }, json: { type: "string" } },
    });
    const { only, json } = values;
    const chosen = bugs.filter(({ id, name }) => id.startsWith(only) || name.includes(only));
    if (chosen.length > 0) return { chosen, json };
    console.error(`there is no bug with "${only}" in its id or name`);
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
  }
  console.error(`usage: npm run ${command} [--only WORDS] [--json FILE]`);
  return process.exit(2);
}
