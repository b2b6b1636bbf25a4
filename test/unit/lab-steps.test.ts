import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { checklistViewId, walkthroughStepKeys } from "../../src/hosts/vscode/ui/manifest.ts";
import {
  defaultLabTask,
  extraStep,
  labStepsOf,
  labStepTitle,
  stepGuides,
} from "../../src/features/teaching/checklist/steps.ts";
import { labQuestions } from "../../src/features/teaching/report/index.ts";

// The walkthrough and the numbered steps of two pages come from src/features/teaching/checklist/steps.ts.
// UPDATE=1 writes them again. Only the descriptions of the pictures are written in package.nls.json itself.

const root = join(import.meta.dirname, "../..");
const read = (path: string) => readFileSync(join(root, path), "utf8");
const readTexts = () =>
  v.parse(v.record(v.string(), v.string()), JSON.parse(read("package.nls.json")));

const steps = labStepsOf(defaultLabTask).map((id) => ({
  id,
  title: labStepTitle(id, defaultLabTask),
  question: labQuestions()[id],
  text: stepGuides[id] ?? assert.fail(`the step ${id} has no guide`),
}));
const allSteps = [...steps, { id: "extra", ...extraStep }];

function assertHolds(path: string, wanted: string): void {
  if (process.env["UPDATE"] === "1" && read(path) !== wanted)
    writeFileSync(join(root, path), wanted);
  assert.equal(read(path), wanted, `UPDATE=1 npm run check writes ${path} again`);
}

const jsonText = (value: unknown) => `${JSON.stringify(value, undefined, 2)}\n`;

test("each step has a context that ticks it, and names a command by its title", () => {
  assert.deepEqual(
    Object.keys(walkthroughStepKeys),
    allSteps.map(({ id }) => id),
  );
  const titles = Object.entries(readTexts())
    .filter(([key]) => key.startsWith("command."))
    .map(([, title]) => `**${title.replace("…", "")}**`);
  for (const { id, text } of allSteps)
    assert(
      titles.some((title) => text.includes(title)),
      id,
    );
});

test("the walkthrough has the steps of the list, and then the extra one", () => {
  const keys: Readonly<Record<string, string>> = walkthroughStepKeys;
  const manifest = JSON.parse(read("package.json"));
  manifest.contributes.walkthroughs[0].steps = allSteps.map(({ id }) => {
    return {
      id: `raftLab.start.${id}`,
      title: `%walkthrough.${id}.title%`,
      description: `%walkthrough.${id}%`,
      media: { svg: `media/walkthrough/${id}.svg`, altText: `%walkthrough.${id}.picture%` },
      completionEvents: [`onContext:${keys[id]}`],
    };
  });
  assertHolds("package.json", jsonText(manifest));
});

test("the walkthrough has the words of the steps, and leaves their buttons and questions to the list", () => {
  const texts = readTexts();
  for (const { id, title, text } of allSteps) {
    const button =
      id === "extra"
        ? "[Break a Copy of a Log](command:raftLab.breakFile)"
        : `[Go to Your Lab](command:${checklistViewId}.focus)`;
    texts[`walkthrough.${id}.title`] = title;
    // A walkthrough shows text as code between two backticks on each side.
    texts[`walkthrough.${id}`] = `${text.replaceAll("`", "``")}\n${button}`;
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
