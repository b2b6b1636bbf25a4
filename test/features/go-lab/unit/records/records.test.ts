import assert from "node:assert/strict";
import { test } from "node:test";
import { RecordDecoder } from "../../../../../src/features/go-lab/records/records.ts";

/** A record of the watchdog. Its text must be shorter than 64 bytes, so that its length takes one byte. */
function look(process: number, ...stacks: readonly string[]): Buffer {
  const text = stacks.join("\n\n");
  const head = Buffer.alloc(18);
  head.writeUInt32LE(head.length + text.length);
  head.write("G", 4);
  head.writeUInt32LE(process, 5);
  head.writeUInt8(2 * text.length, 17);
  return Buffer.concat([head, Buffer.from(text)]);
}

function stacksIn(...looks: readonly Buffer[]): readonly string[] {
  return [...new RecordDecoder().take(Buffer.concat(looks))].map((record) => {
    return record.kind === "stacks" ? record.text.replaceAll("\n\n", " ") : record.kind;
  });
}

test("a stack that has not changed is taken from the last look of the same process", () => {
  assert.deepEqual(
    stacksIn(look(1, "a", "b"), look(2, "x"), look(1, "=1", "c", "=0"), look(1, "=0", "=1")),
    ["a b", "x", "b c a", "b c"],
  );
});

test("a look is damaged if it names a stack that the last look did not have", () => {
  assert.throws(() => stacksIn(look(1, "a"), look(1, "=1")), /damaged/);
});

test("a field does not reach into the next record", () => {
  const tooLong = look(1, "a");
  tooLong.writeUInt8(2 * 5, 17);
  assert.throws(() => stacksIn(tooLong, look(1, "b")), /damaged/);
});
