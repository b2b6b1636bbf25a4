/**
 * `npm run trial -- sabotage:shrink WORDS [--seed S] [--profile NAME] [--check CHECK] [--out FILE]`: does the
 * same as `npm run shrink`, but with a bug. It plants the one bug with these words in its name in a copy of
 * the source, finds the first seed that shows the bug, and shortens its run to a scenario.
 *
 * The scenario passes in the source without the bug. In scenarios/, it keeps the bug from coming back.
 */
import { writeFile } from "node:fs/promises";
import { parseArgs } from "node:util";
import { bugs } from "./bugs.ts";
import { SourceCopy } from "./source-copy.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string" },
    profile: { type: "string" },
    check: { type: "string" },
    out: { type: "string" },
  },
});
const words = positionals.join(" ");
const chosen = bugs.filter(({ name }) => name.includes(words));
const [bug] = chosen;
if (bug === undefined || chosen.length > 1) {
  console.error(`${chosen.length} bugs have "${words}" in their name, not one`);
  process.exit(2);
}

const named = bug.caughtBy.find((catcher) => catcher.kind === "seeds")?.check;
const { out, check = named, ...others } = values;
const told = Object.entries({ ...others, check }).flatMap(([name, value]) =>
  value === undefined ? [] : [`--${name}`, value],
);
const copy = await SourceCopy.make();
try {
  await copy.plant(bug);
  const file = "shrunk.raft";
  console.log(await copy.run("tools/fuzz/shrink.ts", ...told, "--out", file));
  const text = await copy.read(file);
  if (out === undefined) console.log(text);
  else await writeFile(out, text);
} finally {
  await copy.remove();
}
