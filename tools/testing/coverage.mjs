/**
 * `npm run coverage [-- FOLDER]`: prints which lines of src the unit tests run, and writes out/coverage/lcov.info.
 * With a folder such as src/raft, only the tests of that folder run, and only its files count.
 *
 * Long tests count, too. A file that no test loads is not listed.
 */
import { mkdir } from "node:fs/promises";
import { posix, relative } from "node:path";
import { testsAt, testsBelow, unitFolderOf } from "../../test/runner/test-files.mjs";
import { root, runInTerminal } from "../setup/npm.mjs";

const folder = relative(root, process.argv[2] ?? "src").replaceAll("\\", "/");
const tests = folder === "src" ? testsAt("unit") : testsBelow(unitFolderOf(folder));
if (!folder.startsWith("src") || tests.length === 0) {
  console.error("Name a folder of src that has unit tests: npm run coverage -- src/raft");
  process.exit(2);
}

// The names of all files would not fit on the command line of Windows.
const patterns = new Set(tests.map((file) => `${posix.dirname(file)}/*.test.ts`));

await mkdir("out/coverage", { recursive: true });
process.env["RAFT_LAB_TESTS"] = "fewer";
process.exitCode = await runInTerminal(process.execPath, [
  "--test",
  "--test-isolation=none",
  "--experimental-test-coverage",
  `--test-coverage-include=${folder}/**`,
  "--test-reporter=spec",
  "--test-reporter-destination=stdout",
  "--test-reporter=lcov",
  "--test-reporter-destination=out/coverage/lcov.info",
  ...patterns,
]);
