import assert from "node:assert/strict";
import { test } from "node:test";
import { withNodeNames } from "../../../../src/features/own-nodes/with-node-names.ts";

/** The setup gives `ann` an address, and leaves that of `bob` to us. Each reaches the other by a port of ours. */
function named(text: string, copy = true): string {
  const nodes = [
    { id: "ann", address: "localhost:8000", reaches: ["localhost:8000", "127.0.0.1:4001"] },
    { id: "bob", address: "127.0.0.1:2002", reaches: ["127.0.0.1:4002", "127.0.0.1:2002"] },
  ].map((node) => ({ ...node, environment: { PYTHONPATH: "/scratch/shim" } }));
  const setup = { copy, nodes: [{ address: { port: 8000 } }, {}] };
  return withNodeNames(text, setup, nodes, ["/scratch/node1", "/scratch/node10"]);
}

test("a port that was made for the run gives way to the name of its node", () => {
  assert.equal(named("127.0.0.1:4001, 127.0.0.1:4002, localhost:2002"), "bob, ann, bob");
});

test("an address of the setup stays, and so does a stranger's", () => {
  const text = "127.0.0.1:8000, 127.0.0.1:40011, 10.0.0.1:4001";
  assert.equal(named(text), text);
});

test("a temporary folder is named after its node", () => {
  assert.equal(named('File "/scratch/node10/raft.py"'), `File "<bob's copy>/raft.py"`);
  assert.equal(named("/scratch/node1/term.json", false), "<ann's folder>/term.json");
  assert.equal(named('"/scratch/shim/site.py"'), '"<Raft Lab>/site.py"');
});
