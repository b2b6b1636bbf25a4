/**
 * `npm run trial -- branches N [--moments M]`: runs N seeds. From M random moments of each run, a branch goes on
 * in another way, and every check runs over the whole branch. The exit code is 1 if there is a finding.
 */
import { parseArgs } from "node:util";
import { branchSeed } from "./support/branch.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { moments: { type: "string", default: "5" } },
});
const [seeds, moments] = [Number(positionals[0] ?? "200"), Number(values.moments)];
if (!Number.isSafeInteger(seeds) || !Number.isSafeInteger(moments) || seeds < 1 || moments < 1) {
  console.error("usage: npm run trial -- branches N [--moments M]");
  process.exit(2);
}

let [events, failures] = [0, 0];
for (let seed = 1; seed <= seeds; seed++) {
  const branches = branchSeed(seed, moments);
  events += branches.events;
  failures += branches.failures.length;
  for (const failure of branches.failures) console.log(failure);
}
console.log(
  `${seeds * moments} branches of ${seeds} seeds: ${events} events after the moments, ${failures} with a finding`,
);
process.exitCode = failures > 0 ? 1 : 0;
