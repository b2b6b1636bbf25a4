import { askLoopback, valueAtPath, type RealNodeConfig, type RealProgram } from "./real-program.ts";

/** etcd 3.4 or newer. It has no update check and no telemetry, and finds its peers by the list alone. */
export function etcdProgram(executable: string, timeoutMillis = 1000): RealProgram {
  return {
    name: "etcd",
    executable,
    portsPerNode: 2,
    timeoutMillis,
    argumentsOf: (node, all) => [
      `--name=${node.name}`,
      "--data-dir=data",
      `--listen-client-urls=${clientUrl(node)}`,
      `--advertise-client-urls=${clientUrl(node)}`,
      `--listen-peer-urls=${peerUrl(node)}`,
      `--initial-advertise-peer-urls=${peerUrl(node)}`,
      `--initial-cluster=${all.map((each) => `${each.name}=${peerUrl(each)}`).join(",")}`,
      `--election-timeout=${timeoutMillis}`,
      `--heartbeat-interval=${Math.round(timeoutMillis / 10)}`,
      // These two are the defaults from 3.5 on. The older logger prints Raft's lines in whole seconds.
      "--logger=zap",
      "--pre-vote=true",
    ],
    async ask({ ports }) {
      const request = { method: "POST", body: "{}" };
      const status = await askLoopback(ports[0], "/v3/maintenance/status", request);
      const leader = valueAtPath(status, "leader");
      return {
        isLeader: leader !== undefined && leader === valueAtPath(status, "header", "member_id"),
        term: Number(valueAtPath(status, "raftTerm")),
      };
    },
  };
}

const clientUrl = ({ ports }: RealNodeConfig) => `http://127.0.0.1:${ports[0]}`;
const peerUrl = ({ ports }: RealNodeConfig) => `http://127.0.0.1:${ports[1]}`;
