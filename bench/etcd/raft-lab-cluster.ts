import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { connectClient, type Client } from "../../test/support/connect-client.ts";
import { measureFirstCommit, putValue, type BenchmarkedCluster } from "./benchmarked-cluster.ts";
import type { ProcessRequest, ProcessState } from "./our-process.ts";

/** Three live nodes with the checks and the history of the panel, in their own process. */
export class RaftLabCluster implements BenchmarkedCluster {
  readonly name = "ours";
  readonly version = "";
  readonly #process: ChildProcess;
  readonly #clients = new Map<number, Promise<Client>>();
  #state: ProcessState;
  #asked = 0;

  private constructor(process: ChildProcess, state: ProcessState) {
    this.#process = process;
    this.#state = state;
  }

  static async start(...options: readonly string[]): Promise<RaftLabCluster> {
    const process = fork(join(import.meta.dirname, "our-process.ts"), options);
    return new RaftLabCluster(process, await stateFrom(process));
  }

  put(): Promise<void> {
    return this.#putTo(this.#state.leader);
  }

  async replaceLeader(): Promise<number> {
    const { leader, ports, token } = this.#state;
    const others = ports.filter((port) => port !== leader);
    await Promise.all(others.map((port) => this.#connect(port, token)));
    await this.#ask("crash");
    const puts = others.map((port) => () => this.#putTo(port));
    const millis = await measureFirstCommit(puts, performance.now());
    this.#clients.delete(leader);
    await this.#ask("restart");
    return millis;
  }

  findLeader(): Promise<void> {
    return this.#ask("look");
  }

  async cpuSeconds(): Promise<number> {
    await this.#ask("look");
    return this.#state.cpuSeconds;
  }

  async close(): Promise<void> {
    for (const client of this.#clients.values()) (await client).close();
    const ended = once(this.#process, "exit");
    this.#process.send("close");
    await ended;
  }

  async #ask(what: ProcessRequest): Promise<void> {
    const answered = stateFrom(this.#process);
    this.#process.send(what);
    this.#state = await answered;
  }

  async #putTo(port: number): Promise<void> {
    const client = await this.#connect(port, this.#state.token);
    const { answer: response } = await client.request(
      `r${++this.#asked}`,
      `{"data": "${putValue}"}`,
    );
    if (response.kind !== "committed") throw new Error(`ours answered ${response.kind}`);
  }

  #connect(port: number, token: string): Promise<Client> {
    let client = this.#clients.get(port);
    if (client === undefined) this.#clients.set(port, (client = connectClient({ port, token })));
    return client;
  }
}

async function stateFrom(process: ChildProcess): Promise<ProcessState> {
  const [state]: ProcessState[] = await once(process, "message");
  if (state === undefined) throw new Error("the process of ours has ended");
  return state;
}
