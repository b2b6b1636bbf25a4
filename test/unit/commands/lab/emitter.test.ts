import assert from "node:assert/strict";
import { test } from "node:test";
import { Emitter } from "../../../../src/commands/lab/emitter.ts";

test("all listeners get the values in one order, also if one of them fires", () => {
  const emitter = new Emitter<number>();
  const heard: number[] = [];
  emitter.event((value) => value === 1 && emitter.fire(2));
  emitter.event((value) => heard.push(value));
  emitter.fire(1);
  assert.deepEqual(heard, [1, 2]);
});

test("a listener that is removed gets nothing more, not even the value that is being told", () => {
  const emitter = new Emitter<void>();
  let calls = 0;
  emitter.event(() => second.dispose());
  const second = emitter.event(() => calls++);
  emitter.fire();
  assert.equal(calls, 0);
});

test("a listener that throws stops nobody, and its error is thrown later", (context) => {
  const later = context.mock.method(globalThis, "queueMicrotask", () => {});
  const emitter = new Emitter<void>();
  let calls = 0;
  emitter.event(() => assert.fail("broken view"));
  emitter.event(() => calls++);
  emitter.fire();
  later.mock.restore();
  assert.equal(calls, 1);
  assert.throws(later.mock.calls[0]?.arguments[0] ?? (() => {}), /broken view/);
});
