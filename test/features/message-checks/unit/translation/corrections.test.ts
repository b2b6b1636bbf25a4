import assert from "node:assert/strict";
import { mkdir, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import {
  correctionKeywords,
  correctionsFileName,
  findCorrections,
  readCorrections,
} from "../../../../../src/features/message-checks/translation/corrections.ts";

const root = join(import.meta.dirname, "../../../../..");

test("a mistake is reported with its line, and the file then corrects nothing", () => {
  for (const [line, sentence] of [
    [`"entry": { "term" "T" }`, /not valid JSON/],
    [`"method": {}`, /"method" is not known here\. Use one of methods, /],
    [`"methods": []`, /An object in braces/],
    [`"methods": { "Sync": { "is": "Append" } }`, /"is" must be one of RequestVote, /],
    [`"entry": { "term": 1 }`, /"term" must be the name of your field/],
    [`"firstIndex": 2`, /must be 0 or 1/],
  ] as const) {
    const { mistakes, firstIndex } = readCorrections(`{ "firstIndex": 0,\n${line} }`);
    assert.equal(mistakes.length, 1, line);
    assert.match(mistakes.join(), /^raft-conventions\.jsonc:2: .* The file is ignored\.$/);
    assert.match(mistakes.join(), sentence);
    assert.equal(firstIndex, undefined);
  }
  for (const text of ["", "[".repeat(50_000)])
    assert.equal(readCorrections(text).mistakes.length, 1);
});

test("no file is no mistake, but a file that cannot be read is one", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-corrections-"));
  context.after(() => rm(folder, { recursive: true }));
  assert.deepEqual((await findCorrections(folder)).mistakes, []);
  await mkdir(join(folder, correctionsFileName));
  assert.match((await findCorrections(folder)).mistakes.join(), /must be a readable file/);
});

test("the schema allows the same words as the reader", async () => {
  const text = await readFile(join(root, "media/schemas/raft-conventions.json"), "utf8");
  const { methods, entry } = JSON.parse(text).properties;
  const { is, request, reply } = methods.additionalProperties.properties;
  assert.deepEqual(correctionKeywords, {
    is: is.enum,
    request: Object.keys(request.properties),
    reply: Object.keys(reply.properties),
    entry: Object.keys(entry.properties),
  });
});

test("the example in the docs has no mistake", async () => {
  const docs = await readFile(join(root, "docs/formats.md"), "utf8");
  const { mistakes, methods } = readCorrections(docs.split("```jsonc")[1]?.split("```")[0] ?? "");
  assert.deepEqual([mistakes, [...methods.keys()]], [[], ["Sync", "Ping"]]);
});
