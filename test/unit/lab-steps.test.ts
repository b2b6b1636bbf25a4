import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { walkthroughStepKeys } from "../../src/hosts/vscode/ui/manifest.ts";
import {
  defaultLabTask,
  extraStep,
  labStepsOf,
  labStepTitle,
  stepGuides,
} from "../../src/teaching/checklist/steps.ts";
import { labQuestions } from "../../src/teaching/report/index.ts";
import { createTranslator } from "../../src/views/wording/index.ts";

// The walkthrough and the numbered steps of two pages come from src/teaching/checklist/steps.ts.
// UPDATE=1 writes them again. Only the descriptions of the pictures are written in package.nls.json itself.

const root = join(import.meta.dirname, "../..");
const read = (path: string) => readFileSync(join(root, path), "utf8");
const readTexts = () =>
  v.parse(v.record(v.string(), v.string()), JSON.parse(read("package.nls.json")));

const steps = labStepsOf(defaultLabTask).map((id) => ({
  id,
  title: labStepTitle(id, defaultLabTask, createTranslator({})),
  question: labQuestions(createTranslator({}))[id],
  ...(stepGuides[id] ?? assert.fail(`the step ${id} has no guide`)),
}));
const allSteps = [...steps, { id: "extra", question: undefined, ...extraStep }];

/** VS Code remembers a tick by the name of its step, so these names of a release stay. */
const releasedNames: Readonly<Record<string, string>> = {
  majority: "rules",
  entries: "files",
  extra: "break",
};
const nameOf = (id: string) => releasedNames[id] ?? id;

function assertHolds(path: string, wanted: string): void {
  if (process.env["UPDATE"] === "1" && read(path) !== wanted)
    writeFileSync(join(root, path), wanted);
  assert.equal(read(path), wanted, `UPDATE=1 npm run check writes ${path} again`);
}

const jsonText = (value: unknown) => `${JSON.stringify(value, undefined, 2)}\n`;

function labelOf(command: string): string {
  const title = readTexts()[command.replace("raftLab.", "command.")];
  return (title ?? assert.fail(`there is no command ${command}`)).replace("…", "");
}

test("each step has a context that ticks it, and names its buttons as the palette does", () => {
  assert.deepEqual(
    Object.keys(walkthroughStepKeys),
    allSteps.map(({ id }) => id),
  );
  for (const { text, buttons } of allSteps) {
    for (const { command } of buttons) assert(text.includes(`**${labelOf(command)}**`), command);
  }
});

test("the walkthrough has the steps of the list, and then the extra one", () => {
  const keys: Readonly<Record<string, string>> = walkthroughStepKeys;
  const manifest = JSON.parse(read("package.json"));
  manifest.contributes.walkthroughs[0].steps = allSteps.map(({ id }) => {
    const name = nameOf(id);
    return {
      id: `raftLab.start.${name}`,
      title: `%walkthrough.${name}.title%`,
      description: `%walkthrough.${name}%`,
      media: { svg: `media/walkthrough/${name}.svg`, altText: `%walkthrough.${name}.picture%` },
      completionEvents: [`onContext:${keys[id]}`],
    };
  });
  assertHolds("package.json", jsonText(manifest));
});

test("the walkthrough has the words of the steps", () => {
  const texts = readTexts();
  for (const { id, title, text, question, buttons } of allSteps) {
    const links = buttons.map(({ command, argument }) => {
      const query = argument ? `?${encodeURIComponent(JSON.stringify([argument]))}` : "";
      return `[${labelOf(command)}](command:${command}${query})`;
    });
    texts[`walkthrough.${nameOf(id)}.title`] = title;
    // A walkthrough shows text as code between two backticks on each side.
    texts[`walkthrough.${nameOf(id)}`] = [text, ...links, ...(question ? [question] : [])]
      .join("\n")
      .replaceAll("`", "``");
  }
  assertHolds("package.nls.json", jsonText(texts));
});

for (const [page, hasQuestions] of [
  ["samples/lab/README.md", true],
  ["docs/lab.md", false],
] as const) {
  test(`the first numbered list of ${page} has the steps of the list`, () => {
    const items = steps.map(({ title, text, question }, at) => {
      const asked = hasQuestions && question ? ` ${question}` : "";
      return `${at + 1}. _${title}._ ${text}${asked}\n`;
    });
    const numbered = /^(?:\d+\. .*\n)+/m;
    assert.match(read(page), numbered);
    assertHolds(
      page,
      read(page).replace(numbered, () => items.join("")),
    );
  });
}
