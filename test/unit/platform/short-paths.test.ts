import assert from "node:assert/strict";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { createPathShortener } from "../../../src/platform/node/index.ts";

test("paths become relative to the project, or to the home folder, and other text stays", async () => {
  const home = resolve("/people/Ann Lee");
  const project = resolve(home, "lab");
  const shorten = await createPathShortener([project, resolve("/")], home);
  for (const [text, short] of [
    [`File "${project}/node.py", line 3`, 'File "./node.py", line 3'],
    [`at ${pathToFileURL(project).href}/node.mjs:3:1`, "at ./node.mjs:3:1"],
    [`${project}2/a and ${home}`, `~${project.slice(home.length)}2/a and ~`],
    [`mnt${home}/a`, `mnt${home}/a`],
    ["3 / 4", "3 / 4"],
    [`POST /put ${home}ds`, `POST /put ${home}ds`],
  ] as const)
    assert.equal(shorten(text), short);
});
