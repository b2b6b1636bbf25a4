import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { crc32 } from "node:zlib";
import {
  append,
  compacted,
  logOf,
  slice,
  truncateFrom,
  type Entry,
} from "../../../../src/raft/index.ts";
import { extendLogFileBeginning } from "../../../../src/sources/live/raftos/log-file-beginning.ts";
import { RaftosLogFile } from "../../../../src/sources/live/raftos/raftos-log-file.ts";
import { logLine } from "../../../../src/sources/live/raftos/raftos-format.ts";
import { uncompactedLogFileBeginning } from "../../../../src/sources/live/wal/wal.ts";
import { folderFor } from "./folders.ts";

function entriesOf(count: number, name: string): readonly Entry[] {
  return Array.from({ length: count }, (_, at) => {
    return { kind: "command", term: 1, command: `{"${name}": ${at}}` };
  });
}

test("a log file is cut at the right line, although many entries before are gone from the log", async (t) => {
  const path = join(await folderFor(t), "127.0.0.1_8000.log");
  const before = logOf(entriesOf(2500, "x"));
  const options = { earlierLog: null, lost: () => assert.fail("nothing is lost"), onNotice() {} };
  const file = await RaftosLogFile.open(path, {
    ...options,
    log: before,
    beginning: uncompactedLogFileBeginning,
  });
  t.after(() => file.close());
  const beginning = await extendLogFileBeginning(uncompactedLogFileBeginning, before, 2000);
  let whole = before;
  for (const [keep, name] of [
    [2500, "more"],
    [2100, "other"],
    [2105, "last"],
  ] as const) {
    const entries = entriesOf(9, name);
    whole = append(truncateFrom(whole, keep + 1), entries);
    await file.write(keep, entries, { log: compacted(whole, 2000), beginning });
    assert.equal(await readFile(path, "utf8"), slice(whole, 1).map(logLine).join(""));
    assert(await file.isUnchanged());
  }
});

test("the beginning has the length and the checksum of all lines whose entries are gone", async () => {
  const log = logOf(entriesOf(2500, "x"));
  const first = await extendLogFileBeginning(uncompactedLogFileBeginning, log, 1234);
  const second = await extendLogFileBeginning(first, compacted(log, 1234), 2001);
  const text = slice(log, 1, 2001).map(logLine).join("");
  assert.deepEqual(second, { after: 0, bytes: text.length, crc: crc32(text) });
});
