import type { Entry, NodeId } from "../../src/raft/index.ts";
import type { NodeEvent, TraceEvent } from "../../src/trace/index.ts";

/** Something that a program can report in its log. */
export type LoggableEvent =
  | { readonly kind: "stands" | "leads" | "beats"; readonly term: number }
  | { readonly kind: "follows"; readonly term: number; readonly hasLed: boolean }
  | { readonly kind: "counts" | "hears"; readonly other: NodeId; readonly term: number }
  | {
      readonly kind: "votes";
      readonly other: NodeId;
      readonly term: number;
      /** The term of the voter before it was asked. */
      readonly before: number;
    }
  | {
      readonly kind: "appends";
      readonly index: number;
      readonly term: number;
      readonly command: string;
    }
  | { readonly kind: "applies"; readonly index: number; readonly command: string }
  | { readonly kind: "commits"; readonly before: number; readonly index: number }
  | { readonly kind: "installs"; readonly index: number };

/** The log format of a program. `line` returns null for what the program does not report. */
export interface Dialect {
  readonly name: string;
  readonly line: (node: number, time: number, happened: LoggableEvent) => string | null;
}

const number = (node: NodeId) => Number(node.slice(1)) - 1;

const clock = (time: number) => String(Math.round(time * 10)).padStart(6, "0");
const date = (time: number) => new Date(Date.UTC(2025, 2, 2, 10) + time).toISOString();
const goDate = (time: number) => date(time).slice(0, 19).replaceAll("-", "/").replace("T", " ");
const id = (node: number) =>
  String.fromCharCode(97 + node)
    .repeat(2)
    .padEnd(16, "1");

export const dialects: readonly Dialect[] = [
  {
    name: "topic clock",
    line(node, time, happened) {
      const start = (topic: string) => `${clock(time)} ${topic} S${node}`;
      switch (happened.kind) {
        case "stands":
          return `${start("VOTE")} starts election for T${happened.term}`;
        case "votes":
          return `${start("VOTE")} grants its vote to S${number(happened.other)} at T${happened.term}`;
        case "counts":
          return `${start("VOTE")} <- S${number(happened.other)} vote received`;
        case "leads":
          return `${start("LEAD")} has a majority for T${happened.term}, becomes leader`;
        case "follows":
          return `${start("TERM")} becomes follower at T${happened.term}`;
        case "appends":
          return `${start("LOG1")} appends (index ${happened.index}, term ${happened.term}) cmd ${happened.command}`;
        case "applies":
          return `${start("CMIT")} applies ${happened.index} cmd ${happened.command}`;
        case "commits":
          return `${start("CMIT")} commitIndex ${happened.before} -> ${happened.index}`;
        case "installs":
          return `${start("SNAP")} installs snapshot up to ${happened.index}`;
        case "hears":
        case "beats":
          return null;
        default:
          return happened satisfies never;
      }
    },
  },
  {
    name: "Go log package",
    line(node, time, happened) {
      const start = `${goDate(time)} [${node}]`;
      switch (happened.kind) {
        case "stands":
          return `${start} starts election, term ${happened.term}`;
        case "votes":
          return `${start} votes for [${number(happened.other)}] in term ${happened.term}`;
        case "leads":
          return `${start} becomes leader, term ${happened.term}`;
        case "appends":
          return `${start} append entry ${happened.index} term ${happened.term}: {${happened.command}}`;
        case "applies":
          return `${start} apply ${happened.index}: ${happened.command}`;
        case "commits":
          return `${start} commit index ${happened.before} -> ${happened.index}`;
        case "installs":
          return `${start} snapshot installed, last index ${happened.index}`;
        default:
          return null;
      }
    },
  },
  {
    name: "words without time",
    line(node, _time, happened) {
      switch (happened.kind) {
        case "stands":
          return `node ${node} becomes candidate in term ${happened.term}`;
        case "votes":
          return `node ${node} votes for node ${number(happened.other)} in term ${happened.term}`;
        case "leads":
          return `node ${node} becomes leader in term ${happened.term}`;
        case "commits":
          return `node ${node} updates commit index ${happened.index}`;
        default:
          return null;
      }
    },
  },
  {
    name: "etcd",
    line(node, time, happened) {
      const line = (text: string) =>
        `{"level":"info","ts":"${date(time)}","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"${id(node)} ${text}"}`;
      switch (happened.kind) {
        case "stands":
          return line(`became candidate at term ${happened.term}`);
        case "votes": {
          const entry = "[logterm: 1, index: 1]";
          return line(
            `${entry.replace("]", ", vote: 0]")} cast MsgVote for ${id(number(happened.other))} ${entry} at term ${happened.term}`,
          );
        }
        case "counts":
          return line(
            `received MsgVoteResp from ${id(number(happened.other))} at term ${happened.term}`,
          );
        case "leads":
        case "follows":
          return line(
            `became ${happened.kind === "leads" ? "leader" : "follower"} at term ${happened.term}`,
          );
        default:
          return null;
      }
    },
  },
  {
    name: "TiKV",
    line(node, time, happened) {
      const start = `[${date(time).slice(0, 23).replaceAll("-", "/").replace("T", " ")} +00:00] [INFO] [raft.rs:1170]`;
      const role = roleIn(happened);
      if (role === null || !("term" in happened)) return null;
      return `${start} ["became ${role} at term ${happened.term}"] [term=${happened.term}] [raft_id=${node + 1}] [region_id=8]`;
    },
  },
  {
    name: "CockroachDB",
    line(node, time, happened) {
      const role = roleIn(happened);
      if (role === null || !("term" in happened)) return null;
      const start = `I${date(time).slice(2, 10).replaceAll("-", "")} ${date(time).slice(11, 23)}000`;
      return `${start} 311 raft/raft.go:780  [n${node + 1},s1,r7/${node + 1}:/Table/52] ${node + 1} became ${role} at term ${happened.term}`;
    },
  },
  {
    name: "hashicorp/raft",
    line(node, time, happened) {
      const start = `${date(time)} [INFO]  agent.server.raft:`;
      const self = (role: string) => `"Node at 10.0.0.${node + 1}:8300 [${role}]"`;
      switch (happened.kind) {
        case "stands":
          return `${start} entering candidate state: node=${self("Candidate")} term=${happened.term}`;
        case "leads":
          return `${start} entering leader state: leader=${self("Leader")}`;
        case "follows":
          return `${start} entering follower state: follower=${self("Follower")} leader-address= leader-id=`;
        default:
          return null;
      }
    },
  },
  {
    name: "Kafka",
    line(node, time, happened) {
      // The state before is not `null`, because Kafka writes that only when a process starts.
      const becomes = (state: string) =>
        `[${date(time).slice(0, 23).replace("T", " ").replace(".", ",")}] INFO [RaftManager id=${node}] Completed transition to ${state} from UnattachedState(epoch=0) (org.apache.kafka.raft.QuorumState)`;
      switch (happened.kind) {
        case "stands":
          return becomes(`CandidateState(localId=${node}, epoch=${happened.term}, retries=1)`);
        case "votes": {
          const vote = `Optional[ReplicaKey(id=${number(happened.other)}, directoryId=<undefined>)]`;
          return becomes(`UnattachedState(epoch=${happened.term}, votedKey=${vote})`);
        }
        case "leads":
          return becomes(`Leader(localId=${node}, epoch=${happened.term}, epochStartOffset=1)`);
        case "follows":
          return becomes(`UnattachedState(epoch=${happened.term}, votedKey=Optional.empty)`);
        default:
          return null;
      }
    },
  },
  {
    name: "NATS",
    line(node, time, happened) {
      const peer = (which: number) => id(which).slice(0, 8);
      const line = (text: string) =>
        `[7] ${goDate(time)}${date(time).slice(19, 23)}000 [DBG] RAFT [${peer(node)} - _meta_] ${text}`;
      switch (happened.kind) {
        case "stands":
          return line(`Sending out voteRequest {term:${happened.term} candidate:${peer(node)}}`);
        case "votes": {
          const { term, other } = happened;
          const asked = `Received a voteRequest &{term:${term} candidate:${peer(number(other))}}`;
          const response = `Sending a voteResponse &{term:${term} peer:${peer(node)} granted:true}`;
          return `${line(asked)}\n${line(response)}`;
        }
        case "counts": {
          const { term, other } = happened;
          return line(
            `Received a voteResponse &{term:${term} peer:${peer(number(other))} granted:true}`,
          );
        }
        case "leads":
        case "follows":
          return line(`Switching to ${happened.kind === "leads" ? "leader" : "follower"}`);
        default:
          return null;
      }
    },
  },
  {
    name: "RabbitMQ",
    line(node, time, happened) {
      // At its default level, RabbitMQ prints no line about an election that has no leader.
      const server = (which: number) => `{'%2F_mail','rabbit@rabbit-${which}'}`;
      const line = (text: string) =>
        `[pod/rabbit-${node}/rabbitmq] ${date(time).slice(0, 23).replace("T", " ")}000+00:00 [info] <0.${500 + node}.0> queue 'mail' in vhost '/': ${text}`;
      switch (happened.kind) {
        case "votes":
          return line(
            `granting vote for ${server(number(happened.other))} with last {index, term} {1,1} for term ${happened.term} previous term was ${happened.before}`,
          );
        case "hears":
          return line(
            `detected a new leader ${server(number(happened.other))} in term ${happened.term}`,
          );
        case "leads":
          return line(`candidate -> leader in term: ${happened.term} machine version: 7`);
        case "follows":
          return line(
            `${happened.hasLed ? "leader" : "candidate"} -> follower in term: ${happened.term} machine version: 7`,
          );
        default:
          return null;
      }
    },
  },
  {
    name: "MongoDB",
    line(node, time, happened) {
      const line = (message: number, attributes: object) =>
        `[pod/mongo-${node}/mongod] {"t":{"$date":"${date(time).replace("Z", "+00:00")}"},"s":"I",  "c":"ELECTION", "id":${message},   "ctx":"ReplCoord-0","msg":"vote","attr":${JSON.stringify(attributes)}}`;
      const members = Array.from({ length: 9 }, (_, _id) => ({ _id, host: `db-${_id}:27017` }));
      const [term, host] = ["term" in happened ? happened.term : 0, members[node]?.host];
      switch (happened.kind) {
        case "stands":
          return `${line(21393, { hostAndPort: host })}\n${line(21444, { newTerm: term })}`;
        case "votes": {
          // The member's list and name stand at the beginning of a real log, and here before each election and vote.
          const request = `{ dryRun: false, term: ${term}, candidateIndex: ${number(happened.other)} }`;
          return [
            line(21392, { config: { members } }),
            line(21393, { hostAndPort: host }),
            line(23980, { request, response: '{ voteGranted: true, reason: "" }' }),
          ].join("\n");
        }
        case "counts": {
          const from = members[number(happened.other)]?.host;
          return line(51799, { term, dryRun: false, vote: "yes", from });
        }
        case "leads":
          return line(21450, { term });
        case "follows":
          return happened.hasLed
            ? line(21358, { newState: "SECONDARY", oldState: "PRIMARY" })
            : null;
        default:
          return null;
      }
    },
  },
];

/** Students' programs that leave the term out of some lines, or of all, and print their heartbeats. */
export const sparseDialects: readonly Dialect[] = [
  {
    name: "wins without a term",
    line(node, time, happened) {
      const start = `${goDate(time)}${date(time).slice(19, 23)} Node ${node}`;
      switch (happened.kind) {
        case "stands":
          return `${start} starts election for term ${happened.term}`;
        case "leads":
          return `${start} becomes leader`;
        case "follows":
          return `${start} becomes follower`;
        case "beats":
          return `${start} sends heartbeat in term ${happened.term}`;
        case "hears":
          return `${start} received heartbeat from leader ${number(happened.other)} term ${happened.term}`;
        default:
          return null;
      }
    },
  },
  {
    name: "no terms",
    line(node, time, happened) {
      const start = `${goDate(time)}${date(time).slice(19, 23)} Server ${node}`;
      switch (happened.kind) {
        case "stands":
          return `${start} starts an election`;
        case "votes":
          return `${start} votes for server ${number(happened.other)}`;
        case "leads":
          return `${start} becomes leader`;
        case "follows":
          return `${start} becomes follower`;
        case "beats":
          return `${start} sends heartbeats`;
        default:
          return null;
      }
    },
  },
];

/** What a node prints about one thing that happened. The text may have several lines. */
export interface WrittenLine {
  readonly node: number;
  readonly time: number;
  readonly happened: LoggableEvent;
  readonly text: string;
}

/** A leader prints one line for all the messages that it sends in this time. */
const beatMillis = 50;

function roleIn({ kind }: LoggableEvent): string | null {
  if (kind === "stands") return "candidate";
  if (kind === "leads") return "leader";
  return kind === "follows" ? "follower" : null;
}

/** Writes the log that a program would print if its nodes did the same as those of a simulated cluster. */
export class WrittenLog {
  readonly lines: WrittenLine[] = [];
  readonly #dialect: Dialect;
  readonly #leaders = new Set<NodeId>();
  readonly #lastBeats = new Map<NodeId, number>();
  readonly #commits = new Map<NodeId, number>();
  /** The term of each node, now and before the last line. */
  readonly #terms = new Map<NodeId, { readonly now: number; readonly before: number }>();
  readonly #votes = new Map<
    number,
    { readonly from: NodeId; readonly to: NodeId; readonly term: number }
  >();

  constructor(dialect: Dialect) {
    this.#dialect = dialect;
  }

  get text(): string {
    return this.lines.map(({ text }) => `${text}\n`).join("");
  }

  take(event: TraceEvent): void {
    if (event.node === null) return;
    for (const happened of this.#happened(event)) {
      const [node, time] = [number(event.node), event.time];
      const text = this.#dialect.line(node, time, happened);
      if (text !== null) this.lines.push({ node, time, happened, text });
      const { now } = this.#termsOf(event.node);
      this.#terms.set(event.node, { now, before: now });
    }
  }

  #termsOf(node: NodeId) {
    return this.#terms.get(node) ?? { now: 0, before: 0 };
  }

  #happened(event: NodeEvent): readonly LoggableEvent[] {
    switch (event.kind) {
      case "roleChanged": {
        const { node, role, term } = event;
        const hasLed = this.#leaders.delete(node);
        if (role === "follower") return [{ kind: "follows", term, hasLed }];
        if (role === "leader") this.#leaders.add(node);
        return [{ kind: role === "leader" ? "leads" : "stands", term }];
      }
      case "termChanged":
        this.#terms.set(event.node, { ...this.#termsOf(event.node), now: event.term });
        return [];
      case "leaderKnown": {
        const [other, term] = [event.leaderId, this.#termsOf(event.node).now];
        return other === null || other === event.node ? [] : [{ kind: "hears", other, term }];
      }
      case "sent": {
        const { message, id: messageId } = event;
        if (message.kind === "AppendEntries") {
          if (event.time - (this.#lastBeats.get(event.node) ?? -Infinity) < beatMillis) return [];
          this.#lastBeats.set(event.node, event.time);
          return [{ kind: "beats", term: message.term }];
        }
        if (message.kind !== "RequestVoteReply" || !message.voteGranted) return [];
        // A vote counts once its reply is sent. If a crash destroys the vote before that, it was never
        // given.
        const { term, to } = message;
        this.#votes.set(messageId, { from: event.node, to, term });
        return [{ kind: "votes", other: to, term, before: this.#termsOf(event.node).before }];
      }
      case "received": {
        const vote = this.#votes.get(event.id);
        return vote === undefined ? [] : [{ kind: "counts", other: vote.from, term: vote.term }];
      }
      case "appended":
        return event.entries.map((entry, at) => {
          return {
            kind: "appends",
            index: event.first + at,
            term: entry.term,
            command: commandOf(entry),
          };
        });
      case "applied":
        return event.entries.map((entry, at) => {
          return { kind: "applies", index: event.first + at, command: commandOf(entry) };
        });
      case "committed": {
        const before = this.#commits.get(event.node) ?? 0;
        this.#commits.set(event.node, event.index);
        return [{ kind: "commits", before, index: event.index }];
      }
      case "restored":
        return [{ kind: "installs", index: event.index }];
      default:
        return [];
    }
  }
}

/** The entry's command as one word, like the commands of the lab's tester. */
function commandOf(entry: Entry): string {
  if (entry.kind !== "command") return entry.kind;
  return entry.command.replaceAll(/[^\w.-]+/g, "_");
}
