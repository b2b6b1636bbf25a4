/**
 * `npm run trial -- regexes`: a tool checks every regular expression of ours. It searches for texts that would
 * make the expression run for ever.
 *
 * The exit code is 1 if an expression is unsafe, or cannot be read or checked, and `allowed.ts` does not
 * list it. It is also 1 if `allowed.ts` lists an expression without need.
 *
 * It passes over the expressions that `known-safe.txt` lists as safe, unless it gets `--all`. With `UPDATE=1` it
 * writes that list anew.
 */
import { parseArgs } from "node:util";
import { allowedPatterns } from "./allowed.ts";
import { checkPattern } from "./check-pattern.ts";
import { patternHash, readSafeHashes, writeSafeHashes } from "./known-safe.ts";
import { ourPatterns } from "./our-patterns.ts";
import type { Pattern } from "./pattern.ts";

const { values } = parseArgs({ options: { all: { type: "boolean", default: false } } });
const atOnce = 2;
const { patterns, unreadable } = ourPatterns();
const faults = unreadable.map((where) => `${where}: what it is made of cannot be read`);
const needed = new Set<string>();
const safe = new Set<string>();

// The same pattern may stand in several places, but is checked only once.
const bySource = new Map<string, Pattern[]>();
for (const pattern of patterns) {
  const mark = patternHash(pattern);
  bySource.set(mark, [...(bySource.get(mark) ?? []), pattern]);
}
const knownSafe = values.all ? new Set() : await readSafeHashes();
for (const mark of bySource.keys()) if (knownSafe.has(mark)) safe.add(mark);
const listed = safe.size;
const queue = [...bySource].filter(([mark]) => !safe.has(mark)).map(([, same]) => same);
await Promise.all(
  Array.from({ length: atOnce }, async () => {
    for (let same = queue.pop(); same !== undefined; same = queue.pop()) await look(same);
  }),
);
for (const { file, source } of allowedPatterns) {
  if (!needed.has(key(file, source)))
    faults.push(`${file}: /${source}/ needs no exception any more`);
}

if (process.env["UPDATE"] === "1") await writeSafeHashes(safe);
console.log(faults.map((fault) => `${fault}\n`).join(""));
console.log(
  `patterns=${bySource.size} safe=${safe.size} judged-before=${listed} allowed=${needed.size} faults=${faults.length}`,
);
process.exitCode = faults.length === 0 && patterns.length > 0 ? 0 : 1;

async function look(same: readonly Pattern[]): Promise<void> {
  const [first] = same;
  if (first === undefined) return;
  const verdict = await checkPattern(first);
  if (verdict.kind === "safe") {
    safe.add(patternHash(first));
    return;
  }
  const what =
    verdict.kind === "unknown"
      ? `cannot be checked (${verdict.why})`
      : `${verdict.complexity}, with ${verdict.attack}`;
  for (const { where, source } of same) {
    const file = where.split(/[: ]/, 1)[0] ?? where;
    const leave = allowedPatterns.find((each) => each.file === file && each.source === source);
    if (leave === undefined) faults.push(`${where}: /${source}/: ${what}`);
    else needed.add(key(file, source));
  }
}

function key(file: string, source: string): string {
  return `${file} ${source}`;
}
