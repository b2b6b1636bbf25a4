import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { commandIds } from "../../../../../../src/hosts/vscode/ui/command-table.ts";
import { checklistViewId, walkthroughId } from "../../../../../../src/hosts/vscode/ui/manifest.ts";
import { standInForVscode } from "../../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { WalkthroughContexts } =
  await import("../../../../../../src/features/teaching/vscode/tour/walkthrough-contexts.ts");

const root = join(import.meta.dirname, "../../../../../..");

const manifest = v.parse(
  v.object({
    contributes: v.object({
      walkthroughs: v.array(
        v.object({
          id: v.string(),
          icon: v.string(),
          steps: v.array(
            v.object({
              id: v.string(),
              description: v.string(),
              media: v.object({ svg: v.string(), altText: v.string() }),
            }),
          ),
        }),
      ),
    }),
  }),
  JSON.parse(readFileSync(join(root, "package.json"), "utf8")),
);
const texts = v.parse(
  v.record(v.string(), v.string()),
  JSON.parse(readFileSync(join(root, "package.nls.json"), "utf8")),
);
const [walkthrough] = manifest.contributes.walkthroughs;
const steps = walkthrough?.steps ?? [];

test("no file is searched for at the start of a window to offer the walkthrough", () => {
  assert.doesNotMatch(readFileSync(join(root, "package.json"), "utf8"), /featuredFor/);
});

test("the walkthrough has the id by which our command opens it", () => {
  assert.equal(walkthrough?.id, walkthroughId);
});

test("each step has a button, and its buttons run commands that exist", () => {
  const known = new Set([...commandIds, `${checklistViewId}.focus`]);
  for (const { id, description } of steps) {
    const text = texts[description.replaceAll("%", "")] ?? "";
    const buttons = [...text.matchAll(/^\[[^\]]+\]\(command:([\w.]+)(?:\?[%\w]+)?\)$/gm)];
    assert(buttons.length > 0, id);
    for (const [, command = ""] of buttons) assert(known.has(command), command);
  }
});

test("the walkthrough loses the ticks that the list loses, and gets them again", () => {
  const prefix = `ours#${walkthroughId}#`;
  // An earlier lab has left these ticks.
  const ticked = new Set(steps.map(({ id }) => prefix + id));
  const executeCommand = (command: string, id: string) => {
    if (command === "welcome.markStepComplete") ticked.add(id);
    if (command === "welcome.markStepIncomplete") ticked.delete(id);
    return Promise.resolve();
  };
  Object.assign(vscode.commands, { executeCommand });
  Object.assign(vscode.window, { tabGroups: { onDidChangeTabs() {} } });
  Object.assign(vscode.languages, { onDidChangeDiagnostics() {} });
  Object.assign(vscode.Disposable, { from() {} });
  const contexts: InstanceType<typeof WalkthroughContexts> = Reflect.construct(
    WalkthroughContexts,
    [{ extension: { id: "ours" } }],
  );
  const ticksAfter = (...done: readonly string[]) => {
    contexts.follow(done);
    return [...ticked].map((id) => id.replace(`${prefix}${walkthroughId}.`, "")).toSorted();
  };
  assert.deepEqual(ticksAfter("leader", "majority", "partition"), ["extra", "leader", "majority"]);
  assert.deepEqual(ticksAfter(), ["extra"]);
  assert.deepEqual(ticksAfter("leader"), ["extra", "leader"]);
});

test("the pictures are there, wear the theme's colours, and run nothing", () => {
  for (const { media } of steps) {
    const file = join(root, media.svg);
    assert(existsSync(file), media.svg);
    const svg = readFileSync(file, "utf8");
    // VS Code's page allows no styles but its own. A colour that is not from the theme may be
    // invisible.
    assert.doesNotMatch(svg, /<style|<script|style=|href=|\son\w+=/);
    for (const [, colour = ""] of svg.matchAll(/(?:fill|stroke)="([^"]+)"/g)) {
      assert.match(colour, /^(none|var\(--vscode-[\w-]+, .+\))$/);
    }
    assert((texts[media.altText.replaceAll("%", "")] ?? "").length > 30);
  }
});
