import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { lstat, mkdir, mkdtemp, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { test, type TestContext } from "node:test";
import {
  commandLinesOf,
  prepareLaunches,
  readSetup,
} from "../../../../../src/features/own-nodes/setup/index.ts";

/** Node `n` listens on port 700n, and the others reach it at 900n. */
const wired = [0, 1, 2].map((index) => ({
  id: `n${index}`,
  address: `127.0.0.1:700${index}`,
  reaches: [0, 1, 2].map((other) => `127.0.0.1:900${other}`),
}));

/** The launches of three nodes, and that of the second. */
async function launched(t: TestContext, keys: object, project = tmpdir(), added = {}) {
  const parsed = readSetup(JSON.stringify({ wire: "grpc", command: "node", ...keys }), project);
  assert(parsed.kind === "read", JSON.stringify(parsed));
  const launches = await prepareLaunches(
    parsed.setup,
    wired.map((node) => ({ ...node, ...added })),
  );
  t.after(() => launches.remove());
  const [, second] = launches.nodes;
  assert(second !== undefined);
  return { launches, ...second };
}

async function newProject(t: TestContext): Promise<string> {
  const project = await mkdtemp(join(tmpdir(), "raft-lab my project-"));
  t.after(() => rm(project, { recursive: true }));
  return project;
}

test("placeholders give a node its own address, and the others' as it reaches them", async (t) => {
  const cases = {
    "{index} {number} {id} {count} {index+5000} {port-1}": ["1", "2", "n1", "3", "5001", "7000"],
    "--listen={host}:{port} {address}": ["--listen=127.0.0.1:7001", "127.0.0.1:7001"],
    "{peers}": ["127.0.0.1:9000,127.0.0.1:9002"],
    "{all:{port}|;}": ["9000;7001;9002"],
    "{peers:{id}=http://{address}}": ["n0=http://127.0.0.1:9000,n2=http://127.0.0.1:9002"],
    "{peers:--peer {port}| }": ["--peer", "9000", "--peer", "9002"],
    "{peers:{port}|' '}": ["9000 9002"],
    '[{peers:{"port":{port}}}]': ['[{"port":9000},{"port":9002}]'],
    "${HOME}": ["${HOME}"],
  };
  for (const [command, expected] of Object.entries(cases)) {
    assert.deepEqual((await launched(t, { command })).words, expected);
  }
});

test("a program's questions get the node's own answers", async (t) => {
  assert.equal((await launched(t, { input: "{index}\n{port}\n" })).input, "1\n7001\n");
});

test("the input is shown with the command, because it may be a program", () => {
  const parsed = readSetup('{"wire": "udp", "command": "python3", "input": "go()\\n"}', tmpdir());
  assert(parsed.kind === "read");
  assert.deepEqual(commandLinesOf(parsed.setup), ['python3, with the input "go()\\n"']);
});

test("each node has a second port, which the others know", async (t) => {
  const { words } = await launched(t, { command: "{port2} {all:{port2}| }" });
  assert.equal(words[0], words[2]);
  assert.equal(new Set(words.map(Number).filter((port) => port > 1024)).size, 3);
});

test("the wire's words come last, and a search path keeps what it had", async (t) => {
  const added = { words: ["last"], environment: { PATH: "shim", PROXY: "wire" } };
  const keys = { environment: { PATH: "bin{number}", PROXY: "own" } };
  const { words, environment } = await launched(t, keys, tmpdir(), added);
  assert.deepEqual(words, ["node", "last"]);
  const PATH = ["shim", "bin2", process.env["PATH"]].join(delimiter);
  assert.deepEqual(environment, { PATH, PROXY: "wire" });
});

test("a node can run in an empty folder of its own, which is removed at the end", async (t) => {
  const project = await newProject(t);
  const keys = { command: "{project}/node", folder: "{folder}" };
  const { launches, words, folder } = await launched(t, keys, project);
  assert.deepEqual(words, [`${project}/node`]);
  assert.equal(new Set(launches.nodes.map((node) => node.folder)).size, 3);
  assert(existsSync(folder));
  await launches.remove();
  assert(!existsSync(folder));
});

test("a copy has the node's own list of nodes, and the project stays as it was", async (t) => {
  const project = await newProject(t);
  await mkdir(join(project, "node_modules"));
  await mkdir(join(project, "logs"));
  await writeFile(join(project, "node_modules/package.js"), "");
  await writeFile(join(project, "nodes.conf"), "old");
  const files = { "nodes.conf": "{all:{index} {port}|\n}" };
  const { launches, folder } = await launched(t, { copy: true, files }, project);
  assert.equal(await readFile(join(folder, "nodes.conf"), "utf8"), "0 9000\n1 7001\n2 9002");
  assert((await lstat(join(folder, "logs"))).isDirectory());
  assert((await lstat(join(folder, "node_modules"))).isSymbolicLink());
  await launches.remove();
  assert.equal(await readFile(join(project, "nodes.conf"), "utf8"), "old");
  assert(existsSync(join(project, "node_modules/package.js")));
});

test("a project that is too large to copy is refused with a sentence", async (t) => {
  const project = await newProject(t);
  await writeFile(join(project, "film"), "");
  await truncate(join(project, "film"), 201_000_000);
  await assert.rejects(launched(t, { copy: true }, project), /too large for "copy"/);
});

test("a file is not written through a link of the copy into the project", async (t) => {
  const project = await newProject(t);
  await mkdir(join(project, "target/classes"), { recursive: true });
  await writeFile(join(project, "target/classes/nodes.conf"), "old");
  const files = { "target/classes/nodes.conf": "new" };
  await assert.rejects(launched(t, { copy: true, files }, project), /target is not copied/);
  assert.equal(await readFile(join(project, "target/classes/nodes.conf"), "utf8"), "old");
});
