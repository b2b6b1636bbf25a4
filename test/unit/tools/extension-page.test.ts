import assert from "node:assert/strict";
import { test } from "node:test";
import { extensionPage } from "../../../tools/extension-page.mjs";

const text = "Before.\n\n![A lab](../media/readme/lab.gif)\n\nAfter.\n";

test("without a repository, the extension's page has no picture", () => {
  assert.equal(extensionPage(text, undefined), "Before.\n\nAfter.\n");
});

test("with a repository in any usual form, its pictures come from there", () => {
  const onGitHub = "https://github.com/course/lab/raw/HEAD";
  for (const [repository, files] of [
    ["course/lab", onGitHub],
    ["github:course/lab", onGitHub],
    ["git@github.com:course/lab.git", onGitHub],
    [{ url: "git+https://github.com/course/lab.git" }, onGitHub],
    [{ url: "git+ssh://git@github.com/course/lab.git" }, onGitHub],
    ["https://gitlab.example/course/lab/", "https://gitlab.example/course/lab/-/raw/HEAD"],
  ] as const) {
    assert.equal(extensionPage(text, repository), text.replace("..", files));
  }
});

test("a repository without a host is refused with the form to write", () => {
  assert.throws(() => extensionPage(text, "lab"), /as https:\/\/…, not as lab$/);
});
