import assert from "node:assert/strict";
import { test } from "node:test";
import type { Notice } from "../../../../../src/trace/index.ts";
import { noticeText } from "../../../../../src/views/wording/sentences/notice-text.ts";

test("a notice tells what was found and what was done about it", () => {
  const notices: readonly (readonly [Notice, RegExp])[] = [
    [
      { kind: "tailCut", file: "a.wal", bytes: 7 },
      /node1: .*a\.wal was incomplete, .* Its last 7 bytes/,
    ],
    [{ kind: "fileDiffers", file: "a.log", keptAs: "a.log.differs" }, /kept as a\.log\.differs/],
    [
      { kind: "fileCompleted", file: "a.log" },
      /a\.log was missing or out of date, and has been brought up to date/,
    ],
    [
      { kind: "imported", entries: 1, term: 4 },
      /imported 1 entry from the raftos files, up to term 4/,
    ],
    [{ kind: "portMoved", address: "127.0.0.1:8000", port: 8003 }, /port 8003/],
    [
      { kind: "logFileBegins", file: "a.log", after: 7, keptAs: null },
      /a\.log begins after entry 7\.$/,
    ],
    [{ kind: "logFileBegins", file: "a.log", after: 7, keptAs: "b" }, /after entry 7.* kept as b/],
  ];
  for (const [notice, text] of notices) assert.match(noticeText(notice, "node1"), text);
});
