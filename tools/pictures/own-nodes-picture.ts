/** Takes the picture of docs/own-nodes.md in a real VS Code: a test with faults finds a bug in the sample. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { pressTool } from "../../test/support/panel-controls.ts";
import { Workbench } from "../../test/support/workbench.ts";
import { root } from "../setup/npm.mjs";

const readSample = (name: string) => readFile(join(root, "media/sample", name), "utf8");
const correct = await readSample("raft.py");
const broken = correct.replace("is_up_to_date = its_log >= my_log", "is_up_to_date = True");
assert.notEqual(broken, correct);

const vscode = await Workbench.open({
  version: "newest",
  theme: "light",
  files: { "raft.py": broken, "raft-nodes.jsonc": await readSample("raft-nodes.jsonc") },
  width: 1200,
  height: 960,
});
try {
  const { page } = vscode;
  await vscode.palette("Raft Lab: Start My Own Nodes");
  await page.locator(".monaco-dialog-box").getByRole("button", { name: "Start" }).click();
  const panel = await vscode.panel();
  await vscode.palette("View: Close Primary Side Bar");
  await pressTool(panel, "runFaultSeries");
  await panel.getByText("The first mistake").waitFor({ timeout: 180_000 });
  await panel.getByText("What works").click();
  await panel.getByText("Survives restarts").waitFor();
  await page.mouse.move(0, 0);
  await vscode.picture("own-nodes-bug", page.locator(".part.editor"));
} finally {
  await vscode.close();
}
