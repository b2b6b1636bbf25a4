import type { Term } from "../../../raft/index.ts";
import { sourceNameInPrefix, type LinePrefix } from "../lines/prefix.ts";
import { parseOwnLine } from "../lines/printed-line.ts";
import { withPrintedState } from "./etcd-state.ts";
import { voteRefusalReasons } from "./vote-refusals.ts";
import {
  everyGroup,
  statementDefaults,
  type Statement,
  type StatementContent,
} from "../lines/statement.ts";
import { timeAtStart, type ParsedTimestamp } from "../lines/timestamps.ts";

/** A line from etcd's raft library. `text` is its sentence; the other fields come from the text around it. */
interface Frame extends Pick<Statement, "time" | "offset" | "source" | "group"> {
  /** The node, if the line names it outside of the sentence; else null. */
  readonly node: string | null;
  readonly text: string;
}

export const etcdKeywords =
  /ote|eader|ecame|newRaft|quorum|with higher term|MsgTimeoutNow|me to TiKV|starting cockroach|signal|ul shutdown/;

/** The lines in which the process of TiKV or CockroachDB starts, and those in which it stops. */
const processStarts = /^(?:Welcome to TiKV|starting cockroach node)/;
const processStops =
  /^(?:receive signal \w{1,12}, stopping server|received signal '‹?(?:terminated|interrupt)|initiating graceful shutdown of server)/;

/**
 * Reads a line that etcd's raft library wrote. etcd writes JSON or text. TiKV and CockroachDB write the same
 * sentences, and have a cluster for each region or range. Other text may stand in front of the line.
 */
export function readEtcdLine(printed: string, prefix: LinePrefix): Statement | null {
  // k0s and k3s quote the lines of etcd in their own.
  const isQuoted = !printed.startsWith("{") && printed.includes('\\"msg\\":');
  const line = isQuoted ? printed.replaceAll('\\"', '"') : printed;
  const ofUnnamed = readUnnamedLine(line);
  if (ofUnnamed !== null) return ofUnnamed;
  const frame =
    jsonFrame(line) ??
    tikvFrame(line) ??
    cockroachFrame(line) ??
    textFrame(line) ??
    journalFrame(line, prefix) ??
    anyFrame(line);
  if (frame === null) return null;
  const { time, offset, source, group, text } = frame;
  const sentence = /^(?:raft\.node: )?([\da-f]{1,16}) (.{1,400})/.exec(text);
  let node = frame.node ?? sentence?.[1] ?? null;
  let said: StatementContent | null = null;
  if (group === everyGroup) {
    said = processStops.test(text) ? { kind: "stops" } : { kind: "starts", term: null };
  } else if (text.startsWith("newRaft ")) {
    const [, started = null, term] =
      /^newRaft ([\da-f]{1,16}) .{0,400}?\bterm: (\d{1,15})/.exec(text) ?? [];
    node = started;
    if (started !== null) said = { kind: "starts", term: Number(term) };
  } else if (node !== null) said = saidIn(frame.node === null ? (sentence?.[2] ?? "") : text, node);
  if (said === null) return null;
  const program = group === "" ? "etcd" : null;
  return {
    ...statementDefaults,
    time,
    offset,
    source,
    group,
    program,
    node,
    said: withPrintedState(said, text),
  };
}

/** The first versions did not name the node that finds or loses a leader. Its other lines name it. */
function readUnnamedLine(line: string): Statement | null {
  if (!line.includes(" leader ")) return null;
  const [, text, term] =
    /\braft(?:\.node)?: ((?:lost|elected) leader [\da-f]{12,16} at term (\d{1,15}))/.exec(line) ??
    [];
  const said = text === undefined ? null : leaderNamedIn(text, null, Number(term));
  if (said === null) return null;
  const { time, offset, source } = textFrame(line) ?? parseOwnLine(line);
  return { ...statementDefaults, time, offset, source, said };
}

/** True for the other lines of etcd, TiKV and CockroachDB. They may look like a student's line. */
export function isEtcdLine(line: string, { source }: LinePrefix): boolean {
  return ownLines.test(line) || /\betcd\[\d/.test(source);
}

const ownLines =
  /\d [CEWNID] \| [a-z][\w/.]{1,60}: |\braft\d{4}\/\d\d\/|\betcd\[\d{1,9}\]: |:\d\d\] \[[A-Z]{4,5}\] \[\w{1,40}\.(?:rs|go):\d{1,6}\] \[|\b[IWEF]\d{6} \d\d:\d\d:\d\d\.\d{6} |\.rs:\d{1,6}(?:: (?:\[[A-Z]{4,5}\] )?\[region |","message":")/;

/** Where the frame of a line begins, and the time that it shows. */
function around(line: string, start: number, time: ParsedTimestamp | null) {
  const source = start === 0 ? "" : sourceNameInPrefix(line.slice(0, start));
  return { time: time?.time ?? null, offset: time?.offset ?? 0, source, group: "" };
}

/**
 * Finds only the message and the time, without parsing the JSON, because a log may have a million such lines.
 * Docker Swarm writes the same as `time="…" msg="…"`.
 */
function jsonFrame(line: string): Frame | null {
  const text = /"?\bmsg"?[:=]"((?:raft\.node: |newRaft )?[\da-f]{1,16} [^"\\]{1,400})"/.exec(
    line,
  )?.[1];
  if (text === undefined) return null;
  const date = /\b(?:ts":|time=)"?([^",]{1,40})/.exec(line)?.[1] ?? "";
  const seconds = /^\d{9,10}(?:\.\d{1,9})?$/.test(date) ? Number(date) : null;
  const time =
    seconds === null ? timeAtStart(date) : { time: seconds * 1000, offset: 0, end: date.length };
  return { ...around(line, Math.max(0, line.search(/\{"|\btime="/)), time), node: null, text };
}

const texts =
  /(\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[\d.]{0,10}) (?:[A-Z] \| raft|raft|DEBUG|INFO|WARN(?:ING)?|ERROR): /;

function textFrame(line: string): Frame | null {
  const found = texts.exec(line);
  if (found === null) return null;
  const [whole, date = ""] = found;
  const start = line.startsWith("raft") ? 0 : found.index;
  const text = line.slice(found.index + whole.length);
  return { ...around(line, start, timeAtStart(date)), node: null, text };
}

/** In the journal, etcd leaves out its own time. */
function journalFrame(text: string, { source, time }: LinePrefix): Frame | null {
  if (time === null || source === "") return null;
  const isEtcd = /\betcd/.test(source) || /^(?:raft\.node: )?[\da-f]{12,16} /.test(text);
  return isEtcd ? { ...around(text, 0, null), node: null, text } : null;
}

/** Many programs embed etcd and have their own logger. The id of a member is long, and shows the sentence. */
function anyFrame(line: string): Frame | null {
  if (line.startsWith("{")) return null;
  const text = /\b(?:raft\.node: |newRaft )?[\da-f]{14,16} [^"\t]{1,400}/.exec(line)?.[0];
  if (text === undefined) return null;
  const { time, offset, source } = parseOwnLine(line);
  return { time, offset, source, group: "", node: null, text: text.trimEnd() };
}

/** The frame of a line without a group, if the line says that the process starts or stops. */
function processFrame(origin: ReturnType<typeof around>, text: string): Frame | null {
  const isOfProcess = processStarts.test(text) || processStops.test(text);
  return isOfProcess ? { ...origin, group: everyGroup, node: null, text } : null;
}

/** The time and the sentence of TiKV: since its version 3, before it, and in JSON. */
const tikvLines = [
  /\[(?<date>\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d[^\][]{0,20})\] \[\w{1,8}\] \[[^\][]{1,80}\] \[(?:"(?<quoted>[^"]{1,400})"|(?<bare>newRaft))\]/,
  /(?<date>\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d\.\d{3}) (?:[A-Z]{4,5} )?\w{1,40}\.rs:\d{1,6}: (?:\[[A-Z]{4,5}\] )?(?<bare>.{1,400})/,
  /\{"level":"[A-Z]{4,5}","caller":"\w{1,40}\.rs:\d{1,6}","message":"(?<quoted>[^"]{1,400})","time":"(?<date>[^"]{1,40})"/,
];

function tikvFrame(line: string): Frame | null {
  if (!line.includes(".rs:") && !line.includes("region_id")) return null;
  for (const pattern of tikvLines) {
    const found = pattern.exec(line);
    if (found === null) continue;
    const { date = "", quoted, bare = "" } = found.groups ?? {};
    const message = (quoted ?? bare).replaceAll("MsgRequest", "Msg");
    const origin = around(line, found.index, timeAtStart(date));
    // Until version 3.0, the sentence begins with the region and the node.
    const [, tagged, text = ""] = /^\[region (\d{1,20})\] (.{1,400})/.exec(message) ?? [];
    if (tagged !== undefined) {
      const ofStart = text.replace(/^(\d{1,20}) newRaft /, "newRaft $1 ");
      return { ...origin, group: `region ${tagged}`, node: null, text: ofStart };
    }
    const fields = line.slice(found.index + found[0].length);
    const [region, node = null] = [fieldIn(fields, "region_id"), fieldIn(fields, "raft_id")];
    if (region === undefined) return processFrame(origin, message);
    return { ...origin, group: `region ${region}`, node, text: tikvSentence(message, fields) };
  }
  return null;
}

/** Finds `[term=6]` or `["msg type"=MsgRequestVote]`, or the same in JSON. */
function fieldIn(fields: string, name: string): string | undefined {
  for (let at = fields.indexOf(name); at !== -1; at = fields.indexOf(name, at + 1)) {
    if (!'["'.includes(fields[at - 1] ?? " ")) continue;
    const value = /^"?[=:]"?(\w{1,40})/.exec(fields.slice(at + name.length))?.[1];
    if (value !== undefined) return value;
  }
  return undefined;
}

/** TiKV prints some parts of a sentence as fields after it. Returns the sentence as etcd would print it. */
function tikvSentence(message: string, fields: string): string {
  if (!/^(?:received|newRaft|\[log)/.test(message)) return message;
  const [from, term] = [fieldIn(fields, "from"), fieldIn(fields, "term")];
  const type = fieldIn(fields, "msg type") ?? fieldIn(fields, "type") ?? "";
  if (message === "newRaft") return `newRaft ${fieldIn(fields, "raft_id")} [term: ${term}]`;
  // Only the type tells a pre-vote from a vote. A granted pre-vote has the voter's old term.
  if (type.includes("PreVote")) return message.replace(/ vote (?=f)/, " MsgPreVote ");
  if (message.startsWith("received a message with higher term")) {
    return `[term: ${term}] ${message.replace(" a ", ` a ${type} `)} [term: ${fieldIn(fields, "message_term")}]`;
  }
  const isVote = message === "received votes response" && fieldIn(fields, "vote") === "true";
  if (!isVote || from === undefined) return message;
  return `received MsgVoteResp from ${from}${term === undefined ? "" : ` at term ${term}`}`;
}

/** Since its version 21, CockroachDB counts its lines: `[n1,s1,r7/1:‹/Table/52›] 45  1 became leader`. */
function cockroachFrame(line: string): Frame | null {
  if (!line.includes(".go:")) return null;
  const start = /[IWEF](\d{6} \d\d:\d\d:\d\d\.\d{1,9}) /.exec(line);
  if (start === null) return null;
  const [, tags = "", text = ""] =
    /\.go:\d{1,6} {1,2}(?:⋮ )?(?:\[([^\]]{0,300})\] {1,3})?(?:\d{1,12} {2})?(.{1,400})/.exec(
      line,
    ) ?? [];
  const range = /\bs\d{1,6},r‹?(\d{1,12})›?\//.exec(tags)?.[1];
  const origin = around(line, start.index, timeAtStart(start[1] ?? ""));
  if (range === undefined) return processFrame(origin, text);
  return { ...origin, group: `range ${range}`, node: null, text };
}

/** Before its version 3.1, etcd wrote "vote" and "voted" instead of the names of messages. */
function saidIn(text: string, node: string): StatementContent | null {
  const printed = /\bat term (\d{1,15})/.exec(text)?.[1];
  const term = printed === undefined ? null : Number(printed);
  const became = /^became (pre-candidate|candidate|leader|follower) at term /.exec(text)?.[1];
  switch (became) {
    case "candidate":
      return { kind: "stands", term };
    case "leader":
      return { kind: "leads", term };
    case "follower":
      return { kind: "follows", term };
    case "pre-candidate":
      return { kind: "asks", term };
    default:
  }
  const voters = /^switched to configuration voters=\(([\d ]{1,400})\)/.exec(text)?.[1];
  if (voters !== undefined) {
    // The line names its own node in hexadecimal digits, and the voters in decimal ones.
    const ids = voters.split(" ").filter((id) => id !== "");
    return { kind: "names", nodes: ids.map((id) => BigInt(id).toString(16)) };
  }
  if (text.startsWith("stepped down to follower since quorum is not active")) {
    return { kind: "losesQuorum" };
  }
  return voteIn(text, term) ?? leaderNamedIn(text, node, term);
}

function voteIn(text: string, term: Term | null): StatementContent | null {
  const voter = /^received (?:MsgVoteResp(?:onse)?|vote) from ([\da-f]{1,16})/.exec(text)?.[1];
  if (voter !== undefined) return { kind: "counts", voter, term };
  const [, pre, refuser] =
    /^received (?:Msg(Pre)?VoteResp(?:onse)?|vote) rejection from ([\da-f]{1,16})/.exec(text) ?? [];
  if (refuser !== undefined) {
    const refusal = { kind: "isRefused", voter: refuser, why: "" } as const;
    return pre === undefined ? { ...refusal, term } : { ...refusal, term: null, isPreVote: true };
  }
  const chosen = /\] (?:cast (?:MsgVote|vote)|voted) for ([\da-f]{1,16})\b/.exec(text)?.[1];
  if (chosen !== undefined) return { kind: "votes", candidate: chosen, term };
  const [, response, request, candidate] =
    /\b(rejected|ignored) (MsgPreVote|MsgVote|vote) from ([\da-f]{1,16})\b/.exec(text) ?? [];
  if (candidate === undefined) return null;
  const isPreVote = request === "MsgPreVote";
  const ignoredFor = text.includes("learner")
    ? "since it is a learner"
    : voteRefusalReasons.hasLeader;
  const why = response === "ignored" ? ignoredFor : reasonIn(text, isPreVote);
  return { kind: "refuses", candidate, why, ...(isPreVote && { isPreVote }) };
}

/** The line gives no reason, but shows the node's vote and the ends of both logs: first its own. */
function reasonIn(text: string, isPreVote: boolean): string {
  const [own, other] = [...text.matchAll(/\blog_?term: (\d{1,15}), (?:log_)?index: (\d{1,15})/g)];
  if (own === undefined || other === undefined) return "";
  const lead = Number(own[1]) - Number(other[1]) || Number(own[2]) - Number(other[2]);
  if (lead > 0) return voteRefusalReasons.logIsBehind;
  // A pre-vote is also refused if its term is too old, and the line does not show that term.
  return !isPreVote && /\bvote: [1-9a-f]/.test(text) ? voteRefusalReasons.hasVoted : "";
}

function leaderNamedIn(
  text: string,
  node: string | null,
  term: Term | null,
): StatementContent | null {
  const [, before, leader] =
    /^(?:elected leader|changed leader from ([\da-f]{1,16}) to) ([\da-f]{1,16}) at term /.exec(
      text,
    ) ?? [];
  const lost = before ?? /^lost leader ([\da-f]{1,16}) at term /.exec(text)?.[1];
  if (lost !== undefined) {
    // The line's term may be that of the next election.
    const former = { leader: lost === node ? null : lost, term: null };
    return { kind: "knowsLeader", leader: leader ?? null, term, former };
  }
  if (leader !== undefined) return { kind: "knowsLeader", leader, term };
  if (text.startsWith("no leader at term ")) return { kind: "knowsLeader", leader: null, term };
  // Only a leader sends these messages. The followers of TiKV and CockroachDB name their leader nowhere else.
  const [, sender, newer] =
    /^\[term: \d{1,15}\] received a Msg(?:App|Append|Heartbeat|Snap|Snapshot) message with higher term from ([\da-f]{1,16}) \[term: (\d{1,15})/.exec(
      text,
    ) ?? [];
  if (sender !== undefined) return { kind: "knowsLeader", leader: sender, term: Number(newer) };
  const [, led, from] =
    /^\[term:? (\d{1,15})\] (?:starts to transfer leadership to|received MsgTimeoutNow from ([\da-f]{1,16})) /.exec(
      text,
    ) ?? [];
  if (led === undefined) return null;
  if (from !== undefined) return { kind: "knowsLeader", leader: from, term: Number(led) };
  const handsOverTo = /\bleadership to ([\da-f]{1,16})\b/.exec(text)?.[1];
  return {
    kind: "actsAsLeader",
    term: Number(led),
    ...(handsOverTo !== undefined && { handsOverTo }),
  };
}
