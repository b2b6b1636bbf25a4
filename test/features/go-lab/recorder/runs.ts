/**
 * `npm run trial -- recorder:runs N` records the tests of the stand-in lab N times. Its Raft keeps every rule,
 * so each finding is a false positive. After a false positive the exit code is 1.
 */
import { join } from "node:path";
import { parseArgs } from "node:util";
import { findGo, recordTests } from "../../../../src/features/go-lab/index.ts";

/** How many recordings run at once. Their tests spend most of the time waiting. */
const atOnce = 6;

const { positionals } = parseArgs({ allowPositionals: true });
const wanted = Number(positionals[0] ?? 20);
const go = await findGo();
if (go === undefined) throw new Error("there is no Go on this machine");

let [begun, done, failed, messages, alarms] = [0, 0, 0, 0, 0];

async function work(path: string): Promise<void> {
  while (begun < wanted) {
    begun++;
    const folder = join(import.meta.dirname, "lab", "raft");
    const recorded = await recordTests({ folder, run: ".", go: path });
    done++;
    messages += recorded.messages;
    if (recorded.exitCode !== 0) failed++;
    for (const { code, text, certainty } of recorded.findings) {
      alarms++;
      console.log(`run ${done}: ${certainty} ${code}: ${text}`);
    }
  }
}

await Promise.all(Array.from({ length: atOnce }, () => work(go.path)));
console.log(`${done} runs, ${failed} failed, ${messages} messages, ${alarms} findings`);
if (alarms > 0 || done === 0) process.exitCode = 1;
