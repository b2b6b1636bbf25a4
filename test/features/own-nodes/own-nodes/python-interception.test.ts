import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { createServer } from "node:http";
import { test } from "node:test";
import { promisify } from "node:util";
import { debianPython } from "../../../../tools/setup/python.mjs";
import { wiredNodes } from "../unit/wires/calls/wired-nodes.ts";

test("a program in Python that uses no proxy still calls through the router", async (context) => {
  const nodes = [0, 1].map(() => ({ command: [debianPython, "raft.py"], environment: {} }));
  const lab = await wiredNodes(context, { nodes });
  await lab.run(
    1,
    createServer((_incoming, response) => response.end("true")),
  );
  const script = `import http.client
connection = http.client.HTTPConnection("localhost", ${lab.port(1)})
connection.request("GET", "/vote?term=2")
connection.getresponse().read()`;
  const env = { ...process.env, ...lab.nodeAt(0).environment };
  const { stderr } = await promisify(execFile)(debianPython, ["-c", script], { env });
  assert.equal(stderr, "");
  assert.deepEqual(lab.seen(), [
    [0, 1, "/vote", { term: 2 }, undefined],
    [1, 0, "/vote", true, 1],
  ]);
});
