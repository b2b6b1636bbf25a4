import assert from "node:assert/strict";
import { test } from "node:test";
import { fieldsOfMessage } from "../../../../../src/features/own-nodes/message-reading/message-fields.ts";
import {
  numberFieldOf,
  type Fields,
} from "../../../../../src/features/message-checks/translation/field-lookup.ts";

const append = { Term: 2, PrevLogTerm: 1, Entries: [], LeaderCommit: 3 };

/** The prevLogIndex that is read in a recorded Go test, and the one that is read on a wire. */
function read(fields: Fields): readonly (number | undefined)[] {
  return [
    numberFieldOf(fields, "prevLogIndex"),
    fieldsOfMessage(fields).numbers.get("prevLogIndex"),
  ];
}

test("both readers know PrevLogInd and IndexBefore", () => {
  assert.deepEqual(read({ ...append, PrevLogInd: 7 }), [7, 7]);
  assert.deepEqual(read({ ...append, IndexBefore: 7 }), [7, 7]);
  assert.equal(numberFieldOf({ Term: 2, LastLogInd: 7, LastLogTerm: 1 }, "lastLogIndex"), 7);
});

test("a reader prefers its own spelling to that of the other", () => {
  assert.deepEqual(read({ ...append, PrevLogInd: 7, IndexBefore: 8 }), [8, 7]);
});

test("a reader takes no spelling of the other where a doubt is left", () => {
  assert.deepEqual(read({ Term: 2, PrevLogInd: 7 }), [undefined, 7]);
  assert.deepEqual(read({ Term: 2, IndexBefore: 7 }), [7, undefined]);
  assert.deepEqual(read({ ...append, PrevLogInd: 7, Prev: 8 }), [undefined, 7]);
  assert.deepEqual(read({ ...append, IndexBefore: 7, Index: 8 }), [7, undefined]);
  assert.deepEqual(read({ ...append, IndexBefore: 7, Success: false }), [7, undefined]);
  assert.deepEqual(read({ ...append, PrevLogLen: 7 }), [undefined, 7]);
  assert.deepEqual(read({ ...append, CompressedIndex: 7 }), [7, undefined]);
});
