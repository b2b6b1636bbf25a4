import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { readProjectCode } from "../../../../../src/sources/own-nodes/reading/index.ts";
import { Talk } from "./talk.ts";

/** Where a double vote leads in a project with these files. */
async function placesIn(files: Readonly<Record<string, string>>, name: string, command?: string[]) {
  const project = await mkdtemp(join(tmpdir(), "raft-lab-"));
  try {
    for (const [file, text] of Object.entries(files)) {
      await mkdir(dirname(join(project, file)), { recursive: true });
      await writeFile(join(project, file), text);
    }
    const talk = new Talk(undefined, await readProjectCode(project, command));
    for (const candidate of [0, 1]) {
      const id = talk.say(candidate, 2, name, { term: 1, lastLogIndex: 0, lastLogTerm: 0 });
      talk.say(2, candidate, name, { term: 1, granted: true }, id);
    }
    return talk.reader.end()[0]?.cause?.places;
  } finally {
    await rm(project, { recursive: true });
  }
}

async function placeIn(...project: Parameters<typeof placesIn>) {
  const places = await placesIn(...project);
  return places?.map(({ file, line, precision }) => `${file}:${line} ${precision}`);
}

const sources = [
  [
    "node.py",
    "request_vote",
    "def send_request_vote(s):\ndef on_request_vote_reply(s):\ndef on_request_vote(s):\ngetattr(s, 'on_' + name)",
  ],
  [
    "raft/node.go",
    "RequestVote",
    "package raft\nfunc (n *Node) sendRequestVote() {\nfunc (n *Node) RequestVote(a Args) {",
  ],
  [
    "Node.java",
    "RequestVote",
    "class Node {\nvoid run() {\n  public Reply handleRequestVote(Args args) {\nserve(this::handleRequestVote);",
  ],
  [
    "node.js",
    "/request-vote",
    'function ask() {\n  post("/request-vote")\napp.post("/request-vote", (q, r) => {',
  ],
  ["app.py", "/raft/ballot", 'def main():\n@app.route("/raft/ballot")\ndef answer():'],
  [
    "kvstore",
    "vrq",
    '#!/usr/bin/env python3\ndef ask(): send("vrq")\ndef weigh(m):\ndef loop(m):\n  if m.type == "vrq":\n    weigh(m)\nloop(m)',
  ],
] as const;

for (const [file, name, text] of sources) {
  test(`the handler of ${name} is guessed in ${file}`, async () => {
    assert.deepEqual(await placeIn({ [file]: text }, name), [`${file}:3 probable`]);
  });
}

test("generated code, tests and packages are no place, and the started file comes first", async () => {
  const text = "def RequestVote(self):";
  const files = { "a_pb2_grpc.py": text, "test_a.py": text, "node_modules/a.py": text };
  assert.deepEqual(await placeIn(files, "RequestVote"), []);
  const versions = { "a.py": text, "b.py": text };
  assert.deepEqual(await placeIn(versions, "RequestVote", ["python3", "./b.py"]), [
    "b.py:1 probable",
  ]);
});

test("a client or a launcher is no place", async () => {
  const handler = "def on_ballot(m):\nserve(on_ballot)\n";
  const files = {
    "ask.py": `${handler}if __name__ == "__main__":`,
    "kv_client.py": handler,
    "up.py": `import subprocess\n${handler}`,
    "voter.py": handler,
  };
  assert.deepEqual(await placeIn(files, "ballot", ["python3", "up.py"]), ["voter.py:1 probable"]);
});

test("a function that nobody calls is no place", async () => {
  const unused = "def on_receive_request_vote(m):\n# on_receive_request_vote(m)\n";
  assert.deepEqual(await placeIn({ "a.py": unused }, "RequestVote"), []);
  const served = { "a.py": `${unused}def RequestVote(m):` };
  assert.deepEqual(await placeIn(served, "RequestVote"), ["a.py:3 probable"]);
});

test("a table of handlers says more than their names do", async () => {
  const text = 'def weigh(m):\ndef on_ballot(m):\ndef run():\n"ballot": self.weigh,\non_ballot(m)';
  assert.deepEqual(await placeIn({ "a.py": text }, "ballot"), ["a.py:1 probable"]);
});

test("a line in the main loop of a script is not said to be in the function above it", async () => {
  const around = async (text: string) =>
    (await placesIn({ "a.py": text }, "ballot"))?.map((place) => [place.line, place.function]);
  const branch = '  if m.type == "ballot":\n    pass\nstep(m)';
  assert.deepEqual(await around(`def step(m):\n  pass\nfor m in inbox:\n${branch}`), [[4, ""]]);
  assert.deepEqual(await around(`def step(m):\n\n# Votes\n${branch}`), [[4, "step"]]);
});
