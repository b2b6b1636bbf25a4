/**
 * `npm run trial -- recorder:disguises N` reads a correct Raft and one with a bug in each of N disguises. The exit code
 * is 1 if the correct one gets an error. `--first SEED` begins at another seed, and `--gaps` says why a disguise
 * was not checked.
 */
import { parseArgs } from "node:util";
import { Disguise } from "../../message-checks/support/disguise.ts";
import { recordLabRuns, verdictOn } from "./disguised-runs.ts";

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { first: { type: "string", default: "1" }, gaps: { type: "boolean" } },
});
const [first, count] = [Number(values.first), Number(positionals[0] ?? 500)];
const { right, wrong } = await recordLabRuns();
const total = { errors: 0, hints: 0, unjudged: 0, seen: 0, proved: 0 };

for (let seed = first; seed < first + count; seed++) {
  const disguise = new Disguise(seed);
  const [run, planted] = [right[seed % right.length], wrong[seed % wrong.length]];
  if (run === undefined || planted === undefined) throw new Error("a seed is a whole number");
  const t = (text: string) => console.log(`${disguise.toString()}: ${text}`);
  const { errors, hints, gaps } = verdictOn(run, disguise);
  const [finding] = [...errors, ...hints];
  if (finding !== undefined) t(`${run.test}: ${finding.certainty}: ${finding.text}`);
  if (values.gaps === true && gaps.length > 0) t(`not checked: ${gaps[0]}`);
  const found = verdictOn(planted, disguise);
  const isProved = found.errors.some(({ code }) => code === planted.bug);
  const isSeen = isProved || found.hints.some(({ code }) => code === planted.bug);
  if (values.gaps === true && !isSeen && found.gaps.length === 0) t(`misses ${planted.bug}`);
  total.errors += Number(errors.length > 0);
  total.hints += Number(hints.length > 0);
  total.unjudged += Number(gaps.length > 0);
  total.seen += Number(isSeen);
  total.proved += Number(isProved);
}

console.log(
  `${count} disguises. Correct Raft: ${total.errors} with an error, ${total.hints} with a hint, ${total.unjudged} not checked in full. Planted bug: ${total.seen} seen, ${total.proved} as an error.`,
);
if (total.errors > 0) process.exitCode = 1;
