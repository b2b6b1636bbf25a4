import assert from "node:assert/strict";
import { test } from "node:test";
import { iconStyles } from "../../../tools/build/icon-font.ts";

async function iconsFor(code: string): Promise<readonly string[]> {
  const rules = (await iconStyles(code)).matchAll(/^\.codicon-([\w-]+):before/gm);
  return Array.from(rules, ([, name = ""]) => name).toSorted();
}

test("an icon is kept if a class, a string or a label names it", async () => {
  assert.deepEqual(await iconsFor('<i class="codicon codicon-debug-alt">'), ["debug-alt"]);
  assert.deepEqual(await iconsFor('isOpen?"check":"law"'), ["check", "law"]);
  assert.deepEqual(await iconsFor('"$(beaker) Lessons"'), ["beaker"]);
});

test("a name that is completed at run time keeps all icons that begin so", async () => {
  const icons = await iconsFor("`codicon codicon-chevron-${side}`");
  assert.deepEqual(icons, ["chevron-down", "chevron-left", "chevron-right", "chevron-up"]);
});

test("the name of a variable keeps no icon", async () => {
  assert.deepEqual(await iconsFor("const folder = file.link;"), []);
});
