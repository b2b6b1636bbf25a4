import assert from "node:assert/strict";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import files from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { setTimeout } from "node:timers/promises";
import { crc32 } from "node:zlib";
import { WatchedLab } from "../../../../src/hosts/language-server/watched-lab.ts";
import { log, testTiming } from "./test-editor.ts";

const logName = "127.0.0.1_8000.log";
/** A healthy read ends much earlier. */
const stallMillis = 150;

function walLine(record: object): string {
  const json = JSON.stringify(record);
  return `${crc32(json).toString(16).padStart(8, "0")} ${json}\n`;
}

/** A node with one entry, whose log is open. Only the test starts checks. */
async function openNode(t: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), "raft-lab-overlap-"));
  const [logPath, walPath] = [join(folder, logName), join(folder, "127.0.0.1_8000.wal")];
  const records = [
    { kind: "header", n: 0, version: 3, node: "n1", cluster: "udTQ16ccFoBfVcri6CJ3c" },
    { kind: "vote", n: 1, term: 1, votedFor: "n1" },
    { kind: "entry", n: 2, index: 1, term: 1, command: null },
  ];
  writeFileSync(walPath, records.map(walLine).join(""));
  writeFileSync(logPath, log("1:"));
  const shown: string[] = [];
  const timing = { ...testTiming, debounceMillis: 60_000, maxDelayMillis: 60_000 };
  const lab = new WatchedLab(folder, timing, () => Promise.resolve(null), {
    checked: (_file, problems) => shown.push(...problems.map(({ rule }) => rule)),
    checkedAll: () => {},
    highlightsChanged: () => {},
    learned: () => {},
    stale: () => {},
    failed: (error) => shown.push(String(error)),
  });
  t.after(() => {
    lab.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  lab.open(logName, log("1:"), "log", false);
  await lab.checkNow();
  await lab.checkNow();

  /** Appends an entry to the log, and lets the editor load it. */
  function append({ isInWal }: { readonly isInWal: boolean }): void {
    const entry = { kind: "entry", n: 3, index: 2, term: 1, command: '{"x": 1}' };
    if (isInWal) appendFileSync(walPath, walLine(entry));
    appendFileSync(logPath, log("1:x=1"));
    lab.change(logName, readFileSync(logPath, "utf8"));
  }
  return { lab, shown, append };
}

/** Runs a check. Before its nth listing of the folder, `interrupt` starts another read, which then meets a slow disk. */
async function checkWithInterruption(
  t: TestContext,
  lab: WatchedLab,
  nth: number,
  interrupt: () => Promise<void>,
): Promise<void> {
  const { readdir, open } = files;
  const opening = Promise.withResolvers<void>();
  let interruption: Promise<void> | undefined;
  let listings = 0;
  t.mock.method(files, "readdir", async (...parameters: Parameters<typeof readdir>) => {
    if (++listings === nth) {
      interruption = interrupt();
      await Promise.race([opening.promise, setTimeout(stallMillis)]);
    }
    return readdir(...parameters);
  });
  t.mock.method(files, "open", async (...parameters: Parameters<typeof open>) => {
    if (interruption !== undefined) {
      opening.resolve();
      await setTimeout(stallMillis);
    }
    return open(...parameters);
  });
  syncBuiltinESMExports();
  try {
    await lab.checkNow();
  } finally {
    t.mock.restoreAll();
    syncBuiltinESMExports();
  }
  await (interruption ?? assert.fail(`the check listed the folder only ${listings} times`));
}

for (const [nth, moment] of [
  [1, "before"],
  [2, "after"],
] as const) {
  test(`a log is not compared with an older wal if another read begins ${moment} the check's own`, async (t) => {
    const { lab, shown, append } = await openNode(t);
    await checkWithInterruption(t, lab, nth, () => {
      append({ isInWal: true });
      return lab.readNow();
    });
    await lab.checkNow();
    await lab.checkNow();
    assert.deepEqual(shown, []);
  });
}

test("an entry that the wal really lacks is reported after such a read", async (t) => {
  const { lab, shown, append } = await openNode(t);
  await checkWithInterruption(t, lab, 2, () => {
    append({ isInWal: false });
    return lab.readNow();
  });
  await lab.checkNow();
  await lab.checkNow();
  assert.deepEqual([...new Set(shown)], ["entry-not-in-wal"]);
});
