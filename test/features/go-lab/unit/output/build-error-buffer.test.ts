import assert from "node:assert/strict";
import { test } from "node:test";
import { BuildErrorBuffer } from "../../../../../src/features/go-lab/output/build-error-buffer.ts";

function take(...texts: readonly string[]) {
  let told = "";
  const errors = new BuildErrorBuffer((text) => (told += text));
  for (const text of texts) errors.take(text);
  return { told, held: errors.text };
}

test("compiler errors are held back, with all output after them", () => {
  const error = "# 6.5840/raft\n./config.go:3:5: undefined: x\n";
  const end = "FAIL\t6.5840/raft [build failed]\n";
  const { told, held } = take("go: downloading a\n", error, end);
  assert.equal(told, "go: downloading a\n");
  assert.equal(held, error + end);
});

test("the output of a test is never held back, even if it looks like a compiler error", () => {
  const texts = ["Test (3A): initial election ...\n", "# leader 2\n", "PASS\n"];
  assert.deepEqual(take(...texts), { told: texts.join(""), held: "" });
});

test("errors are held back also if Go's verdict is read before them", () => {
  let printed = "";
  const errors = new BuildErrorBuffer((text) => (printed += text));
  const [error, verdict] = ["# lab/raft\nraft.go:3:1: wrong\n", "FAIL\tlab/raft [build failed]\n"];
  errors.take(verdict);
  errors.take(error);
  assert.deepEqual([errors.text, printed], [error, ""]);
  errors.flush();
  assert.equal(printed, error + verdict);
});
