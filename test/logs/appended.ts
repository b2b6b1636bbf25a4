/**
 * `npm run trial -- logs:appended [N] [FIRST_SEED]`: checks N logs that each hold several correct runs.
 *
 * It prints each log with an error, and then the exit code is 1.
 */
import { appendedRuns, errorsInLog } from "./appended-runs.ts";

const [count = 400, first = 1] = process.argv.slice(2).map(Number);
if (!Number.isSafeInteger(count) || !Number.isSafeInteger(first)) {
  console.error("usage: npm run trial -- logs:appended [N] [FIRST_SEED]");
  process.exit(2);
}

let falsePositives = 0;
for (let seed = first; seed < first + count; seed++) {
  const { dialect, text } = appendedRuns(seed);
  const [error] = errorsInLog(text);
  if (error === undefined) continue;
  falsePositives++;
  console.log(`seed ${seed} (${dialect}): ${error}`);
}
console.log(`${count} logs: ${falsePositives} with a false error`);
if (falsePositives > 0) process.exitCode = 1;
