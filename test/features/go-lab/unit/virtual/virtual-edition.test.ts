import assert from "node:assert/strict";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { test, type TestContext } from "node:test";
import { findLab } from "../../../../../src/features/go-lab/index.ts";
import { virtualEditionFor } from "../../../../../src/features/go-lab/virtual/index.ts";
import { serversLab } from "../../recorder/servers-lab.ts";

/** What our lab of 2026 needs after these changes. A change gets "" for a new file, and gives null to delete it. */
async function editionAfter(
  t: TestContext,
  changes: Readonly<Record<string, (text: string) => string | null>>,
) {
  const root = await serversLab();
  t.after(() => rm(root, { recursive: true, force: true }));
  for (const [name, change] of Object.entries(changes)) {
    const path = join(root, name);
    const text = change(await readFile(path, "utf8").catch(() => ""));
    await mkdir(dirname(path), { recursive: true });
    await (text === null ? rm(path) : writeFile(path, text));
  }
  const lab = await findLab(join(root, "raft1"));
  assert(lab !== undefined);
  return { root, edition: await virtualEditionFor(lab, root) };
}

test("a lab whose nodes run in the test's process needs nothing", async () => {
  const lab = await findLab(join(import.meta.dirname, "../../recorder/lab/raft"));
  assert(lab !== undefined);
  assert.deepEqual(await virtualEditionFor(lab, ""), { kind: "ready", replaced: {}, notices: [] });
});

test("the tester's files keep their lines and comments, and ours import the lab's module", async (t) => {
  const { root, edition } = await editionAfter(t, {
    "tester1/sockrpc/rpcclnt.go": (text) => `// net.Dial("unix", path)\n${text}`,
  });
  assert(edition.kind === "ready");
  const texts = new Map<string, string>();
  for (const [path, copy] of Object.entries(edition.replaced)) {
    const text = await readFile(copy, "utf8");
    texts.set(relative(root, path).replaceAll("\\", "/"), text);
    if (path.includes("raftlab-")) continue;
    assert.equal(text.split("\n").length, (await readFile(path, "utf8")).split("\n").length);
  }
  const client = texts.get("tester1/sockrpc/rpcclnt.go") ?? "";
  assert.deepEqual(client.match(/\S{3,9}Dial\("unix"/g), ['net.Dial("unix"', 'raftlabDial("unix"']);
  assert.match(texts.get("tester1/raftlab-commands.go") ?? "", /"standin\/tester1\/sockrpc"/);
});

const unknown: Readonly<Record<string, Parameters<typeof editionAfter>[1]>> = {
  "tester1/annotator.go is missing": { "tester1/annotator.go": () => null },
  'tester1/daemonsrv.go lacks the code "labrpc.MakeNetwork()"': {
    "tester1/daemonsrv.go": (text) => text.replace("labrpc.MakeNetwork()", "// $&"),
  },
  'main/raft1d.go lacks the code "os.Args"': {
    "main/raft1d.go": (text) => text.replace("os.Args", "flag.Args()"),
  },
};

for (const [reason, changes] of Object.entries(unknown)) {
  test(`a tester stays in real time if ${reason}`, async (t) => {
    const why = `This tester differs from those that Raft Lab knows: ${reason}. Recording and the diagnosis still work, but virtual time, seeds and the debugger do not.`;
    assert.deepEqual((await editionAfter(t, changes)).edition, { kind: "unavailable", why });
  });
}

test("the tester of January, whose servers send no annotations, loses nothing", async (t) => {
  const { edition } = await editionAfter(t, {
    "tester1/annotator.go": () => null,
    "tester1/daemonsrv.go": (text) => text.replace("rpcc = ds.rpcc", ""),
  });
  assert(edition.kind === "ready");
  assert.deepEqual(
    edition.notices.map(({ about }) => about),
    ["packageVariables"],
  );
});

test("a tester that lacks one of two anchors for speed keeps the other one as it is", async (t) => {
  const { root, edition } = await editionAfter(t, {
    "tester1/sockrpc/rpcsrv.go": (text) => text.replace("(b, &req)", "(b, &call)"),
  });
  assert(edition.kind === "ready");
  assert.equal(
    edition.notices[0]?.text,
    'This tester differs from those that Raft Lab knows: tester1/sockrpc/rpcsrv.go lacks the code "labrpc.Unmarshall(b, &req)". Everything still works, but seeds take longer.',
  );
  const copy = edition.replaced[join(root, "tester1", "sockrpc", "rpcclnt.go")] ?? "";
  assert.match(await readFile(copy, "utf8"), /raftlabTransport\([^]*labrpc\.Marshall\(req\)/);
});

test("without a changed package variable there is no notice", async (t) => {
  const { edition } = await editionAfter(t, {
    "raft1/server.go": (text) => text.replace("atomic.AddInt64(&pulse, 1)", ""),
  });
  assert.deepEqual(edition.kind === "ready" && edition.notices, []);
});

test("the notice names five variables, also of the student's own packages", async (t) => {
  const { edition } = await editionAfter(t, {
    "raft1/own.go": () =>
      'package raft\nimport "standin/notes"\nfunc (rf *Raft) n() { notes.Note() }',
    "notes/notes.go": () =>
      "package notes\nvar a, b, c, d, e, f int\nfunc Note() {\n\ta, b, c, d, e, f = next()\n}",
  });
  assert(edition.kind === "ready");
  const own = ["a", "b", "c", "d"].map((name) => {
    return `${name} (../notes/notes.go:2, changed at ../notes/notes.go:4)`;
  });
  assert.deepEqual(
    edition.notices.map(({ text }) => text),
    [
      `In virtual time all nodes share your package variables pulse (server.go:26, changed at server.go:55), ${own.join(", ")}, and 2 more, and a crash does not reset them. ` +
        "In real time each node is a process with variables of its own, so confirm a failure with a real run.",
    ],
  );
});
