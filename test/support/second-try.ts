import { appendFileSync } from "node:fs";

/** Reports that VS Code itself has made a test repeat an action. The test runner prints the count and the reasons. */
export function reportSecondTry(reason: string): void {
  console.log(`↻ ${reason}`);
  const file = process.env["RAFT_LAB_RETRIES"];
  if (file !== undefined) appendFileSync(file, `${reason}\n`);
}
