/** A student without the Go extension chooses another Go, in a real VS Code. The tests need Go. */
import assert from "node:assert/strict";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import type { Locator } from "playwright-core";
import { findGo } from "../../../../src/features/go-lab/index.ts";
import { until } from "../../../support/until.ts";
import { openWindow, version } from "../../../support/open-window.ts";
import type { Workbench } from "../../../support/workbench.ts";
import { lateRequestLab } from "./late-request-lab.ts";
import { choosePath } from "../../../support/quick-input.ts";

const go = (await findGo()) ?? assert.fail("there is no Go on this machine");

/** Says that it is Go 1.99, and has a library that virtual time does not know. It builds nothing. */
const futureGo = `#!/bin/sh
case "$*" in
  version) echo go version go1.99.0 ;;
  "env GOVERSION"*) printf '%s\\n' go1.99.0 linux amd64 "$0" "" ;;
  *) exit 1 ;;
esac
`;

suite(`the folder of Go in VS Code ${version}`, () => {
  let workbench: Workbench;
  before(async () => {
    const files = {
      ...(await lateRequestLab()),
      "src/go.mod": "module standin\n\ngo 1.99\n",
      // VS Code must ignore this: a workspace may not name the program that we run.
      ".vscode/settings.json": JSON.stringify({ "raftLab.goFolder": "/of/the/workspace" }),
    };
    workbench = await openWindow({ files });
  });
  after(() => workbench.close());

  /** Looks in the list of all notifications, because VS Code shows no toast for one that follows three others. */
  async function waitForText(hasText: string): Promise<Locator> {
    const list = workbench.page.locator(".notifications-center");
    const row = list.locator(".monaco-list-row", { hasText });
    // The list closes when its last notification goes. The bell then gets a dot with the next one.
    const bell = workbench.page.locator("#status\\.notifications .codicon-bell-dot");
    return await until(`the notification ${hasText}`, async () => {
      if (!(await list.isVisible()) && (await bell.isVisible())) {
        await bell.click();
        await list.waitFor();
      }
      return (await row.isVisible()) ? row : undefined;
    });
  }

  const offer = async (text: string) =>
    (await waitForText(text)).getByRole("button", { name: "Choose Go's Folder" });

  async function findFailure(): Promise<void> {
    await workbench.openFile("src/raft/test_test.go");
    const hasText = /^Find\sa\sFailure$/;
    await workbench.page.locator(".codelens-decoration a", { hasText }).click({ timeout: 60_000 });
  }

  const choose = (folder: string) => choosePath(workbench.page, folder);

  test("a student chooses a folder without Go, then a Go, then in the settings one that is too new", async () => {
    const future = join(workbench.workspace, "..", "future");
    await mkdir(join(future, "bin"), { recursive: true });
    await writeFile(join(future, "bin", "go"), futureGo, { mode: 0o755 });
    // The dialog lists only folders. Without one, nothing shows when it has finished reading.
    const programs = join(workbench.workspace, "..", "programs");
    await mkdir(join(programs, "plugins"), { recursive: true });
    await symlink(go.path, join(programs, "go"));

    await findFailure();
    await (await offer("This lab needs Go 1.99")).click();
    await choose(workbench.workspace);
    await (await offer("workspace contains no working Go")).click();
    await choose(programs);
    const confirmation = await waitForText(`now run with Go ${go.version}`);

    await confirmation.getByRole("button", { name: "Open Settings" }).click();
    const link = workbench.page.locator(".settings-editor a", { hasText: "Choose Go's Folder" });
    await link.waitFor();
    await workbench.picture("go-setting");
    await link.click();
    await choose(future);
    await waitForText("now run with Go 1.99.0");

    await workbench.palette("View: Close All Editors");
    await link.waitFor({ state: "hidden" });
    await workbench.reload();
    await findFailure();
    await (await offer("the newest supported Go is")).waitFor();
    await workbench.picture("go-unfit");
  });
});
