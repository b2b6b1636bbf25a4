import assert from "node:assert/strict";
import { constants, lstat, readdir, readFile, readlink } from "node:fs/promises";
import { connect } from "node:net";
import { basename, join } from "node:path";
import { suite, suiteSetup, suiteTeardown, teardown, test } from "mocha";
import * as vscode from "vscode";
import type {
  Checked,
  NodeChanged,
  RaftLabApi,
  Started,
  Stored,
} from "../../../src/hosts/vscode/ui/api.ts";
import { lastIndex, type NodeId } from "../../../src/raft/index.ts";
import { emptyView, leaderIn, viewAfter, type TraceEvent } from "../../../src/trace/index.ts";
import { runsFewerCases } from "../../support/case-count.ts";
import { hasWindow, openPalette, press, screenshot, texts } from "../../support/window-control.ts";
import { picturesInThemes } from "../../support/themes.ts";
import { unexplainedTerms } from "../../support/unexplained-terms.ts";
import { until } from "../../support/until.ts";
import { changeSetting, run, startCluster } from "../../support/host-cluster.ts";

/** Collects the events that the extension reports to other extensions, from the first one on. */
class Watched {
  readonly events: TraceEvent[] = [];
  #view = emptyView;
  /** How many of the events the view already contains. */
  #viewed = 0;
  readonly #api: RaftLabApi;

  private constructor(api: RaftLabApi) {
    this.#api = api;
    api.onEvent((event) => {
      // Each cluster has its own trace, which begins with event 0.
      if (event.seq === 0) {
        this.events.length = 0;
        this.#view = emptyView;
        this.#viewed = 0;
      }
      this.events.push(event);
    });
  }

  static async extension(): Promise<Watched> {
    const extension = vscode.extensions.getExtension<RaftLabApi>("raft-lab.raft-lab");
    assert(extension, "VS Code does not know the extension");
    return new Watched(await extension.activate());
  }

  /**
   * Adds only the new events to the view. The cluster runs in this process, too, and must wait meanwhile.
   */
  get view() {
    this.#view = this.events.slice(this.#viewed).reduce(viewAfter, this.#view);
    this.#viewed = this.events.length;
    return this.#view;
  }

  get members() {
    return this.#api.members;
  }

  /** Waits until all running nodes agree on a leader, and returns it. */
  async leader(): Promise<NodeId> {
    return await until("a leader on whom all agree", () => {
      const { view } = this;
      const leader = leaderIn(view)?.id;
      const running = [...view.nodes.values()].filter(({ life }) => life.kind === "running");
      return running.every(({ leaderId }) => leaderId === leader) ? leader : undefined;
    });
  }

  /** Waits until every node has applied all entries. */
  async agreed(): Promise<void> {
    await until("agreement of all nodes", () => {
      const nodes = [...this.view.nodes.values()];
      const longest = Math.max(...nodes.map(({ log }) => log.start + log.length));
      return nodes.every(({ lastApplied }) => lastApplied === longest) ? true : undefined;
    });
  }

  nameOf(id: NodeId): string {
    return this.members.find((member) => member.id === id)?.name ?? id;
  }
}

/** Counts the connections and file watchers of this process. Other resources come and go by themselves. */
function resources(): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const name of process.getActiveResourcesInfo()) {
    if (/^TCP|FSEvent/.test(name)) counts[name] = (counts[name] ?? 0) + 1;
  }
  return counts;
}

/** The files in the lab's folder that this process has open. Empty if the system does not tell. */
async function openFiles(folder: string): Promise<readonly OpenFile[]> {
  const open = await readdir("/proc/self/fd").catch(() => []);
  const files = await Promise.all(
    open.map(async (name) => {
      const link = `/proc/self/fd/${name}`;
      const target = (): Promise<string> => readlink(link).catch(() => "");
      const path = await target();
      // The link has the rights with which the file was opened. Meanwhile another file may get its number.
      const mode = (await lstat(link).catch(() => undefined))?.mode ?? 0;
      return { path, isWritable: (mode & constants.S_IWUSR) !== 0 && (await target()) === path };
    }),
  );
  return files.filter(({ path }) => path.startsWith(folder));
}

interface OpenFile {
  readonly path: string;
  readonly isWritable: boolean;
}

function listens(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    socket.once("connect", () => {
      socket.destroy();
      resolve(true);
    });
    socket.once("error", () => resolve(false));
  });
}

suite("the lab", () => {
  // Stops a cluster that a test left running, so that it does not disturb the next test.
  teardown(() => vscode.commands.executeCommand("raftLab.stopCluster"));

  const timing = (name: string | undefined): Thenable<void> =>
    vscode.workspace
      .getConfiguration("raftLab")
      .update("timing", name, vscode.ConfigurationTarget.Global);

  // Only the pictures need the panel, and drawing it would slow the cluster down.
  suiteSetup(() => changeSetting("panel.openWithCluster", !runsFewerCases));

  suiteTeardown(async () => {
    await timing(undefined);
    await changeSetting("panel.openWithCluster", undefined);
  });

  for (const { size, preset } of [
    { size: 3, preset: "watch" },
    { size: 5, preset: "raftos" },
    { size: 4, preset: "raftos" },
  ]) {
    test(`is done by commands with ${size} nodes (${preset})`, async function () {
      // The release runs the other sizes.
      if (runsFewerCases && size !== 5) this.skip();
      this.timeout(180_000);
      const watched = await Watched.extension();
      const before = resources();
      await timing(preset);
      const begun = Date.now();
      const { members, folder } = await run<Started>("startCluster", { size, startAnew: true });
      assert.equal(members.length, size);

      const first = await watched.leader();
      console.log(`  first leader after ${((Date.now() - begun) / 1000).toFixed(1)} s`);
      const term = watched.view.nodes.get(first)?.currentTerm ?? 0;
      assert.deepEqual(unexplainedTerms(watched.events, 0, term), []);
      // A rival's timer can depose the first leader before all have heard of it. Its no-op may stay.
      const noOps = lastIndex(watched.view.nodes.get(first)?.log ?? assert.fail());
      const stored: Stored[] = [];
      for (const text of ["x=1", 'name="Ada"', "plain text"]) {
        stored.push(await run<Stored>("submitEntry", text));
      }
      assert.deepEqual(
        stored.map(({ index }) => index - noOps),
        [1, 2, 3],
      );
      if (size === 3) await pictures(watched.nameOf(first), term);

      await run<NodeChanged>("crashNode", first);
      const second = await until("another leader", () => {
        const leader = leaderIn(watched.view)?.id;
        return leader === first ? undefined : leader;
      });
      await watched.leader();
      const later = watched.view.nodes.get(second)?.currentTerm ?? 0;
      assert(later > term, `term ${later} after term ${term}`);
      assert.deepEqual(unexplainedTerms(watched.events, term, later), []);
      await run<Stored>("submitEntry", "after=[1, 2.50]");
      if (size === 3) await screenshot("tree-crashed");
      await run<NodeChanged>("restartNode", first);
      await watched.agreed();

      const checked = await run<Checked>("checkCluster");
      assert.deepEqual(checked.findings, []);
      assert.deepEqual(checked.differences, []);
      assert.equal(checked.events > 50, true);

      const files = members.map(({ address }) => join(folder, address.replace(":", "_")));
      const logs = await Promise.all(files.map((file) => readFile(`${file}.log`, "utf8")));
      for (const log of logs) assert.equal(log, logs[0]);
      const lines = (logs[0] ?? "").split("\n").slice(0, -1);
      assert.deepEqual(lines.slice(noOps - 1, noOps + 3), [
        `{"term": ${term}, "command": {}}`,
        `{"term": ${term}, "command": {"x": 1}}`,
        `{"term": ${term}, "command": {"name": "Ada"}}`,
        `{"term": ${term}, "command": {"data": "plain text"}}`,
      ]);
      assert.equal(lines.at(-1), `{"term": ${later}, "command": {"after": [1, 2.5]}}`);
      for (const file of files) {
        assert.equal(
          await readFile(`${file}.state_machine`, "utf8"),
          '{"x": 1, "name": "Ada", "data": "plain text", "after": [1, 2.5]}',
        );
        assert.match(
          await readFile(`${file}.storage`, "utf8"),
          new RegExp(`^\\{"term": ${later}, "voted_for": (?:null|"127\\.0\\.0\\.1:\\d+")\\}$`),
        );
      }
      const nodeOutput = await readFile(join(folder, `${watched.nameOf(second)}.log`), "utf8");
      const number = members.findIndex(({ id }) => id === second) + 1;
      assert.match(nodeOutput, new RegExp(`LEADER IS NOW NODE ${number}\\n`));
      assert.match(nodeOutput, /done writing after\n/);
      if (size === 3) await pictureOfNodeOutput(watched.nameOf(second));

      const stopping = Date.now();
      await vscode.commands.executeCommand("raftLab.stopCluster");
      console.log(`  stopped after ${Date.now() - stopping} ms`);
      for (const { address } of members) {
        assert.equal(await listens(Number(address.split(":")[1])), false, `${address} listens`);
      }
      // The nodes have closed their files. But the lab's list reads these files again after the stop.
      const written = (await openFiles(folder)).filter(({ isWritable }) => isWritable);
      assert.deepEqual(written, []);
      await until("the files to be closed", async () =>
        (await openFiles(folder)).length === 0 ? true : undefined,
      );
      await until("the sockets to be gone", () => {
        const now = resources();
        return (now["TCPServerWrap"] ?? 0) <= (before["TCPServerWrap"] ?? 0) &&
          (now["TCPSocketWrap"] ?? 0) <= (before["TCPSocketWrap"] ?? 0)
          ? true
          : undefined;
      });
      const { length } = watched.events;
      await new Promise((resolve) => setTimeout(resolve, 2000));
      assert.equal(watched.events.length, length, "something still happens");
    });
  }

  test("passes the settings for pre-vote, quick elections and snapshots to its nodes", async function () {
    this.timeout(90_000);
    const settings = Object.entries({
      preVote: true,
      quickElections: true,
      snapshotAfterEntries: 2,
    });
    try {
      for (const [key, value] of settings) await changeSetting(key, value);
      await timing("raftos");
      const watched = await Watched.extension();
      await startCluster(3);
      for (const value of [1, 2, 3, 4, 5]) await run<Stored>("submitEntry", `x=${value}`);
      await until("a snapshot", () => watched.events.find(({ kind }) => kind === "snapshotTaken"));
      assert(
        watched.events.some((event) => event.kind === "sent" && event.message.kind === "PreVote"),
      );
      await run<NodeChanged>("crashNode", await watched.leader());
      await until("a follower to notice the crash", () =>
        watched.events.find(({ kind }) => kind === "disconnected"),
      );
    } finally {
      for (const [key] of settings) await changeSetting(key, undefined);
    }
  });

  test("what makes no sense is refused in words", async () => {
    const refused = await vscode.commands.executeCommand<{ refused: string }>(
      "raftLab.crashNode",
      "node1",
    );
    assert.match(refused.refused, /No cluster is running/);
  });
});

/** Takes pictures of a running cluster in every theme, for people to look at. */
async function pictures(leader: string, term: number): Promise<void> {
  if (!hasWindow) return;
  await vscode.commands.executeCommand("workbench.view.extension.raftLab");
  await vscode.commands.executeCommand("notifications.clearAll");
  const rows = await texts(".pane-body .monaco-list-row");
  assert(
    rows.some((row) => row.includes(leader) && /leader/.test(row)),
    rows.join("\n"),
  );
  const status = await texts(".statusbar-item");
  assert(
    status.some((text) => text.includes(`${leader} · term ${term}`)),
    status.join(" | "),
  );
  await screenshot("tree");
  await openPalette("Raft Lab: ");
  await texts(".quick-input-list .monaco-list-row");
  await screenshot("palette-running");
  await press("Escape");
}

async function pictureOfNodeOutput(name: string): Promise<void> {
  if (!hasWindow) return;
  const opened = (ending: string): Promise<true> =>
    until(`${ending} to be open`, () => {
      const file = basename(vscode.window.activeTextEditor?.document.fileName ?? "");
      return file.endsWith(ending) && (ending !== ".log" || file.includes("_")) ? true : undefined;
    });
  await vscode.commands.executeCommand("raftLab.openNodeAccount", name);
  await opened(`${name}.log`);
  assert.equal(vscode.window.activeTextEditor?.document.languageId, "raft-account");
  await screenshot("nodeOutput");
  // The picture for the README: a log below the output of the leader.
  await vscode.commands.executeCommand("workbench.action.splitEditorDown");
  await vscode.commands.executeCommand("raftLab.openReplicatedLog", name);
  await opened(".log");
  assert.equal(vscode.window.activeTextEditor?.document.languageId, "raft-log");
  await vscode.commands.executeCommand("notifications.clearAll");
  await screenshot("readme");
  await picturesInThemes("all", [400, 1600]);
  await vscode.commands.executeCommand("workbench.action.closeAllEditors");
}
