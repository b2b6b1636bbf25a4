import { test, type TestContext } from "node:test";
import { isQuick } from "./case-count.ts";

/** Two stages share the same test files: one gets `none` of the long ones, the other `only` them. A release runs `all`. */
const share = process.env["RAFT_LAB_LONG_TESTS"];

/**
 * A test that `npm test` and `npm run check` leave to `npm run test:all`. This is for tests that compute for a
 * fifth of a second or more, or wait for seconds. Their subject must change rarely, or a shorter test must cover
 * it, too. Only a test file may import this: the runner finds the long tests by that import.
 */
export function longTest(name: string, run: (context: TestContext) => void | Promise<void>): void {
  const skip = (isQuick || share === "none") && "it takes long";
  // With `only: false`, Node drops the test without a word if several files share a process.
  void test(name, share === "only" ? { only: true } : { skip }, run);
}
