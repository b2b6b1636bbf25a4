import { sourceNameInPrefix } from "../lines/prefix.ts";
import {
  statementDefaults,
  type FollowerTimeout,
  type NodeHealthWarning,
  type Statement,
} from "../lines/statement.ts";
import { timeInLine } from "../lines/timestamps.ts";
import { parseGoDurationSeconds } from "./etcd-server.ts";

interface HealthWarningForm {
  readonly symptom: NodeHealthWarning["symptom"];
  /** It may have the groups `peer`, `took` (as Go writes a length of time) and `millis`. */
  readonly pattern: RegExp;
  /** Has these groups instead, if they are in a field that may stand anywhere in the line. */
  readonly field?: RegExp;
  /** What the program calls its peers, if a line has only their numbers. */
  readonly noun?: string;
}

/** Each pattern is long enough that no student's line has it. */
const forms: readonly HealthWarningForm[] = [
  // etcd, as text and as JSON
  { symptom: "lostConnection", pattern: /\bpeer (?<peer>[\da-f]{12,16}) became inactive/ },
  {
    symptom: "lostConnection",
    pattern: /"peer became inactive [^"]{1,60}", ?"peer-id": ?"(?<peer>[\da-f]{1,16})"/,
  },
  {
    symptom: "unreachable",
    pattern: /\bhealth check for peer (?<peer>[\da-f]{12,16}) (?:could not connect|failed)/,
  },
  {
    symptom: "unreachable",
    pattern: /prober detected unhealthy status/,
    field: /remote-peer-id"?[:=]"?(?<peer>[\da-f]{1,16})\b/,
  },
  // hashicorp/raft
  {
    symptom: "lostConnection",
    pattern:
      /raft: [Ff]ailed to (?:contact|heartbeat to)(?:: (?:server-id|peer)=| )"?(?<peer>(?!quorum)[\w.-]{1,100}(?::\d{1,5})?)(?: time=(?<took>[\d.ms]{2,30}))?/,
  },
  {
    symptom: "lostConnection",
    pattern: /"@message":"failed to (?:contact|heartbeat to)"/,
    field: /"(?:server-id|peer)":"(?<peer>[\w.:-]{1,100})"/,
  },
  // The workers of Nomad always have a call open at the leader.
  {
    symptom: "lostConnection",
    pattern: /dequeue evaluation: (?:worker_id=\S{36} )?error="rpc error: EOF/,
  },
  // So has a member of MongoDB at the one from which it copies, which is most often the primary.
  { symptom: "lostConnection", pattern: /"Recreating cursor for oplog fetcher due to error"/ },
  {
    symptom: "lostConnection",
    pattern: /"Heartbeat failed after max retries","attr":\{"target":"(?<peer>[^"]{1,255})"/,
  },
  {
    symptom: "unreachable",
    pattern: /"failReason":"failed to receive response"/,
    field: /"from":"(?<peer>[^"]{1,255})"/,
  },
  {
    symptom: "unreachable",
    pattern: /\) failed to receive response from (?<peer>[\w.-]{1,255}:\d{1,5})/,
  },
  // TiKV
  {
    symptom: "lostConnection",
    pattern: /\["connection abort(?:ed)?"\]/,
    field: /\[store_id=(?<peer>\d{1,20})\]/,
    noun: "store ",
  },
  {
    symptom: "slowLoop",
    pattern: / pending peers include \d{1,9} ready/,
    field: /\[takes=(?<millis>\d{1,9})\]/,
  },
  // CockroachDB
  {
    symptom: "slowLoop",
    pattern: /(?:handle raft ready|raft ready handling): ‹?(?<took>[\d.]{1,12}›?s)/,
  },
  {
    symptom: "slowDisk",
    pattern: /disk slowness detected: (?:.{1,300}? ongoing for (?<took>[\d.]{1,12}s))?/,
  },
  { symptom: "lostConnection", pattern: /outgoing Raft queue to node (?<peer>\d{1,6})/, noun: "n" },
  // KRaft
  {
    symptom: "lostConnection",
    pattern:
      /\[RaftManager [^\]]{1,30}\] (?:Node|Disconnecting from node|Connection to node) (?<peer>\d{1,10}) /,
    noun: "node ",
  },
  { symptom: "silence", pattern: /\[RaftManager [^\]]{1,30}\] [\w ]{1,50} due to fetch timeout/ },
  {
    symptom: "slowLoop",
    pattern: /Exceptionally slow controller event \S{1,100} took (?<millis>\d{1,9}) ms/,
  },
  // NATS. Two servers that dial each other close one of the two routes.
  {
    symptom: "lostConnection",
    pattern:
      /\] (?<peer>[\w.-]{1,100}:\d{1,5}) - rid:\d{1,12} - Router connection closed(?!: Duplicate)/,
  },
  { symptom: "slowLoop", pattern: /\bReadloop processing time: (?<took>[\d.hms]{2,30})/ },
];

export const healthWarningKeywords =
  /me inactive|check for peer|unhealthy status|to receive response|to contact|heartbeat to|connection abort|Router connection c|pending peers i|e raft ready: |raft ready handling|disk slowness|outgoing Raft|RaftManager|slow controller|Readloop p|dequeue eval|cursor for oplog|Heartbeat failed a|LeaseTimeout|election-timeout|election = |INF\]   Version/;

const closedByPeer =
  /\bEOF\b|(?:reset|closed) by peer|: Client Closed|: Read Error|"HostUnreachable: Error while/;

/** Reads what a program prints when it starts. A leader may end up to one interval after its last heartbeat. */
function timeoutIn(line: string): FollowerTimeout | null {
  // Vault prints a longer timeout that holds only for its start. The usual one is twice the lease.
  const lease = /\bLeaderLeaseTimeout:(\d{1,15})/.exec(line)?.[1];
  // The timer of hashicorp/raft looks only every one or two timeouts whether one has passed.
  if (lease !== undefined)
    return { min: (1.6 * Number(lease)) / 1e6, max: (6 * Number(lease)) / 1e6 };
  // The timeout of NATS cannot be set. Since version 2.7 it is at least 2 s, with a heartbeat each 0.5 s.
  if (/\[INF\] {3}Version: {2}2\.(?:[7-9]|\d\d)\./.test(line)) return { min: 1_500, max: Infinity };
  const election = /(?:"election-timeout":"|etcdserver: election = )([\d.ms]{2,12})/.exec(
    line,
  )?.[1];
  if (election === undefined) return null;
  const millis = 1000 * parseGoDurationSeconds(election);
  const interval = /"heartbeat-interval":"([\d.ms]{2,12})/.exec(line)?.[1];
  // etcd counts whole intervals, of which a timeout has at least five.
  const tick = interval === undefined ? millis / 5 : 1000 * parseGoDurationSeconds(interval);
  return { min: millis - 2 * tick, max: 2 * millis };
}

/** Reads a line in which a known program complains of a slow disk or loop, a lost connection, or silence. */
export function readHealthWarningLine(line: string): Statement | null {
  for (const { symptom, pattern, field, noun = "" } of forms) {
    const found = pattern.exec(line);
    if (found === null) continue;
    const { peer, took, millis } = (field?.exec(line) ?? found).groups ?? {};
    const seconds =
      took === undefined
        ? millis === undefined
          ? null
          : Number(millis) / 1000
        : parseGoDurationSeconds(took.replace("›", ""));
    const said = {
      kind: "hasTrouble",
      symptom,
      peer: peer === undefined ? null : noun + peer,
      seconds,
      ...(symptom === "lostConnection" && closedByPeer.test(line) && { isClosed: true as const }),
    } as const;
    return { ...statementDefaults, ...frameOf(line), said };
  }
  const timeout = timeoutIn(line);
  return (
    timeout && { ...statementDefaults, ...frameOf(line), said: { kind: "isConfigured", timeout } }
  );
}

function frameOf(line: string): Pick<Statement, "time" | "offset" | "source" | "node"> {
  const time = timeInLine(line);
  const json = line.indexOf('{"');
  const own = json === -1 || (time && time.start < json) ? (time?.start ?? 0) : json;
  const id = /\[(?:RaftManager|QuorumController) (?:nodeId=|id=)?(\d{1,10})\]/.exec(line)?.[1];
  return {
    time: time?.time ?? null,
    offset: time?.offset ?? 0,
    source: sourceNameInPrefix(line.slice(0, own).replace(/\[$|\b[IWEF]$/, "")),
    node: id === undefined ? null : `node ${id}`,
  };
}
