import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { termColourId } from "../../../../src/commands/index.ts";
import { themeVariables } from "../../../panel/themes.ts";
import { withFeatureFolders } from "../../../support/source-folders.ts";

const root = join(import.meta.dirname, "../../../..");

/** What the pattern's group matches in all files of these folders. */
function found(pattern: RegExp, folders: readonly string[]): readonly string[] {
  const texts = folders
    .flatMap((folder) => readdirSync(join(root, folder), { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), "utf8"));
  return [...new Set([...texts.join("\n").matchAll(pattern)].map(([, name = ""]) => name))];
}

test("the web page defines every variable of the theme that is used without a fallback", () => {
  const variable = /var\(--vscode-([\w-]+)\)/g;
  const shared = readFileSync(join(root, "media/page.css"), "utf8");
  const inStyles = [
    ...[...shared.matchAll(variable)].map(([, name = ""]) => name),
    ...found(variable, ["media/panel", "media/practice", "media/web"]),
    ...found(variable, [
      "src/views/panel",
      "src/features/teaching/pages/practice",
      ...withFeatureFolders("src/hosts/web"),
    ]),
  ];
  const ofIcons = [
    ...found(/colour: "([\w.]+)"/g, withFeatureFolders("src/commands")),
    ...[0, 1, 6].map((term) => termColourId(term)),
  ];
  assert(inStyles.length > 20 && ofIcons.length > 3);
  const defined = themeVariables("light");
  const missing = [...inStyles, ...ofIcons].filter((name) => {
    return !defined.includes(`--vscode-${name.replace(".", "-")}:`);
  });
  assert.deepEqual(missing, []);
});
