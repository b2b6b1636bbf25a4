/**
 * Runs three live nodes for `raft-lab-cluster.ts`, which sends requests to this process and gets the state of
 * the cluster.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { liveRetention } from "../../src/run/history/index.ts";
import { openLiveSource } from "../../src/sources/live/index.ts";
import { Run } from "../../src/run/index.ts";
import { leaderIn, type ClusterView } from "../../src/trace/index.ts";
import { quickElectionsFlag, timing } from "./benchmarked-cluster.ts";

export type ProcessRequest = "close" | "crash" | "look" | "restart";

export interface ProcessState {
  readonly ports: readonly number[];
  readonly leader: number;
  readonly token: string;
  readonly cpuSeconds: number;
}

const folder = await mkdtemp(join(tmpdir(), "raft-lab-ours-"));
const never = new AbortController().signal;
const source = await openLiveSource({
  folder: join(folder, "raft-lab"),
  size: 3,
  startAnew: false,
  preset: { timing, delayMillis: null },
  quickElections: process.argv.includes(quickElectionsFlag),
  snapshotAfter: { entries: 10_000 },
  signal: never,
});
const cluster = source.control;
const run = new Run(source, { retention: liveRetention });
const { watch } = run;
const stopping = new AbortController();
const ended = run.start(stopping.signal, {
  onFinding(finding) {
    throw new Error(`a check found: ${JSON.stringify(finding)}`);
  },
});
let crashed = "";

process.on("message", (asked: ProcessRequest) => void perform(asked));
await sendState();

async function perform(asked: ProcessRequest): Promise<void> {
  const leader = leaderIn(watch.view)?.id;
  if (asked === "close") {
    stopping.abort();
    await ended;
    await rm(folder, { recursive: true, force: true });
    process.disconnect();
    return;
  }
  if (asked === "crash" && leader !== undefined) {
    crashed = leader;
    await act("crash");
    // Answers without a new leader: the clients must find it themselves.
    return send(0);
  }
  if (asked === "restart") {
    await act("restart");
    // Until the node has the newest entries, it cannot be elected. etcd's member gets the same time.
    await watch.until(hasCaughtUp, never);
  }
  await sendState();
}

async function act(kind: "crash" | "restart"): Promise<void> {
  await run.perform({ kind, node: crashed }, never);
}

function hasCaughtUp(view: ClusterView): boolean {
  const leader = leaderIn(view);
  return leader !== undefined && view.nodes.get(crashed)?.commitIndex === leader.commitIndex;
}

/** Waits until a node leads, then sends the state. */
async function sendState(): Promise<void> {
  await watch.until((view) => leaderIn(view) !== undefined, never);
  send(cluster.portOf(leaderIn(watch.view)?.id ?? "") ?? 0);
}

function send(leader: number): void {
  const ports = cluster.members.map(({ id }) => cluster.portOf(id)).filter((port) => port !== null);
  const { user, system } = process.cpuUsage();
  const state: ProcessState = {
    ports,
    leader,
    token: cluster.token,
    cpuSeconds: (user + system) / 1e6,
  };
  process.send?.(state);
}
