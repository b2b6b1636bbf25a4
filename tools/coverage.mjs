/**
 * `npm run coverage [-- FOLDER]`: prints which lines of src the unit tests run, and writes out/coverage/lcov.info.
 * With a folder such as src/raft, only the tests of that folder run, and only its files count.
 *
 * Long tests are left out, as in `npm run check`. A file that no test loads is not listed.
 */
import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { relative } from "node:path";
import { root, runInTerminal } from "./npm.mjs";

const folder = relative(root, process.argv[2] ?? "src").replaceAll("\\", "/");
const tests = folder.replace(/^src\b/, "test/unit");
if (tests === folder || !existsSync(tests)) {
  console.error(
    "Name a folder of src that has its tests in test/unit: npm run coverage -- src/raft",
  );
  process.exit(2);
}

await mkdir("out/coverage", { recursive: true });
process.env["RAFT_LAB_TESTS"] = "quick";
process.exitCode = await runInTerminal(process.execPath, [
  "--test",
  "--test-isolation=none",
  "--experimental-test-coverage",
  `--test-coverage-include=${folder}/**`,
  "--test-reporter=spec",
  "--test-reporter-destination=stdout",
  "--test-reporter=lcov",
  "--test-reporter-destination=out/coverage/lcov.info",
  `${tests}/**/*.test.ts`,
]);
