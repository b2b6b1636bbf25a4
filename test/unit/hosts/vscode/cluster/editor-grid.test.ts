import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import type { Uri } from "vscode";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { liveClusterCommands } = await import("../../../../../src/hosts/vscode/cluster/commands.ts");

interface Layout {
  readonly groups?: readonly Layout[];
}

interface OpenTab {
  readonly input: unknown;
  readonly group: { readonly viewColumn: number };
  readonly place: string;
  isDirty: boolean;
}

/** A window with one editor group, and a folder in which raftos has left the files of some nodes. */
async function windowWith(nodes: number, context: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-"));
  for (let at = 0; at < nodes; at++) {
    await writeFile(join(folder, `127.0.0.1_${8000 + at}.log`), "");
    await writeFile(join(folder, `node${at + 1}.log`), "");
  }
  let layout: Layout = { groups: [{}] };
  const group: { tabs: OpenTab[] } = { tabs: [] };
  const said: string[] = [];
  const say = (text: string) => Promise.resolve(void said.push(text));
  const changes = new vscode.EventEmitter();
  Object.assign(vscode.Uri, {
    file: (fsPath: string) => ({ fsPath }),
    parse: (uri: string) => ({ scheme: uri.split(":")[0], path: uri, fsPath: uri }),
    joinPath: ({ fsPath }: Uri, name: string) => ({ fsPath: join(fsPath, name) }),
  });
  Object.assign(vscode.commands, {
    executeCommand(command: string, given: Uri & Layout, { viewColumn = 1 } = {}) {
      if (command === "vscode.setEditorLayout") layout = given;
      if (command === "vscode.open") {
        const place = `${viewColumn} ${basename(given.fsPath)}`;
        group.tabs.push({
          input: new vscode.TabInputText(given),
          group: { viewColumn },
          place,
          isDirty: false,
        });
      }
      return layout;
    },
  });
  Object.assign(vscode.window, {
    showInformationMessage: say,
    showWarningMessage: say,
    tabGroups: {
      get all() {
        return [group, ...(layout.groups ?? []).slice(1).map(() => ({ tabs: [] }))];
      },
      onDidChangeTabs: changes.event,
      close(closed: readonly OpenTab[]) {
        group.tabs = group.tabs.filter((tab) => !closed.includes(tab));
      },
    },
  });
  const bringToFront = async (input: unknown) => {
    changes.fire({ opened: [], changed: [{ input, isActive: true }] });
    await setImmediate();
  };
  context.after(async () => {
    await bringToFront(panel);
    await rm(folder, { recursive: true });
  });
  const command = liveClusterCommands["raftLab.openReplicatedLog"];
  return {
    group,
    folder,
    said,
    bringToFront,
    openAll: () => Reflect.apply(command, undefined, [{ all: true, folder }, { lab: {} }]),
    follow: (file: string) =>
      Reflect.apply(liveClusterCommands["raftLab.openNodeAccount"], undefined, [{ file }, {}]),
    places: () => group.tabs.map(({ place }) => place),
    grid: () => layout.groups?.map(({ groups }) => groups?.length ?? "|").join(""),
  };
}

const panel = new vscode.TabInputWebview("raftLab.panel");

for (const [at, grid] of ["|", "||", "|||", "22", "32", "33", "322", "332", "333"].entries()) {
  test(`the logs of a cluster of ${at + 1} get a group each, at most three in a row`, async (context) => {
    const window = await windowWith(at + 1, context);
    await window.openAll();
    assert.equal(window.grid(), grid);
    const places = Array.from({ length: at + 1 }, (_, i) => `${i + 1} 127.0.0.1_${8000 + i}.log`);
    assert.deepEqual(window.places(), places);
  });
}

test("the user is told if some logs do not fit", async (context) => {
  const window = await windowWith(10, context);
  await window.openAll();
  assert.deepEqual(window.said, ["Only 9 of the 10 logs fit side by side."]);
});

test("a folder without logs is refused", async (context) => {
  const window = await windowWith(0, context);
  assert.match(JSON.stringify(await window.openAll()), /"refused":.* has no replicated logs/);
});

test("a link of a log opens a node's file in a wide group below, and no other file", async (context) => {
  const window = await windowWith(3, context);
  await window.openAll();
  await window.follow("file:///lab/a.storage");
  await window.follow("file:///lab/notes.md");
  assert.equal(window.grid(), "3|");
  assert.deepEqual(window.places().slice(3), ["4 a.storage"]);
});

test("a log that was open before stays open", async (context) => {
  const window = await windowWith(3, context);
  await vscode.commands.executeCommand(
    "vscode.open",
    vscode.Uri.file(join(window.folder, "127.0.0.1_8000.log")),
  );
  await window.openAll();
  await window.bringToFront(panel);
  assert.deepEqual([...new Set(window.places())], ["1 127.0.0.1_8000.log"]);
});

test("a page gets the earlier layout back, and an unsaved log stays open", async (context) => {
  const window = await windowWith(3, context);
  await Promise.all([window.openAll(), window.openAll()]);
  await window.bringToFront(new vscode.TabInputText(vscode.Uri.file("node1.log")));
  assert.equal(window.grid(), "|||");
  Object.assign(window.group.tabs[1] ?? {}, { isDirty: true });
  await window.bringToFront(panel);
  assert.equal(window.grid(), "|");
  assert.deepEqual(window.places(), ["2 127.0.0.1_8001.log"]);
});
