import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";

// Users read "node output", "timeline", "logs", "finding" and "Branch From Here". Released ids still have
// older words, so these come back in new sentences.

const root = join(import.meta.dirname, "../..");
const read = (path: string) => readFileSync(join(root, path), "utf8");

function filesIn(folder: string, ending: string): readonly string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(ending))
    .map((name) => join(folder, name));
}

/** The texts that have an old word outside of code and of the targets of links. */
function withOldWords(texts: readonly string[]): readonly string[] {
  return texts.filter((text) =>
    /(?<!into )\b(?:account|tape|ledger|violation)s?\b|\bgo on from here\b/i.test(
      text.replace(/`[^`]*`|\]\([^()]*\)/g, ""),
    ),
  );
}

test("an old word is found in a sentence, and not in an id, a link or its everyday sense", () => {
  const old = [
    "Open Account",
    "the nodes' accounts",
    "Drag the tape.",
    "Ledger",
    "2 violations",
    "Go On From Here",
  ];
  const fine = ["`raft-account`", "[logs](ledger.png)", "It takes delays into account."];
  assert.deepEqual(withOldWords([...old, ...fine]), old);
});

for (const file of ["l10n/bundle.l10n.json", "package.nls.json"]) {
  test(`no text of ${file} has an old word`, () => {
    const texts = v.parse(v.record(v.string(), v.string()), JSON.parse(read(file)));
    assert.deepEqual(withOldWords(Object.values(texts)), []);
  });
}

test("no document, step of the walkthrough or scenario has an old word", () => {
  const files = [
    "README.md",
    ...filesIn("docs", ".md"),
    ...filesIn("media/walkthrough", ".md"),
    ...filesIn("scenarios", ".raft"),
  ];
  const found = files.flatMap((file) =>
    withOldWords(read(file).split("\n")).map((line) => `${file}: ${line}`),
  );
  assert.deepEqual(found, []);
});
