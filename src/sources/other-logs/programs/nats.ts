import { sourceNameInPrefix } from "../lines/prefix.ts";
import { everyGroup, statementDefaults, type Statement } from "../lines/statement.ts";
import { timeAtStart } from "../lines/timestamps.ts";

export const natsKeywords =
  /ote|eader|ollow|quorum|ootstrapping|ecovering st|Stepping|append entry|Starting nats|INF\]   Name|g Shutdown|m Shutdown|\] Shutdown|\] Deleted|ver Exiting|Trapped "/;

/** What every line of NATS begins with: `[70] 2025/03/02 10:15:04.101000 [DBG] `. */
const begins = /\[\d{1,10}\] (\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d(?:\.\d{6})?) \[[A-Z]{3}\] /;
const lines = /\bRAFT \[(\w{1,40}) - ([^\]]{1,80})\] (.{1,400})/;

/**
 * Each cluster of NATS has a group of this name. So logs of two clusters both have it. The names of other groups
 * are drawn at random.
 */
export const metaGroup = "group _meta_";

/** True for the group of a stream or a consumer, by the name that its operator has given it. */
export function isNamedNatsGroup(group: string): boolean {
  return /^(?:stream|consumer) /.test(group);
}

/**
 * Reads a line that the server of NATS wrote about one of its Raft groups: `_meta_`, or that of a stream or a
 * consumer. At its default level the server says only who leads; elections are at the level "debug".
 */
export function readNatsLine(line: string): Statement | null {
  const found = lines.exec(line);
  if (found === null) {
    const notice = noticeIn(line) ?? ofProcess(line);
    return notice && { ...statementDefaults, ...frameOf(line), ...notice };
  }
  const [, node = "", group = "", text = ""] = found;
  const said = saidIn(text);
  return said && { ...statementDefaults, ...frameOf(line), group: `group ${group}`, node, said };
}

const hasNoLeader = {
  kind: "knowsLeader",
  leader: null,
  term: null,
  lastsUntilLeader: true,
} as const;

/** Reads a line of the level "info". It names neither its node nor a term. */
function noticeIn(line: string): Pick<Statement, "group" | "said"> | null {
  // A client or an operator repeats this sentence when the health check of some server fails.
  if (line.includes("JetStream has not established contact with a meta leader") && isNatsLine(line))
    return { group: metaGroup, said: hasNoLeader };
  const text = /\[(?:INF|WRN)\] ((?:Self is new )?JetStream cluster .{1,400})/.exec(line)?.[1];
  if (text === undefined) return null;
  const group = metaGroup;
  // Only a server without data prints the first of these.
  if (text.includes("cluster bootstrapping")) return { group, said: { kind: "follows", term: 0 } };
  if (text.includes("cluster recovering state"))
    return { group, said: { kind: "starts", term: null } };
  if (text.startsWith("Self")) {
    return { group, said: { kind: "actsAsLeader", term: null, context: "announcesWin" } };
  }
  const changed = { kind: "knowsLeader", leader: null, term: null, context: "endsLeader" } as const;
  if (text.includes("cluster no metadata leader"))
    return { group, said: { ...changed, ...hasNoLeader } };
  // This is the server's name. The lines of the level "debug" have an id instead.
  const [isNew, leader = "another server"] =
    /\bnew (?:remote )?metadata leader(?:: ([^\s/]{1,100}))?/.exec(text) ?? [];
  if (isNew !== undefined) return { group, said: { ...changed, leader, isNickname: true } };
  const [, kind, stalled] = /\b(stream|consumer) '([^']{1,300})' has NO quorum/.exec(text) ?? [];
  if (stalled !== undefined) return { group: `${kind} ${stalled}`, said: changed };
  // Only the new leader itself prints this.
  const [, what, name] = /\bnew (stream|consumer) leader for '([^']{1,300})'/.exec(text) ?? [];
  return name === undefined
    ? null
    : { group: `${what} ${name}`, said: { kind: "leads", term: null } };
}

/** Reads a line in which the server starts, names itself or stops. */
function ofProcess(line: string): Pick<Statement, "group" | "said"> | null {
  const [whole, starts, name] =
    /\[(?:INF|DBG)\] (?:(Starting nats-server)|Trapped "(?:terminated|interrupt)"| {2}Name: {1,9}(\S{1,100})|Initiating (?:JetStream )?Shutdown|Server Exiting)/.exec(
      line,
    ) ?? [];
  if (whole === undefined) return null;
  const group = everyGroup;
  if (name !== undefined) return { group, said: { kind: "isCalled", name } };
  return { group, said: starts === undefined ? { kind: "stops" } : { kind: "starts", term: null } };
}

function frameOf(line: string): Pick<Statement, "time" | "offset" | "source"> {
  const begin = begins.exec(line);
  if (begin === null) return { time: null, offset: 0, source: "" };
  // Several servers can write into one log. Then only the number of the process tells them apart.
  const source = sourceNameInPrefix(line.slice(0, begin.index + begin[0].indexOf(" ")));
  const time = timeAtStart(begin[1] ?? "");
  return { time: time?.time ?? null, offset: time?.offset ?? 0, source };
}

/** True for any line of NATS. Its first number is that of a process, but looks like a student's node. */
export function isNatsLine(line: string): boolean {
  return begins.test(line);
}

function saidIn(text: string): Statement["said"] | null {
  // A candidate whose time runs out sends new requests, but does not switch again.
  const stands = /^Sending out voteRequest &?\{term:(\d{1,15}) /.exec(text)?.[1];
  if (stands !== undefined) return { kind: "stands", term: Number(stands) };
  if (text.startsWith("Switching to leader")) return { kind: "leads", term: null };
  if (/^(?:Shutdown|Deleted)\s{0,2}$/.test(text)) return { kind: "stops" };
  if (text.startsWith("Switching to follower")) return { kind: "follows", term: null };
  const newer = /^Stepping down from \w{1,20}, detected higher term: (\d{1,15})/.exec(text)?.[1];
  if (newer !== undefined) return { kind: "follows", term: Number(newer) };
  const [, term, candidate] =
    /^Received a voteRequest &?\{term:(\d{1,15}) .{0,100}\bcandidate:(\w{1,40})/.exec(text) ?? [];
  if (candidate !== undefined) return { kind: "isAsked", candidate, term: Number(term) };
  const response = /^Sending a voteResponse .{0,100}\bgranted:(true|false)/.exec(text)?.[1];
  if (response !== undefined) return { kind: "answers", isGranted: response === "true" };
  // Older versions respond with the term that the voter had before the election, so it is not read.
  const voter = /^Received a voteResponse .{0,40}\bpeer:(\w{1,40}) granted:true/.exec(text)?.[1];
  if (voter !== undefined) return { kind: "counts", voter, term: null };
  const leader =
    /^(?:AppendEntry updating leader to|Received append entry .{1,60} (?:from|to)) "(\w{1,40})"/.exec(
      text,
    )?.[1];
  return leader === undefined ? null : { kind: "knowsLeader", leader, term: null };
}
