import assert from "node:assert/strict";
import { test } from "node:test";
import { extensionPage } from "../../../tools/build/extension-page.mjs";

const text = "Before.\n\n![A lab](../media/readme/lab.gif)\n\nAfter.\n";

test("without a repository, the extension's page has no picture", () => {
  assert.equal(extensionPage(text, undefined), "Before.\n\nAfter.\n");
});

test("with a repository, its pictures come from there", () => {
  for (const [repository, files] of [
    ["https://github.com/course/lab", "https://github.com/course/lab/raw/HEAD"],
    ["https://gitlab.example/course/lab", "https://gitlab.example/course/lab/-/raw/HEAD"],
  ] as const) {
    assert.equal(extensionPage(text, repository), text.replace("..", files));
  }
});
