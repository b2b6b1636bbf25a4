import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import { readNamedFiles } from "../../../../../src/sources/node-files/disk/index.ts";
import { visibleNamesIn } from "../../../../support/visible-names.ts";
import { folderWith, fullMarks } from "../../support/class-fixtures.ts";

const sample = new URL("../../../../../samples/class/blue/", import.meta.url);
const files = Object.fromEntries(
  visibleNamesIn(sample).map((name) => [name, readFileSync(new URL(name, sample), "utf8")]),
);
const log = "127.0.0.1_8001.log";

async function markedWith(t: TestContext, file: string, change: (text: string) => string) {
  const folder = await folderWith(t, { ...files, [file]: change(files[file] ?? "") });
  return markSubmission(folder, defaultTask);
}

const withCr = (text: string) => text.replaceAll("\n", "\r");
const indented = (text: string) =>
  text.replaceAll(/.+/g, (line) => JSON.stringify(JSON.parse(line), null, 2));

for (const [form, file, change, remarks] of [
  ["a blank line between entries", log, (text: string) => text.replace("\n", "\n\n"), 1],
  ["a blank first line", log, (text: string) => ` \r\n${text}`, 1],
  ["indented entries", log, indented, 1],
  ["CR line ends in a log", log, withCr, 0],
  ["CR line ends in a node's output", "node3.log", withCr, 0],
] as const) {
  test(`the points and their reasons stay the same with ${form}`, async (t) => {
    const [plain, changed] = [await markedWith(t, file, String), await markedWith(t, file, change)];
    assert.deepEqual(changed.requirements, plain.requirements);
    assert.equal(changed.remarks.length, plain.remarks.length + remarks);
  });
}

test("a node is not said to lack the entries that follow a broken line", async (t) => {
  for (const line of [1, 2]) {
    const broken = (text: string) =>
      text
        .split("\n")
        .toSpliced(line - 1, 0, "oops")
        .join("\n");
    const { requirements } = await markedWith(t, log, broken);
    const reason = requirements.find(({ id }) => id === "entries")?.reason ?? "";
    assert.ok(reason.startsWith(`Line ${line} of ${log} is not the next entry`), reason);
  }
});

test("a saved run gets the same points with CR line ends, or indented", async (t) => {
  const run = readFileSync(
    new URL("../../../test/released/7f486c4/1-traces/paused.rafttrace", sample),
    "utf8",
  );
  const marked = async (text: string) =>
    (await markSubmission(await folderWith(t, { "run.rafttrace": text }), defaultTask))
      .requirements;
  const plain = await marked(run);
  assert.ok(plain.some(({ verdict }) => verdict === "met"));
  for (const change of [withCr, indented]) assert.deepEqual(await marked(change(run)), plain);
});

test("check reads a node's output with CR line ends as marking does", async (t) => {
  const folder = await folderWith(t, { "node3.log": withCr(files["node3.log"] ?? "") });
  const { texts } = await readNamedFiles([`${folder}/node3.log`]);
  assert.equal(texts.get("node3.log"), files["node3.log"]);
});

test("logs that are known only by their text count if they earn more points", async (t) => {
  const outputs = Object.fromEntries(
    Object.entries(fullMarks).filter(([name]) => name.endsWith(".txt")),
  );
  const logsAs = (name: string, terms: readonly number[]) =>
    Object.fromEntries(
      ["a", "b", "c"].map((node) => [
        name.replace("@", node),
        terms.map((term) => `{"term": ${term}, "command": {"x": 1}}\n`).join(""),
      ]),
    );
  for (const contents of [
    { ...outputs, ...logsAs("replica-@.log", [1]) },
    { ...outputs, ...logsAs("data/peer-@/raft.log", [1]) },
    { ...fullMarks, ...logsAs("replica-@.log", [2, 1]) },
  ]) {
    assert.equal((await markSubmission(await folderWith(t, contents), defaultTask)).points, 10);
  }
});
