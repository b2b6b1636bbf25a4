import assert from "node:assert/strict";
import { test } from "node:test";
import type { Failure } from "../../../../../src/trace/index.ts";
import { failureText } from "../../../../../src/views/wording/sentences/failure-text.ts";

test("a failure names the file and the location", () => {
  const file = "127.0.0.1_8000.wal";
  const failures: readonly (readonly [Failure, RegExp])[] = [
    [{ kind: "damagedWal", file, line: 12 }, /8000\.wal is damaged at line 12/],
    [{ kind: "unsupportedWal", file, line: 1 }, /another version/],
    [{ kind: "foreignWal", file, owner: "n2" }, /belongs to node2\.$/],
    [{ kind: "foreignWal", file, owner: "n2 of cluster n3" }, /belongs to node2 of cluster n3/],
    [{ kind: "missingWal", file }, /is missing/],
    [{ kind: "missingSnapshot", file: "a.snapshot", index: 7 }, /a\.snapshot is missing.* up to 7/],
    [
      { kind: "damagedSnapshot", file: "a.snapshot", line: 2, index: 7 },
      /a\.snapshot is damaged at line 2.* up to 7/,
    ],
    [{ kind: "disk", file, error: "ENOSPC" }, /could not be written: ENOSPC/],
    [
      { kind: "disk", file, error: "ENOENT: no such file" },
      /could not be written, because its folder was moved or deleted/,
    ],
    [{ kind: "socket", address: "127.0.0.1:8000", error: "EACCES" }, /127\.0\.0\.1:8000: EACCES/],
    [{ kind: "invariant", claim: "a merge leaves no gap" }, /a merge leaves no gap/],
  ];
  for (const [failure, text] of failures) assert.match(failureText(failure), text);
});
