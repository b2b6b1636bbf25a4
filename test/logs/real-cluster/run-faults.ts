import { mkdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { RandomGenerator } from "../../../src/sources/simulator/index.ts";
import { RealNodes } from "./real-nodes.ts";
import type { RealNodeConfig, RealProgram } from "./real-program.ts";

/** Runs three nodes through all faults. The seed decides the order and the times. */
export async function runFaults(program: RealProgram, seed: number, folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const random = new RandomGenerator(seed);
  const nodes = await RealNodes.open(program, folder);
  const rest = () => sleep(random.within({ min: 3000, max: 8000 }) + program.timeoutMillis / 2);
  const blink = () => sleep(random.within({ min: 100, max: program.timeoutMillis / 3 }));
  try {
    nodes.record(`program: ${program.name}, seed ${seed}, timeout ${program.timeoutMillis} ms`);
    for (const node of nodes.configs) await nodes.start(node);
    await program.formed?.(nodes.configs);
    const left = [...faults];
    for (;;) {
      await nodes.allRespond();
      await nodes.leader();
      await rest();
      const leader = await nodes.leader();
      const [fault] = left.splice(random.below(left.length), 1);
      if (fault === undefined) return;
      const followers = nodes.configs.filter((node) => node !== leader);
      await fault({ nodes, leader, followers, rest, blink });
    }
  } catch (error) {
    nodes.record("failed");
    throw error;
  } finally {
    await nodes.end();
  }
}

interface Scene {
  readonly nodes: RealNodes;
  readonly leader: RealNodeConfig;
  readonly followers: readonly RealNodeConfig[];
  /** Waits for some seconds. */
  readonly rest: () => Promise<void>;
  /** Waits for less than the election timeout. */
  readonly blink: () => Promise<void>;
}

/** Each fault leaves all nodes running. The last two should change no leader. */
const faults: readonly ((scene: Scene) => Promise<void>)[] = [
  (scene) => replaceLeader(scene, "SIGKILL"),
  (scene) => replaceLeader(scene, "SIGKILL"),
  (scene) => replaceLeader(scene, "SIGTERM"),
  restartLeaderAtOnce,
  pauseLeader,
  killMajority,
  pauseMajority,
  pauseLeaderBriefly,
  killFollower,
];

async function replaceLeader({ nodes, leader, rest }: Scene, signal: "SIGKILL" | "SIGTERM") {
  nodes.signal(leader, signal);
  await nodes.leader(leader);
  await nodes.exited(leader);
  await rest();
  await nodes.start(leader);
}

/** A supervisor does this. The node may be back before the others miss it. */
async function restartLeaderAtOnce({ nodes, leader, blink }: Scene) {
  nodes.signal(leader, "SIGKILL");
  await nodes.exited(leader);
  await blink();
  await nodes.start(leader);
}

async function pauseLeader({ nodes, leader, rest }: Scene) {
  nodes.signal(leader, "SIGSTOP");
  await nodes.leader(leader);
  await rest();
  nodes.signal(leader, "SIGCONT");
}

async function killMajority({ nodes, followers, rest }: Scene) {
  for (const node of followers) nodes.signal(node, "SIGKILL");
  await nodes.noLeader();
  await rest();
  for (const node of followers) await nodes.start(node);
}

async function pauseMajority({ nodes, followers, rest }: Scene) {
  for (const node of followers) nodes.signal(node, "SIGSTOP");
  await nodes.noLeader();
  await rest();
  for (const node of followers) nodes.signal(node, "SIGCONT");
}

async function pauseLeaderBriefly({ nodes, leader, blink }: Scene) {
  nodes.signal(leader, "SIGSTOP");
  await blink();
  nodes.signal(leader, "SIGCONT");
}

async function killFollower({ nodes, followers, rest }: Scene) {
  for (const node of followers.slice(0, 1)) {
    nodes.signal(node, "SIGKILL");
    await nodes.exited(node);
    await rest();
    await nodes.start(node);
  }
}
