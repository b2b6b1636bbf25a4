import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import {
  commandLinesOf,
  loadSetup,
  maxOwnNodes,
  readSetup,
  setupMistakeText,
  setupName,
  setupOfFlags,
  wireNames,
  type Setup,
  type SetupParseResult,
} from "../../../../../src/features/own-nodes/setup/index.ts";
import { placeholderNames } from "../../../../../src/features/own-nodes/setup/placeholders.ts";
import { nodeKeys } from "../../../../../src/features/own-nodes/setup/read-nodes.ts";
import { taskKeys } from "../../../../../src/features/own-nodes/setup/read-tasks.ts";
import { replaceProgramInSetup } from "../../../../../src/features/own-nodes/setup/replace-program.ts";
import { setupKeys } from "../../../../../src/features/own-nodes/setup/read-setup.ts";

const root = join(import.meta.dirname, "../../../../..");
const project = resolve("project");

/** A file whose keys stand on the lines 2, 3 and so on. */
function fileOf(keys: object): string {
  const lines = Object.entries({ wire: "grpc", command: "node", ...keys })
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `"${key}": ${JSON.stringify(value)}, // a comment`);
  return ["{", ...lines, "}"].join("\n");
}

function setupOf(parsed: SetupParseResult | undefined): Setup {
  assert(parsed?.kind === "read", JSON.stringify(parsed));
  return parsed.setup;
}

function mistakesOf(parsed: SetupParseResult | undefined): string {
  assert(parsed?.kind === "mistaken", "there is no mistake");
  return parsed.mistakes.map(setupMistakeText).join("\n");
}

const read = (keys: object) => setupOf(readSetup(fileOf(keys), project));

test("a wire and a command are three nodes, whose ids and addresses the wire chooses", () => {
  const node = { id: undefined, address: undefined, command: ["node"], environment: {} };
  assert.deepEqual(read({}).nodes, [node, node, node]);
});

test("a command is cut at spaces, but not inside quotes or braces, and keeps its backslashes", () => {
  const setup = read({
    command: String.raw`C:\py\python "my node.py" --x='' {peers:-p {port}| } ""`,
  });
  const words = [String.raw`C:\py\python`, "my node.py", "--x=", "{peers:-p {port}| }", ""];
  assert.deepEqual(setup.nodes[0]?.command, words);
  assert.deepEqual(read({ command: commandLinesOf(setup)[0] }).nodes[0]?.command, words);
});

test("ids and addresses are counted up, and an id may be the port", () => {
  const { nodes } = read({ nodes: 2, address: "[::]:{index+50051}", id: "n{number}-{port}" });
  assert.deepEqual(
    nodes.map(({ id, address }) => [id, address]),
    [
      ["n1-50051", { host: "[::]", port: 50051 }],
      ["n2-50052", { host: "[::]", port: 50052 }],
    ],
  );
});

test("a listed node is an address or an object, whose keys come before those at the top", () => {
  const third = { id: 7, command: ["other", 1], environment: { B: "own" } };
  const setup = read({
    nodes: [7000, "http://localhost:7005/", third],
    environment: { A: 1, B: 2 },
  });
  assert.deepEqual(
    setup.nodes.map(({ address }) => address),
    [{ host: "127.0.0.1", port: 7000 }, { host: "localhost", port: 7005 }, undefined],
  );
  assert.equal(setup.nodes[2]?.id, "7");
  assert.deepEqual(commandLinesOf(setup), ["A=1 B=2 node", "A=1 B=own other 1"]);
});

test("the proto file, the client and the corrections are read as data that can go to a thread", () => {
  const setup = read({
    proto: "api/raft.proto",
    client: { write: { call: "Set", request: { k: "{key}" }, ok: "fine" }, read: "GET /{key}" },
    messages: { sync: { is: "AppendEntries" } },
    firstIndex: 0,
  });
  assert.deepEqual(setup.proto, [join(project, "api/raft.proto")]);
  assert.deepEqual(setup.client?.write.request, { k: "{key}" });
  assert.deepEqual(setup.client.read, { call: "GET /{key}" });
  assert.equal(setup.messages.methods.get("sync")?.is, "AppendEntries");
  assert.equal(setup.messages.firstIndex, 0);
  assert.deepEqual(structuredClone(setup), setup);
});

const mistakes: readonly (readonly [object, line: number, RegExp])[] = [
  [{ wire: "tcp" }, 2, /"wire" must be one of maelstrom, udp/],
  [{ command: undefined }, 1, /"command" is missing/],
  [{ command: "" }, 3, /must begin with the name of a program/],
  [{ command: "node 'a" }, 3, /quote or a brace .* not closed/],
  [{ command: "make && ./node" }, 3, /not run in a shell, so && does not work/],
  [{ command: "PORT=1 node" }, 3, /Put PORT=1 into "environment"/],
  [{ command: "node {prot}" }, 3, /\{prot\} is not a placeholder. Use one of \{index\}/],
  [{ command: "node {peers:{all}}" }, 3, /cannot be used inside another list/],
  [{ command: "node {port+x}" }, 3, /add a number/],
  [{ comand: "node" }, 4, /"comand" is not known here/],
  [{ nodes: 12 }, 4, /from 1 to 11/],
  [{ nodes: [] }, 4, /from 1 to 11/],
  [{ address: "localhost:5000" }, 4, /Two nodes have the port 5000/],
  [{ address: "example.org:{index+5000}" }, 4, /All nodes run on this computer/],
  [{ nodes: ["localhost:70000"] }, 4, /is not an address/],
  [{ id: "same" }, 4, /Two nodes have the id "same"/],
  [{ id: "{port}" }, 4, /\{port\} is not known yet/],
  [{ environment: { A: true } }, 4, /"A" must be a text/],
  [{ files: { "../x": "" } }, 4, /inside the node's own folder/],
  [{ client: {} }, 4, /needs "write"/],
  [{ messages: { a: { is: "b" } } }, 4, /"is" must be one of/],
  [{ version: 2, future: true }, 4, /needs a newer Raft Lab/],
];

test("each mistake is told once, with its line", () => {
  for (const [keys, line, sentence] of mistakes) {
    const reported = mistakesOf(readSetup(fileOf(keys), project));
    assert(reported.startsWith(`${setupName}:${line}: `) && !reported.includes("\n"), reported);
    assert.match(reported, sentence);
  }
  assert.match(
    mistakesOf(readSetup('{\n"wire": "udp"\n"nodes": 3}', project)),
    /:3: .* valid JSON/,
  );
  assert.match(
    mistakesOf(readSetup("[".repeat(50_000), project)),
    /:1: .* nested more than 100 deep/,
  );
});

test("flags make the same setup as the file, and take the place of its keys", () => {
  const flags = { wire: "udp", nodes: 5, command: ["./node", "{id}"] } as const;
  assert.deepEqual(setupOf(setupOfFlags(project, flags)), read(flags));
  assert.deepEqual(setupOf(readSetup(fileOf({ nodes: 3 }), project, flags)), read(flags));
  assert.match(mistakesOf(setupOfFlags(project, { ...flags, command: ["{x}"] })), /^\{x\} is not/);
  assert.match(mistakesOf(readSetup(fileOf({ nodes: [7000] }), project, flags)), /--nodes cannot/);
});

test("the wire udp has five nodes unless the file says otherwise, as its course has", () => {
  const counts = [{ wire: "udp" }, { wire: "udp", nodes: 3 }, { wire: "maelstrom" }].map(
    (keys) => read(keys).nodes.length,
  );
  assert.deepEqual(counts, [5, 3, 3]);
});

test("a folder has no file, a file, or one that is too large", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-setup-"));
  t.after(() => rm(folder, { recursive: true }));
  assert.equal(await loadSetup(folder), undefined);
  await writeFile(join(folder, setupName), `\ufeff${fileOf({})}`);
  assert.equal(setupOf(await loadSetup(folder)).project, folder);
  await writeFile(join(folder, setupName), " ".repeat(100_001));
  assert.match(mistakesOf(await loadSetup(folder)), /larger than 100 kB/);
});

test("the schema and the manual have the keys and the placeholders that are read", async () => {
  const { properties, definitions } = JSON.parse(
    await readFile(join(root, "media/schemas/raft-nodes.json"), "utf8"),
  );
  assert.deepEqual(Object.keys(properties), setupKeys.top);
  assert.deepEqual(Object.keys(properties.nodes.items.properties), nodeKeys);
  assert.deepEqual(Object.keys(properties.tasks.additionalProperties.properties), taskKeys);
  assert.deepEqual(Object.keys(properties.client.properties), setupKeys.client);
  assert.deepEqual(Object.keys(definitions.call.properties), setupKeys.call);
  assert.deepEqual(properties.wire.enum, wireNames);
  assert.equal(properties.nodes.maximum, maxOwnNodes);
  const manual = await readFile(join(root, "docs/formats.md"), "utf8");
  for (const name of placeholderNames) {
    assert(manual.includes(`\`{${name}}\``), name);
    assert(definitions.command.markdownDescription.includes(`\`{${name}}\``), name);
  }
  const [, example = ""] = /## Your own nodes[^]*?```jsonc([^]*?)```/.exec(manual) ?? [];
  assert.equal(setupOf(readSetup(example, project)).nodes[2]?.id, "node3");
});

test("a ? that a proposal has left in the command is refused", () => {
  const refusal = (command: string) => mistakesOf(readSetup(fileOf({ command }), project));
  assert.match(
    refusal("python3 peer.py ?"),
    /has a \? after peer\.py\. Replace it with the argument/,
  );
  assert.match(refusal("peer {id} --lease ?"), /has a \? after --lease\./);
});

const withTasks = (tasks: unknown, task?: number) =>
  readSetup(fileOf({ command: "shared", tasks }), project, { task });

test("a task's keys replace those at the top, and the first task is the default", () => {
  const tasks = { 2: {}, 3: { command: "third" } };
  const [first, third] = [setupOf(withTasks(tasks)), setupOf(withTasks(tasks, 3))];
  assert.deepEqual(
    [first.nodes[0]?.command, first.tasks],
    [["shared"], { all: [2, 3], chosen: 2 }],
  );
  assert.deepEqual(third.nodes[0]?.command, ["third"]);
});

test("a task that is missing or wrong starts nothing", () => {
  assert.match(mistakesOf(withTasks({ 2: {}, 3: {} }, 4)), /no task 4\. The tasks are 2, 3\.$/);
  assert.match(mistakesOf(withTasks(undefined, 3)), /"tasks" is missing/);
  assert.match(mistakesOf(withTasks({ 2: {}, 3: { wire: "udp" } })), /"wire"/);
  for (const tasks of [{}, [], "2", { second: {} }])
    assert.match(mistakesOf(withTasks(tasks)), /needs a digit/);
});

const withCommands = (line: string, word: string) =>
  `// python3\n{ "id": "python3", "command": "${line} a.py", "nodes": [{ "command": ["${word}", "python3"] }, { "command": "sh" }], }`;

test("another Python replaces the program of each command, and nothing else", () => {
  assert.equal(
    replaceProgramInSetup(withCommands("python3", "python3"), "python3", "C:\\my env"),
    withCommands("'C:\\\\my env'", "C:\\\\my env"),
  );
});
