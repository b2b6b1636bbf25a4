import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { leaderIn } from "../../../../../src/trace/index.ts";
import { openLiveSource, type LiveCluster } from "../../../../../src/sources/live/index.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { LogLevel } = await import("vscode");
const { writeOutput } = await import("../../../../../src/hosts/vscode/window/output.ts");
const { Lab } = await import("../../../../../src/hosts/vscode/window/lab.ts");
const { startSimulation } =
  await import("../../../../../src/hosts/vscode/simulation/start-simulation.ts");
const { runningCluster } =
  await import("../../../../../src/hosts/vscode/window/running-cluster.ts");

const panel = { show: () => {} };
const never = new AbortController().signal;
/** Made when it is needed, because all test files are loaded before the first test begins. */
const soon = () => AbortSignal.timeout(20_000);

/** A lab, and a function that starts a fast cluster of three in a new folder. */
async function newLab(context: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-unit-"));
  const lab = new Lab();
  context.after(async () => {
    await lab.close();
    await rm(folder, { recursive: true, force: true });
  });
  const opened: LiveCluster[] = [];
  const start = (signal: AbortSignal = never) =>
    lab.start({
      signal,
      open: async (closing) => {
        const source = await openLiveSource({
          folder,
          size: 3,
          startAnew: false,
          preset: "paper",
          signal: closing,
          fileFailed: (_node, _file, error) => assert.fail(String(error)),
        });
        opened.push(source.control);
        return runningCluster(source, source.control);
      },
    });
  return { lab, start, opened };
}

test("events are told from the first on, in order, with the cluster they belong to", async (context) => {
  const { lab, start } = await newLab(context);
  const seqs: number[] = [];
  lab.onDidHappen(({ running, what }) => {
    assert.equal(running, lab.running);
    seqs.push(what.seq);
  });
  const running = await start();
  assert.equal(await running.watch.until((view) => leaderIn(view) !== undefined, soon()), true);
  assert.deepEqual(
    seqs,
    seqs.map((_, i) => i),
  );
  assert(seqs.length > 3);
});

test("an action is answered by its outcome", async (context) => {
  const { start } = await newLab(context);
  const running = await start();
  const crash = () => running.perform({ kind: "crash", node: "n1" }, soon());
  assert.deepEqual(await crash(), { kind: "done" });
  assert.deepEqual(await crash(), {
    kind: "refused",
    reason: { kind: "notRunning", node: "n1" },
  });
  assert.deepEqual(await running.perform({ kind: "restart", node: "n1" }, soon()), {
    kind: "done",
  });
});

test("of an entry that the leader has it is not said that it was refused", async (context) => {
  const { lab, start } = await newLab(context);
  const running = await start();
  await running.watch.until((view) => leaderIn(view) !== undefined, soon());
  await running.perform({ kind: "pause" }, soon());
  const requested = new Promise<void>((resolve) => {
    lab.onDidHappen(({ what }) => {
      if (what.kind === "requested") resolve();
    });
  });
  const submitted = running.perform({ kind: "submit", node: null, command: '{"x": 1}' }, soon());
  await requested;
  await lab.stop();
  assert.equal((await submitted).kind, "unanswered");
  assert.equal(lab.state.kind, "idle");
});

test("who waits for something when the cluster is stopped is told so", async (context) => {
  const { lab, start } = await newLab(context);
  const running = await start();
  const outcome = running.watch.outcomes.of("asked of nobody", soon());
  const led = running.watch.until(() => false, soon());
  await lab.stop();
  assert.deepEqual(await outcome, { kind: "stopped" });
  assert.equal(await led, false);
});

test("the output tells where the files are of a node that has left", async (context) => {
  const { lab, start } = await newLab(context);
  const lines: string[] = [];
  const info = (line: string) => void lines.push(line);
  const [logLevel, others] = [LogLevel.Info, () => {}];
  const rest = { trace: others, debug: others, warn: others, error: others };
  writeOutput({ logLevel, info, ...rest }, lab);
  const running = await start();
  await running.watch.until((view) => leaderIn(view) !== undefined, soon());
  await running.perform({ kind: "submit", node: null, command: '{"x": 1}' }, soon());
  const [member] = running.cluster.members.slice(-1);
  assert(member !== undefined);
  const node = member.id;
  // On a busy machine the leader may change in the middle of a removal. Then we ask for the removal
  // again.
  const patience = soon();
  const remove = () => running.perform({ kind: "removeNode", node }, patience);
  while ((await remove()).kind !== "done") assert(!patience.aborted, "it was not removed");
  await running.watch.until(({ nodes }) => !nodes.has(node), soon());
  const told = lines.find((line) => line.startsWith("node3's files stay")) ?? "";
  assert.match(told, /: node3\.log, /);
  assert(told.includes(`${member.address.replace(":", "_")}.wal`), told);
});

test("a cluster can be started again in the same folder", async (context) => {
  const { lab, start } = await newLab(context);
  const first = await start();
  await lab.stop();
  const second = await start();
  assert.deepEqual(second.cluster.members, first.cluster.members);
});

test("a start that is cancelled leaves nothing behind", async (context) => {
  const { lab, start } = await newLab(context);
  const cancelling = new AbortController();
  const started = start(cancelling.signal);
  cancelling.abort();
  await assert.rejects(started);
  assert.equal(lab.state.kind, "idle");
  await start();
});

test("closing in the middle of a start ends what was started", async (context) => {
  const { lab, start } = await newLab(context);
  const started = start();
  await Promise.all([assert.rejects(started), lab.close()]);
  assert.equal(lab.running, undefined);
});

test("closing takes less than half a second", async (context) => {
  const { lab, start } = await newLab(context);
  await start();
  const before = performance.now();
  await lab.close();
  assert(performance.now() - before < 500);
});

test("a simulated cluster stands in front of the lab's own, which runs on", async (context) => {
  const { lab, start } = await newLab(context);
  const own = await start();
  await startSimulation({ size: 3, seed: 7, speed: 100 }, { lab, panel });
  const front = lab.running;
  assert(front !== undefined && front !== own);
  assert.equal(await front.watch.until((view) => leaderIn(view) !== undefined, soon()), true);
  assert.deepEqual(await front.perform({ kind: "crash", node: "n1" }, soon()), { kind: "done" });
  assert.equal(front.watch.view.nodes.get("n1")?.life.kind, "crashed");
  assert.equal(own.watch.view.nodes.get("n1")?.life.kind, "running");

  await lab.stop();
  assert.equal(lab.running, own);
  assert.deepEqual(await own.perform({ kind: "crash", node: "n2" }, soon()), { kind: "done" });
});

test("the cluster that the user started can be stopped behind a simulated one", async (context) => {
  const { lab, start } = await newLab(context);
  await start();
  await startSimulation({ size: 1, seed: 7 }, { lab, panel });
  const front = lab.running;
  await lab.stopStarted();
  assert.equal(lab.started.kind, "idle");
  assert.equal(lab.running, front);
});

test("a cluster that could not be stopped in order does not keep VS Code from ending", async (context) => {
  const { lab, start, opened } = await newLab(context);
  await start();
  const [cluster = assert.fail()] = opened;
  await cluster.close();
  const failed = Promise.reject(new Error("another program keeps a file open"));
  context.mock.method(cluster, "close", () => failed);
  await assert.rejects(lab.stop(), /keeps a file open/);
  await lab.close();
});

test("a simulated cluster that has ended can still be looked at, until it is closed", async (context) => {
  const { lab } = await newLab(context);
  await startSimulation({ size: 1, seed: 7 }, { lab, panel });
  const run = lab.run;
  await lab.stop();
  assert.equal(lab.running, undefined);
  assert.equal(lab.run, run);
  assert.equal(run?.isGoingOn, false);
  lab.closeFront();
  assert.equal(lab.run, undefined);
});
