import { execFile, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { connect, type ClientHttp2Session } from "node:http2";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePorts } from "../../src/sources/live/sockets/free-ports.ts";
import { until } from "../../test/support/until.ts";
import {
  measureFirstCommit,
  putValue,
  timing,
  type BenchmarkedCluster,
} from "./benchmarked-cluster.ts";

interface Member {
  readonly name: string;
  readonly url: string;
  readonly start: () => void;
  process: ChildProcess | undefined;
  client: ClientHttp2Session | undefined;
}

/** The version of etcd, or undefined if it is not installed. */
export async function etcdVersion(): Promise<string | undefined> {
  try {
    const { stdout } = await promisify(execFile)("etcd", ["--version"]);
    return /^etcd Version: (\S+)/m.exec(stdout)?.[1];
  } catch {
    return undefined;
  }
}

/**
 * Three members of etcd on free ports of the loopback address. Their folder is removed at the end.
 */
export class EtcdCluster implements BenchmarkedCluster {
  readonly name = "etcd";
  readonly version: string;
  readonly #folder: string;
  readonly #members: readonly Member[];
  #leader: Member | undefined;

  private constructor(version: string, folder: string, ports: readonly number[]) {
    this.version = version;
    this.#folder = folder;
    const urls = ports.map((port) => `http://127.0.0.1:${port}`);
    const names = ["m0", "m1", "m2"];
    const cluster = names.map((name, i) => `${name}=${urls[i + 3]}`).join(",");
    this.#members = names.map((name, i) => {
      const [url = "", peerUrl = ""] = [urls[i], urls[i + 3]];
      const options = {
        name,
        "data-dir": join(folder, name),
        "listen-client-urls": url,
        "advertise-client-urls": url,
        "listen-peer-urls": peerUrl,
        "initial-advertise-peer-urls": peerUrl,
        "initial-cluster": cluster,
        "heartbeat-interval": timing.heartbeatMillis,
        "election-timeout": timing.electionTimeoutMillis.min,
        logger: "zap",
        "log-level": "fatal",
      };
      const flags = Object.entries(options).map(([option, set]) => `--${option}=${set}`);
      const start = (): void => {
        member.process = spawn("etcd", flags, { stdio: "ignore" });
      };
      const member: Member = { name, url, start, process: undefined, client: undefined };
      return member;
    });
  }

  static async start(version: string): Promise<EtcdCluster> {
    const folder = await mkdtemp(join(tmpdir(), "raft-lab-etcd-"));
    const etcd = new EtcdCluster(version, folder, await freePorts(6));
    try {
      for (const member of etcd.#members) member.start();
      await etcd.findLeader();
      return etcd;
    } catch (error) {
      await etcd.close();
      throw error;
    }
  }

  put(): Promise<void> {
    if (this.#leader === undefined) throw new Error("no member of etcd leads");
    return putTo(this.#leader);
  }

  async replaceLeader(): Promise<number> {
    const killed = this.#leader;
    if (killed?.process === undefined) throw new Error("no member of etcd leads");
    const others = this.#members.filter((member) => member !== killed);
    await Promise.all(others.map(putTo));
    killed.process.kill("SIGKILL");
    const millis = await measureFirstCommit(
      others.map((other) => () => putTo(other)),
      performance.now(),
    );
    killed.client?.destroy();
    killed.client = undefined;
    killed.start();
    await until("the member that was killed", () => putTo(killed).then(isDone, isNot));
    await this.findLeader();
    return millis;
  }

  async cpuSeconds(): Promise<number> {
    const each = this.#members.map(async ({ process }) => {
      const stat = await readFile(`/proc/${process?.pid}/stat`, "utf8");
      // See proc_pid_stat(5): utime and stime, in hundredths of a second.
      const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
      return (Number(fields[11]) + Number(fields[12])) / 100;
    });
    return (await Promise.all(each)).reduce((sum, seconds) => sum + seconds, 0);
  }

  async close(): Promise<void> {
    for (const { client, process } of this.#members) {
      client?.destroy();
      if (process === undefined || process.exitCode !== null) continue;
      process.kill("SIGKILL");
      await once(process, "exit");
    }
    await rm(this.#folder, { recursive: true, force: true });
  }

  async findLeader(): Promise<void> {
    this.#leader = await until("a leader of etcd", async () => {
      for (const member of this.#members) {
        if (await leads(member).catch(() => false)) return member;
      }
      return undefined;
    });
  }
}

const isDone = (): true => true;
const isNot = (): undefined => undefined;

async function leads({ url }: Member): Promise<boolean> {
  const response = await fetch(`${url}/v3/maintenance/status`, { method: "POST", body: "{}" });
  const status: unknown = await response.json();
  if (typeof status !== "object" || status === null) return false;
  if (!("leader" in status && "header" in status)) return false;
  const { header, leader } = status;
  if (typeof header !== "object" || header === null || !("member_id" in header)) return false;
  return header.member_id === leader;
}

/**
 * A PutRequest as gRPC sends it: a flag and the length, then each field with its tag and its
 * length.
 */
const request = ((): Buffer => {
  const fields = [
    [0x0a, "data"],
    [0x12, putValue],
  ] as const;
  const body = Buffer.concat(
    fields.flatMap(([tag, text]) => [Buffer.from([tag, text.length]), Buffer.from(text)]),
  );
  const head = Buffer.alloc(5);
  head.writeUInt32BE(body.length, 1);
  return Buffer.concat([head, body]);
})();

function putTo(member: Member): Promise<void> {
  if (member.client === undefined || member.client.closed || member.client.destroyed) {
    member.client = connect(member.url);
    // Ignored here, because each request on this connection fails, too, and reports the error.
    member.client.on("error", () => {});
  }
  const stream = member.client.request({
    ":method": "POST",
    ":path": "/etcdserverpb.KV/Put",
    "content-type": "application/grpc",
    te: "trailers",
  });
  return new Promise((resolve, reject) => {
    let status: unknown;
    // A response without a body has its status among the first headers.
    stream.on("response", (headers) => (status = headers["grpc-status"]));
    stream.on("trailers", (headers) => (status = headers["grpc-status"]));
    stream.on("error", reject);
    stream.on("close", () => {
      if (status === "0") resolve();
      else reject(new Error(`etcd answered with status ${String(status)}`));
    });
    stream.resume();
    stream.end(request);
  });
}
