import assert from "node:assert/strict";
import { test } from "node:test";
import type { Entry } from "../../../../src/raft/index.ts";
import { decodeFrame, type MessageFrame } from "../../../../src/sources/live/sockets/frames.ts";
import { MessageEncoder } from "../../../../src/sources/live/sockets/message-encoder.ts";

function long(letter: string): Entry {
  return { kind: "command", term: 1, command: `{"a": "${letter.repeat(2000)}"}` };
}

function frameOf(id: number, entries: readonly Entry[]): MessageFrame {
  const position = { term: 1, prevLogIndex: id, prevLogTerm: 1, leaderCommit: 0 };
  const message = {
    kind: "AppendEntries",
    from: "n1",
    to: `n${id}`,
    entries,
    ...position,
  } as const;
  return { kind: "message", id, message };
}

const [a, b, c] = [long("a"), long("b"), long("c")];

test("each message has its own entries, whatever was sent before it", () => {
  const { encode } = new MessageEncoder();
  const noOp = { kind: "noOp", term: 1 } as const;
  const sent = [[a, b], [a, b], [a], [a, b], [a, c], [], [noOp], [c, a], [noOp, a]];
  for (const [at, entries] of sent.entries()) {
    const frame = frameOf(at + 2, entries);
    assert.deepEqual(decodeFrame(encode(frame)), frame);
  }
});

test("long entries are encoded once for all peers", () => {
  const { encode } = new MessageEncoder();
  let encoded = 0;
  const counted = { ...a, toJSON: () => (encoded++, a) };
  for (const id of [2, 3, 4]) encode(frameOf(id, [counted, b]));
  assert.equal(encoded, 1);
});
