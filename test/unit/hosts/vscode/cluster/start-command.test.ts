import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { mkdtemp, readdir, readFile, rename, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { extname, join, matchesGlob } from "node:path";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import {
  lockFolder,
  type LockOptions,
  type Unlock,
} from "../../../../../src/sources/live/folder-lock/folder-lock.ts";
import { openCluster } from "../../../../../src/sources/live/index.ts";
import { prepareLab } from "../../../../../tools/start/lab-folder.mjs";
import { until } from "../../../../support/until.ts";
import { recordVscodeCalls } from "../vscode-calls.ts";
import { standInForVscode } from "../vscode-stand-in.ts";
import { scriptedContext } from "../../../commands/scripted-host.ts";
import { longTest } from "../../../../support/long-test.ts";

standInForVscode();
const vscode = await import("vscode");
const { settingDefaults } = await import("../../../../../src/hosts/vscode/ui/manifest.ts");
const { startSimulation } =
  await import("../../../../../src/commands/simulation/start-simulation.ts");
const { startCluster } = await import("../../../../../src/hosts/vscode/cluster/start-command.ts");

const { isLastRunOfOtherCluster, LastRunSaver } =
  await import("../../../../../src/hosts/vscode/window/last-run.ts");

const isWindows = process.platform === "win32";

/** A window with an empty workspace. The run of its cluster is saved when `saved` resolves. */
async function emptyWindow(context: TestContext, saved: Promise<unknown> = Promise.resolve()) {
  const root = await mkdtemp(join(tmpdir(), "raft-lab-unit-"));
  const calls = recordVscodeCalls(vscode);
  const shared = scriptedContext(context);
  const { host, lab } = shared;
  context.after(() => rm(root, { recursive: true }));
  Object.assign(vscode.Uri, {
    joinPath: (base: { readonly fsPath: string }, ...segments: readonly string[]) => {
      return { fsPath: join(base.fsPath, ...segments) };
    },
  });
  Object.assign(vscode.workspace, {
    isTrusted: true,
    workspaceFolders: [{ uri: { scheme: "file", fsPath: root } }],
    getConfiguration: () => ({
      get: (name: string) =>
        Object.entries(settingDefaults).find(([id]) => id.endsWith(`.${name}`))?.[1],
    }),
  });
  const folderInUse = () => lab.running?.files?.folder;
  const nothing = (): void => {};
  // The stand-ins have only what the commands use.
  const windowContext = {
    host,
    lab,
    panel: { isOpen: true, show: nothing, showForCluster: () => Promise.resolve() },
    nodes: { show: nothing },
    channel: { error: nothing, warn: nothing, info: nothing },
    lastRun: { settled: () => saved },
    extension: { globalState: { get: nothing, update: nothing } },
  };
  const start = (argument?: unknown): Promise<unknown> =>
    Reflect.apply(startCluster, undefined, [argument, windowContext]);
  /** Takes the lab's folder as another window does. That one sees it at another path. */
  const otherWindow = async (options: LockOptions): Promise<Unlock> => {
    const link = join(await mkdtemp(join(root, "other-")), "link");
    await symlink(join(root, "raft-lab"), link, "junction");
    return await lockFolder(link, options);
  };
  return { root, calls, shared, panel: windowContext.panel, lab, start, folderInUse, otherWindow };
}

test(
  "when the folder of a cluster is renamed, the user learns why the cluster stops, also behind a simulation, and can continue it",
  { skip: isWindows && "a folder with an open file cannot be renamed" },
  async (context) => {
    const { root, calls, shared, lab, start, folderInUse } = await emptyWindow(context);
    await start({ size: 1 });
    const { running } = lab;
    assert(running !== undefined);
    await startSimulation({ size: 1, seed: 7 }, shared);

    await rename(join(root, "raft-lab"), join(root, "renamed"));
    // The node writes its vote when it stands for election, and finds its folder gone.
    await running.perform({ kind: "timeOut", node: "n1" }, new AbortController().signal);
    await until("the end of the cluster", () => (lab.started.kind === "idle" ? true : undefined));
    assert.equal(lab.running?.files, null);
    assert.deepEqual(
      calls.shown.map(({ text }) => text),
      ["The folder raft-lab was moved, renamed or deleted, so its cluster has been stopped."],
    );
    assert.deepEqual(await readdir(root), ["renamed"]);
    assert.deepEqual(calls.shown.at(-1)?.choices, ["Start Raft Cluster"]);

    calls.press(0);
    await start();
    assert.deepEqual(calls.shown.at(-1)?.choices, ["Continue with 1 node", "Start Over…"]);
    assert.equal(folderInUse(), join(root, "renamed"));
    assert.deepEqual(await readdir(root), ["renamed"]);
  },
);

test("the list's start asks nothing for a new cluster, and never moves an old one away", async (context) => {
  const { calls, lab, start } = await emptyWindow(context);
  const sizeAfter = async (sizeIfNew: number) => {
    await start({ sizeIfNew });
    const size = lab.running?.cluster.members.length;
    await lab.stopStarted();
    return size;
  };
  calls.press(0);
  assert.deepEqual([await sizeAfter(2), calls.shown.length], [2, 0]);
  assert.deepEqual([await sizeAfter(3), calls.shown.length], [2, 1]);
});

test("in Restricted Mode, a user's start goes on once trust is granted, and a program's does not", async (context) => {
  const { root, calls, lab, start } = await emptyWindow(context);
  const starts: Promise<unknown>[] = [];
  const executeCommand = (id: string, argument: unknown) => {
    if (id === "raftLab.startCluster") starts.push(start(argument));
  };
  Object.assign(vscode.commands, { executeCommand });
  Object.assign(vscode.workspace, { isTrusted: false });
  await start({ sizeIfNew: 3 });
  await start({ sizeIfNew: 2 });
  await start({ size: 1 });
  const offers = ["Start Simulation"];
  assert.deepEqual(
    calls.shown.map(({ choices }) => choices),
    [offers, offers, ["Manage Workspace Trust"]],
  );
  assert.deepEqual(await readdir(root), []);

  calls.grantTrust();
  await until("the start", () => starts[0]);
  assert.deepEqual([starts.length, lab.running?.cluster.members.length], [1, 2]);
});

test("a user's second start shows the cluster, and a start of another one is refused", async (context) => {
  const { calls, panel, lab, start } = await emptyWindow(context);
  const shown: unknown[] = [];
  Object.assign(panel, { showRun: (run: unknown) => shown.push(run) });
  await start({ size: 1 });
  for (const other of [{ size: 3 }, { startAnew: true }]) {
    assert.deepEqual(await start(other), {
      refused: "A cluster is already running. Stop it first.",
    });
  }
  assert.deepEqual(await start(), { refused: "Your cluster is already running." });
  assert.deepEqual(shown, [lab.runs.of(lab.run)]);
  await lab.running?.perform({ kind: "crash", node: "n1" }, new AbortController().signal);
  await start();
  assert.deepEqual(
    calls.shown.map(({ choices }) => choices),
    [["Start Over…"], ["Restart All Crashed Nodes", "Start Over…"]],
  );
});

test("Start Over… replaces a running cluster, but only after a size is chosen", async (context) => {
  const { root, calls, lab, start } = await emptyWindow(context);
  await start({ size: 1 });
  const old = lab.running;
  assert.equal(await start({ isAgain: true }), undefined);
  assert.equal(lab.running, old);
  assert.match(
    calls.shown.at(-1)?.text ?? "",
    /ticks in Your Lab are cleared\. Answers and any saved report stay/,
  );
  calls.press(1);
  await start({ isAgain: true });
  assert.equal(lab.running?.cluster.members.length, 3);
  await lab.stopStarted();
  assert.equal((await readdir(join(root, "raft-lab", "earlier"))).length, 1);
});

test("the settings of a new lab hide the bookkeeping files of a cluster, and no others", async (context) => {
  const { root, lab, start } = await emptyWindow(context);
  await prepareLab(join(root, "new"));
  const lines = (await readFile(join(root, "new/.vscode/settings.json"), "utf8")).split("\n");
  const settings = JSON.parse(lines.filter((line) => !line.includes("//")).join(""));
  const hidden = Object.keys(settings["files.exclude"]);
  await start({ size: 1 });
  await lab.running?.perform({ kind: "crash", node: "n1" }, new AbortController().signal);
  await lab.running?.files?.settled();
  const shown = (await readdir(join(root, "raft-lab"))).filter(
    (name) => !hidden.some((glob) => matchesGlob(`raft-lab/${name}`, glob)),
  );
  // The node writes its state machine only once it has applied an entry.
  const endings = shown.map(extname).filter((ending) => ending !== ".state_machine");
  assert.deepEqual(endings.toSorted(), [".log", ".log", ".storage"]);
});

test("no node runs before the panel shows", async (context) => {
  const { root, panel, lab, start } = await emptyWindow(context);
  let seen: readonly string[] | undefined;
  panel.showForCluster = async () => {
    await setImmediate();
    seen = await readdir(join(root, "raft-lab"));
  };
  await start({ sizeIfNew: 1 });
  assert.deepEqual(
    seen?.filter((name) => !name.startsWith(".")),
    [],
  );
  assert.equal(lab.started.kind, "running");
});

test("a program's start does not wait for the panel", async (context) => {
  const { panel, lab, start } = await emptyWindow(context);
  panel.showForCluster = () => assert.fail("the start has waited");
  await start({ size: 1 });
  assert.equal(lab.started.kind, "running");
});

test("of several workspace folders, none gets files without a question that names it", async (context) => {
  const { root, calls, lab, start } = await emptyWindow(context);
  const workspaceFolders = [root, `${root}-2`].map((fsPath) => ({
    uri: { scheme: "file", fsPath },
  }));
  Object.assign(vscode.workspace, { workspaceFolders, asRelativePath: () => "first/raft-lab" });
  await start({ sizeIfNew: 3 });
  assert.deepEqual([calls.shown.length, await readdir(root)], [1, []]);
  await start({ size: 1 });
  await lab.stopStarted();
  await start();
  const title = "Start Raft Cluster in first/raft-lab";
  assert.deepEqual(
    calls.shown.map(({ text }) => text),
    [title, title],
  );
});

test("Start Over asks for the size, and moves the files away", async (context) => {
  const { root, calls, lab, start } = await emptyWindow(context);
  await start({ size: 1 });
  await lab.stopStarted();
  calls.press(1);
  await start();
  assert.deepEqual(
    calls.shown.map(({ choices }) => choices[1]),
    ["Start Over…", "5 nodes"],
  );
  assert.equal(lab.running?.cluster.members.length, 5);
  await lab.stopStarted();
  assert.equal((await readdir(join(root, "raft-lab", "earlier"))).length, 1);
});

test("a window that is asked stops its cluster, saves its run before it gives up the folder, and says why", async (context) => {
  const saving = new EventEmitter();
  const { calls, lab, start, otherWindow } = await emptyWindow(context, once(saving, "end"));
  await start({ size: 1 });
  const taking = otherWindow({ stopsHolder: true });
  await until("the stop", () => (lab.started.kind === "idle" ? true : undefined));
  await assert.rejects(otherWindow({}), { name: "FolderInUse" });
  saving.emit("end");
  await (
    await taking
  )();
  assert.match(
    calls.shown.at(-1)?.text ?? "",
    /stopped here, because Stop It and Start Here was chosen/,
  );
});

longTest(
  "a user can stop the cluster of another window, or learns what to do; a program is only refused",
  async (context) => {
    const { calls, lab, start, otherWindow } = await emptyWindow(context);
    await start({ size: 1 });
    await lab.stopStarted();
    calls.press(0);
    const older = await otherWindow({});
    await start();
    assert.match(calls.shown.at(-1)?.text ?? "", /^An older version .* end process \d+;/);
    assert.deepEqual(calls.shown.at(-1)?.choices, []);
    await older();

    const unlock: Unlock = await otherWindow({ askedToStop: () => unlock() });
    assert.deepEqual(await start({ size: 1 }), {
      refused: `Another window is running the cluster in raft-lab (process ${process.pid}). Stop it there.`,
    });
    assert.deepEqual(calls.shown.at(-1)?.choices, []);
    await start();
    assert.deepEqual(calls.shown.at(-1)?.choices, ["Stop It and Start Here", "Start Over…"]);
    assert.equal(lab.started.kind, "running");
    await lab.stopStarted();

    const next: Unlock = await otherWindow({ askedToStop: () => next() });
    await start({ startAnew: true });
    assert.deepEqual(calls.shown.at(-1)?.choices, ["Stop It and Start Here"]);
    await until("the cluster", () => lab.running);
    await lab.stopStarted();
  },
);

test("Continue keeps a crashed node down and says so; every other start brings it back", async (context) => {
  const { root, calls, lab, start } = await emptyWindow(context);
  // The stand-in presses the button of the notification, too.
  const pressed: unknown[] = [];
  Object.assign(vscode.commands, {
    executeCommand: (...given: unknown[]) => Promise.resolve(pressed.push(given)),
  });
  const lives = () =>
    [...(lab.view?.nodes.values() ?? [])].map(({ id, life }) => `${id} ${life.kind}`).toSorted();
  const [allUp, oneDown] = [
    ["n1 running", "n2 running"],
    ["n1 running", "n2 crashed"],
  ];
  const crash = () =>
    lab.running?.perform({ kind: "crash", node: "n2" }, new AbortController().signal);
  const again = async (row: number, argument?: unknown) => {
    await lab.stopStarted();
    calls.press(row);
    await start(argument);
    return lives();
  };
  await start({ size: 2 });
  await crash();
  assert.deepEqual(await again(0), oneDown);
  const [asked, told] = calls.shown.slice(-2);
  assert.deepEqual(asked?.choices, ["Continue with 2 nodes", "Start Every Node", "Start Over…"]);
  assert.deepEqual(
    [told?.text, told?.choices],
    ["node2 is still down, as you left it.", ["Restart node2"]],
  );
  assert.deepEqual(await again(0), oneDown, "also the second time");
  assert.deepEqual(pressed[0], ["raftLab.restartNode", "node2", { calledBy: "notification" }]);
  assert.deepEqual(await again(1), allUp);
  assert.deepEqual(await again(0), allUp);
  await crash();
  assert.deepEqual(await again(0, { size: 2 }), allUp);

  await crash();
  await lab.running?.perform({ kind: "crash", node: "n1" }, new AbortController().signal);
  const before = calls.shown.length;
  await again(0);
  assert.deepEqual(
    calls.shown.slice(before + 1).map(({ text, choices }) => [text, choices]),
    [["node1 and node2 are still down, as you left them.", ["Restart All Crashed Nodes"]]],
  );
  assert.deepEqual(await again(1), allUp);

  // An older release left no mark of the crash.
  await crash();
  await lab.stopStarted();
  const mark = (await readdir(join(root, "raft-lab"))).find((name) => name.endsWith(".crashed"));
  await rm(join(root, "raft-lab", mark ?? assert.fail("no mark")));
  assert.deepEqual(await again(0), allUp);
});

test("after a cancelled Start Over, the last run is of another cluster until the new one has run", async (context) => {
  const { root, calls, lab, start } = await emptyWindow(context);
  const folder = join(root, "raft-lab");
  const stored = new Map<string, unknown>();
  const changes = new EventEmitter();
  const update = (key: string, value: unknown) =>
    void (stored.set(key, value) && changes.emit(key));
  const extension = {
    globalState: { get: (key: string) => stored.get(key), update },
    globalStorageUri: { fsPath: join(root, "storage") },
  };
  const channel = { warn: assert.fail };
  const saver: InstanceType<typeof LastRunSaver> = Reflect.construct(LastRunSaver, [
    { lab, extension, channel },
  ]);
  const isOfOther = (): Promise<boolean> =>
    Reflect.apply(isLastRunOfOtherCluster, undefined, [extension, folder]);
  const runOnce = async () => {
    calls.press(0);
    await Promise.all([once(changes, "raftLab.lastRunCluster"), start({ sizeIfNew: 1 })]);
    await lab.stopStarted();
    await saver.close();
  };
  await runOnce();
  assert.equal(await isOfOther(), false);

  const cancelling = new AbortController();
  const listener = () => cancelling.abort();
  const { signal } = cancelling;
  await assert.rejects(
    openCluster({ folder, size: 1, startAnew: true, preset: "watch", listener, signal }),
    { name: "AbortError" },
  );
  assert.equal(await isOfOther(), true);
  await runOnce();
  assert.equal(await isOfOther(), false);
  const ofRun = stored.get("raftLab.lastRunCluster");
  stored.clear();
  assert.equal(await isOfOther(), false, "an older release has not noted the cluster");
  stored.set("raftLab.lastRunCluster", ofRun);
  await rm(join(folder, "cluster.json"));
  assert.equal(
    await isOfOther(),
    false,
    "without its cluster.json, a folder may be of any cluster",
  );
  const unreadable: unknown = await Reflect.apply(isLastRunOfOtherCluster, undefined, [
    extension,
    `${folder}\0`,
  ]);
  assert.equal(unreadable, false, "so may one that cannot be read");
});
