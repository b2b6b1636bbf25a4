import assert from "node:assert/strict";
import { test } from "node:test";
import { withLfEnds } from "../../../src/platform/index.ts";

test("only the \\r of a CRLF is removed, wherever a piece ends", async () => {
  const text = Buffer.from("a\r\n\r\nb\rc\n\r\r\nü\r");
  for (let cut = 0; cut <= text.length; cut++) {
    const converted: Uint8Array[] = [];
    for await (const piece of withLfEnds([text.subarray(0, cut), text.subarray(cut)])) {
      converted.push(piece);
    }
    assert.equal(Buffer.concat(converted).toString(), "a\n\nb\rc\n\r\nü\r");
  }
});
