import assert from "node:assert/strict";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite, suiteTeardown, test } from "mocha";
import * as vscode from "vscode";
import type { ClassMarked } from "../../../../src/hosts/vscode/ui/api.ts";
import { until } from "../../../support/until.ts";

const { executeCommand } = vscode.commands;

interface Refused {
  readonly refused: string;
}

/** The files of a cluster that had only one leader. */
const files = [8000, 8001, 8002].flatMap((port, at) => [
  [`127.0.0.1_${port}.log`, '{"term": 1, "command": {"x": 1}}\n'],
  [`task2_node${at + 1}.txt`, "LEADER => 127.0.0.1:8001\n"],
]);

suite("the marks of a class", () => {
  suiteTeardown(async () => {
    await executeCommand("workbench.action.closeAllEditors");
    await executeCommand("notifications.clearAll");
  });

  test("a folder is marked, and its marks are shown in an editor", async () => {
    const workspace = vscode.workspace.workspaceFolders?.[0]?.uri.fsPath ?? assert.fail();
    const folder = join(workspace, "class");
    for (const name of ["Anna_1_assignsubmission_file_", "Ben_2_assignsubmission_file_"]) {
      await mkdir(join(folder, name), { recursive: true });
    }
    for (const [name = "", text = ""] of files) {
      await writeFile(join(folder, "Anna_1_assignsubmission_file_", name), text);
    }
    await writeFile(join(folder, "Cem_3_assignsubmission_file_report.pdf"), "%PDF");
    const uri = vscode.Uri.file(folder);
    const { submissions, byHand } = await executeCommand<ClassMarked>("raftLab.markClass", uri);
    assert.deepEqual(
      submissions.map((row) => [row.name, row.points, byHand.includes(row.folder) || row.problem]),
      [
        ["Anna", 8, null],
        ["Ben", 0, "The submission is empty."],
        ["Cem", 0, true],
      ],
    );
    await until("the marks in an editor", async () => {
      const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs);
      return tabs.some(({ label }) => label === "Marks: class") ? true : undefined;
    });
    await writeFile(join(folder, "lab.jsonc"), '{\n  "points": { "luck": 1 }\n}');
    const wrong = await executeCommand<Refused>("raftLab.markClass", folder);
    assert.match(wrong.refused, /lab\.jsonc has a mistake in line 2\. "luck" is not a requirement/);
    await rm(join(folder, "lab.jsonc"));
    await mkdir(join(folder, "lab.jsonc"));
    const unread = await executeCommand<Refused>("raftLab.markClass", folder);
    assert.match(unread.refused, /lab\.jsonc must be a file with the task/);
  });
});
