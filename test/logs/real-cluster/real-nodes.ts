import { spawn, type ChildProcess } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { appendFileSync, closeSync, mkdirSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "../../support/until.ts";
import type { RealNodeConfig, RealProgram } from "./real-program.ts";

export const realNodeNames = ["n1", "n2", "n3"] as const;

/** Three processes of a real program. Each signal and each new response of their API goes into truth.txt. */
export class RealNodes {
  readonly configs: readonly RealNodeConfig[];
  readonly #program: RealProgram;
  readonly #folder: string;
  readonly #data = mkdtempSync(join(tmpdir(), "real-cluster-"));
  readonly #processes = new Map<RealNodeConfig, ChildProcess>();
  readonly #paused = new Set<RealNodeConfig>();
  /** The nodes whose last response, since their last signal, was that they lead. */
  readonly #leaders = new Set<RealNodeConfig>();
  readonly #lastResponses = new Map<RealNodeConfig, string>();
  #signalsSent = 0;
  #isEnded = false;

  /** The logs and truth.txt are written to `folder`. */
  static async open(program: RealProgram, folder: string): Promise<RealNodes> {
    const ports = await unusedPorts(realNodeNames.length * program.portsPerNode);
    return new RealNodes(program, folder, ports);
  }

  private constructor(program: RealProgram, folder: string, ports: number[]) {
    this.#program = program;
    this.#folder = folder;
    this.configs = realNodeNames.map((name) => ({
      name,
      ports: ports.splice(0, program.portsPerNode),
      folder: join(this.#data, name),
    }));
    for (const config of this.configs) mkdirSync(config.folder);
    // A paused node does not react to Ctrl+C, so the trial kills its nodes however it ends.
    process.on("exit", () => this.#removeAll());
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
      process.on(signal, () => process.exit(128 + constants.signals[signal]));
    }
    for (const config of this.configs) void this.#watch(config);
  }

  record(text: string, time = new Date()): void {
    if (this.#isEnded) return;
    appendFileSync(join(this.#folder, "truth.txt"), `${time.toISOString()} ${text}\n`);
  }

  async start(node: RealNodeConfig): Promise<void> {
    const log = openSync(join(this.#folder, `${node.name}.log`), "a");
    this.record(`did: start ${node.name}`);
    const child = spawn(this.#program.executable, this.#program.argumentsOf(node, this.configs), {
      cwd: node.folder,
      env: { ...this.#program.environment },
      stdio: ["ignore", log, log],
    });
    closeSync(log);
    this.#processes.set(node, child);
    child.on("exit", (code, signal) => {
      this.#processes.delete(node);
      this.#leaders.delete(node);
      this.#lastResponses.delete(node);
      this.record(`seen: ${node.name} has exited (${signal ?? code})`);
    });
    await once(child, "spawn");
    await this.#program.afterStart?.(node, this.configs);
  }

  signal(node: RealNodeConfig, signal: "SIGKILL" | "SIGTERM" | "SIGSTOP" | "SIGCONT"): void {
    const time = new Date();
    if (this.#processes.get(node)?.kill(signal) !== true) {
      throw new Error(`${node.name} has ended by itself; see ${node.name}.log`);
    }
    this.#signalsSent++;
    this.record(`did: ${signal} to ${node.name}`, time);
    if (signal === "SIGSTOP") this.#paused.add(node);
    else this.#paused.delete(node);
    this.#leaders.delete(node);
    this.#lastResponses.delete(node);
  }

  async exited(node: RealNodeConfig): Promise<void> {
    await until(`${node.name} to exit`, () => !this.#processes.has(node) || undefined, 120);
  }

  /** Waits until exactly one node says that it leads, and that is not `former`. */
  leader(former?: RealNodeConfig): Promise<RealNodeConfig> {
    const only = () => {
      const leaders = [...this.#leaders].filter((node) => node !== former);
      return leaders.length === 1 ? leaders[0] : undefined;
    };
    return until("a leader", only, 180);
  }

  async noLeader(): Promise<void> {
    await until("the leader to step down", () => this.#leaders.size === 0 || undefined, 180);
  }

  /** Waits until the API of each node responds. */
  async allRespond(): Promise<void> {
    const haveAnswered = () => this.#lastResponses.size === this.configs.length || undefined;
    await until("all nodes to answer", haveAnswered, 180);
  }

  /** Pauses all nodes before it kills one, so that no log tells of the end of the trial. */
  async end(): Promise<void> {
    this.record("end");
    this.#isEnded = true;
    for (const child of this.#processes.values()) child.kill("SIGSTOP");
    await sleep(100);
    for (const child of this.#processes.values()) child.kill("SIGKILL");
    for (const node of this.configs) await this.exited(node);
    this.#removeAll();
  }

  #removeAll(): void {
    for (const child of this.#processes.values()) child.kill("SIGKILL");
    rmSync(this.#data, { recursive: true, force: true, maxRetries: 5 });
  }

  async #watch(node: RealNodeConfig): Promise<void> {
    // Once a node has ended, its port may belong to another program.
    const canRespond = () => this.#processes.has(node) && !this.#paused.has(node);
    while (!this.#isEnded) {
      await sleep(200);
      if (!canRespond()) continue;
      const signalsBefore = this.#signalsSent;
      const response = await this.#program.ask(node).catch(() => null);
      const mayBeOutdated = this.#signalsSent > signalsBefore || !canRespond();
      if (response === null || mayBeOutdated) continue;
      if (response.isLeader) this.#leaders.add(node);
      else this.#leaders.delete(node);
      const term = response.term === null ? "" : ` (term ${response.term})`;
      const text = response.isLeader ? `leads${term}` : "does not lead";
      if (this.#lastResponses.get(node) === text) continue;
      this.#lastResponses.set(node, text);
      this.record(`seen: ${node.name} says by its API that it ${text}`);
    }
  }
}

/** Free ports below those of outgoing connections, which could take the port of a node while it is down. */
async function unusedPorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let port = randomInt(10_000, 30_000); ports.length < count; port++) {
    const server = createServer().listen({ host: "127.0.0.1", port, exclusive: true });
    const isFree = await once(server, "listening").then(
      () => true,
      () => false,
    );
    if (!isFree) continue;
    await once(server.close(), "close");
    ports.push(port);
  }
  return ports;
}
