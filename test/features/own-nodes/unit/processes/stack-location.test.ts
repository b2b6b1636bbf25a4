import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { findOwnCodeInStack } from "../../../../../src/features/own-nodes/processes/stack-location.ts";

test("a stack leads to the innermost line of the student's own code", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-stack-"));
  context.after(() => rm(folder, { recursive: true }));
  const library = "env/site-packages/raft.py";
  for (const file of ["raft.py", library, "raft.js", "raft.go", "src/lab/Node.java", "main.rs"]) {
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await writeFile(join(folder, file), "one\n  two\nthree\n");
  }
  const locationOf = async (...lines: readonly string[]) => {
    const location = await findOwnCodeInStack(lines, { folder, roots: [folder] });
    return location && `${location.file}:${location.line} ${location.function} ${location.code}`;
  };
  const python = [
    "Traceback (most recent call last):",
    '  File "raft.py", line 3, in <module>',
    `  File "${join(folder, "raft.py")}", line 2, in vote`,
    `  File "${library}", line 1, in send`,
    '  File "/nowhere/raft.py", line 1, in run',
    "KeyError: 'term'",
  ];
  assert.equal(await locationOf(...python), "raft.py:2 vote two");
  assert.equal(await locationOf(...python, ...Array.from("many later lines")), undefined);
  const script = ["    at vote (raft.js:2:5)", "    at raft.js:3:1", "Node.js v24"];
  assert.equal(await locationOf(...script), "raft.js:2 vote two");
  assert.equal(
    await locationOf("\traft.go:2 +0x1d", "main.main()", "\traft.go:3"),
    "raft.go:2  two",
  );
  assert.equal(await locationOf("\tat lab.Node.vote(Node.java:2)"), "src/lab/Node.java:2 vote two");
  assert.equal(await locationOf("thread 'main' panicked at main.rs:2:5:"), "main.rs:2  two");
});
