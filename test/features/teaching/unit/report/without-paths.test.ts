import assert from "node:assert/strict";
import { test } from "node:test";
import { withoutPaths } from "../../../../../src/features/teaching/report/without-paths.ts";

test("of a path in an error only the name of the file is left", () => {
  const cases = {
    "EACCES: permission denied, open '/home/ann/my lab/node1.log'":
      "EACCES: permission denied, open 'node1.log'",
    "ENOSPC: write 'C:\\Users\\ann\\x.wal', rename '/tmp/a' -> '/tmp/b'":
      "ENOSPC: write 'x.wal', rename 'a' -> 'b'",
    "it can't be read, nor can '/home/ann/x.wal'": "it can't be read, nor can 'x.wal'",
    "the value 'x/y' stays, and so does 'a": "the value 'x/y' stays, and so does 'a",
    "EIO: open '/home/Ann O'Neil/lab/x.wal'": "EIO: open 'x.wal'",
    "stopped (/home/Ann Berg/x.wal is not a regular file)": "stopped (x.wal is not a regular file)",
    '  File "/home/ann/node.py", line 3': '  File "node.py", line 3',
    "no path": "no path",
  };
  for (const [text, shown] of Object.entries(cases)) assert.equal(withoutPaths(text), shown);
});
