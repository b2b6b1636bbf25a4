import { sourceNameInPrefix, type LinePrefix } from "../lines/prefix.ts";
import { voteRefusalReasons } from "./vote-refusals.ts";
import {
  newerTermReason,
  statementDefaults,
  type KnownProgram,
  type Statement,
  type StatementContent,
} from "../lines/statement.ts";
import { parseTimestampAt, timeAtStart } from "../lines/timestamps.ts";

export const hashicorpKeywords =
  /eader|ote|andid|ollow|lect|quorum|newer term|removed|nitial conf|stable conf|added peer|Adding LAN|ipelining|eartbeat|s sealed|seal teardown c|signal|hutting| stopped/;

/** A line of a program that uses the library. */
interface Frame {
  /** The text in front of the program's own line. */
  readonly front: string;
  /** Empty if the program has left the time to syslog. */
  readonly date: string;
  /** The part of the program that prints the line, such as `agent.server.raft`; empty if there is none. */
  readonly module: string;
  readonly text: string;
}

/**
 * Reads a line that hashicorp/raft wrote, in a log of Consul, Nomad, Vault, OpenBao or rqlite, or a line in
 * which these programs say who leads. The format changed in 2019; both formats are read, and the same lines
 * as JSON. Each node writes its own file, and names itself only when its role changes.
 */
export function readHashicorpLine(line: string, prefix: LinePrefix): Statement | null {
  const frame = frameOf(line, prefix);
  if (frame === null) return null;
  const { front, date, module, text } = frame;
  const node = /\bNode at ([\w.:[\]-]{1,100}) \[[A-Z]/.exec(text)?.[1] ?? null;
  const isOfLibrary = node !== null || /(?:^|[.-])raft$/i.test(module);
  const said = isOfLibrary ? saidByLibrary(text) : saidByProgram(module, text);
  if (said === null) return null;
  const time = timeAtStart(date) ?? parseTimestampAt(date, 0);
  const source = sourceNameInPrefix(front);
  const program = programOf(module, `${prefix.source} ${source}`);
  const origin = { time: time?.time ?? null, offset: time?.offset ?? 0, source };
  const aliases = addressesIn(text);
  const named = aliases.length === 0 ? said : { ...said, aliases };
  return { ...statementDefaults, ...origin, program, node, said: named };
}

/** `{Voter n1 10.0.0.1:8201}` or `ID:n1 Address:10.0.0.1:8201}`, and `leader=10.0.0.1:8201 leader-id=n1`. */
const members = /(?:\bID[:=]|oter )([\w.-]{1,80}) (?:Address[:=])?([\w.:[\]-]{1,100})[} ]/g;
const leaders = /="?([\w.:[\]-]{1,100})"? (?:last-)?leader-id="?([\w.-]{1,80})(?![\w.:-])/g;

function addressesIn(text: string): readonly (readonly [string, string])[] {
  if (!/oter |ID[:=]|leader-id/.test(text)) return [];
  return [
    ...[...text.matchAll(members)].map(([, id = "", address = ""]) => [id, address] as const),
    ...[...text.matchAll(leaders)].map(([, address = "", id = ""]) => [id, address] as const),
  ].filter(([, address]) => address.includes(":"));
}

/** Before 2019, the library's module is `raft` in every program. Then only the journal names the program. */
function programOf(module: string, source: string): KnownProgram | null {
  if (module === "rqlited" || module === "store") return "rqlite";
  const name = /^(agent\.server|consul|nomad|storage|ha|core)(?:\.raft)?$/.exec(module)?.[1];
  switch (name ?? / (consul|nomad|vault)\[/.exec(source)?.[1]) {
    case undefined:
      return null;
    case "agent.server":
    case "consul":
      return "Consul";
    case "nomad":
      return "Nomad";
    default:
      return "Vault";
  }
}

/** True for the other lines of these programs. What they say of leaders may look like a student's line. */
export function isHashicorpLine(line: string, prefix: LinePrefix): boolean {
  const frame = frameOf(line, prefix);
  return frame !== null && (ownModules.test(frame.module) || ownSentences.test(frame.text));
}

const ownModules =
  /^(?:agent|consul|nomad|storage\.raft|ha\.raft|serf|memberlist|raft-net|rqlited|cluster-(?:join|bootstrap))\b/;
const ownSentences =
  /^(?:duplicate requestVote for|failed to (?:make requestVote RPC|dequeue evaluation|heartbeat to|appendEntries to|contact[: ])|(?:aborting )?pipelin\w{1,3} replication|appendEntries (?:to (?:\S+ ){1,3})?rejected, sending older|lost leadership (?:because received a requestVote|during transfer)|election timeout reached, restarting election|(?:asking for (?:pre-)?vote|voting for self|calculated votes needed): )/i;

function frameOf(line: string, prefix: LinePrefix): Frame | null {
  return quotedFrame(line) ?? textFrame(line) ?? jsonFrame(line) ?? syslogFrame(line, prefix);
}

/**
 * The time and the level. After them come the location in the source, the module, or both. People who quote a log
 * often shorten its times.
 */
const texts =
  /(\d{4}[-/]\d\d[-/]\d\d[T ][\d:.]{8,18}(?:Z|[+-]\d\d:?\d\d)?|^\d\d:[\d:.]{2,15}) {1,4}\[[A-Z]{3,6} {0,2}\] {1,4}(?:[\w./@-]{1,120}\.go:\d{1,6}: )?(?:([\w.-]{1,80}): )?(raft: )?(.{1,600})/;

/** rqlite puts the module before the time. Its own lines have no level. */
const ofRqlite =
  /\[(raft|rqlited|store|cluster-join|cluster-bootstrap)\] (\d{4}\/\d\d\/\d\d [\d:.]{8,18}) (?:\[[A-Z]{3,6}\] {1,4})?(?:raft: )?(.{1,600})/;

function textFrame(line: string): Frame | null {
  if (!line.includes("] ")) return null;
  const tagged = ofRqlite.exec(line);
  if (tagged !== null) {
    const [, module = "", date = "", text = ""] = tagged;
    return { front: line.slice(0, tagged.index), date, module, text };
  }
  const found = texts.exec(line);
  if (found === null) return null;
  const [, date = "", outer = "", inner, text = ""] = found;
  // For some time, Nomad put its own module before the line of the library: `nomad: raft: `.
  const module = inner === undefined ? outer : `${outer}.raft`;
  return { front: line.slice(0, found.index), date, module, text };
}

/** Turns `{"@message":"entering candidate state","@module":"storage.raft","term":5,…}` into a line of text. */
function jsonFrame(line: string): Frame | null {
  const message = /"@message":"([^"\\]{1,300})"/.exec(line)?.[1];
  if (message === undefined) return null;
  const fields = [...line.matchAll(/"([\w-]{1,40})":(?:"([^"\\]{1,200})"|(\d{1,15}))/g)].map(
    ([, name = "", text, number = ""]) => ` ${name}=${text ?? number}`,
  );
  return {
    front: line.slice(0, line.indexOf("{")),
    date: /"@timestamp":"([^"]{1,40})"/.exec(line)?.[1] ?? "",
    module: /"@module":"([\w.-]{1,80})"/.exec(line)?.[1] ?? "",
    text: `${message}:${fields.join("")}`,
  };
}

/** A program may pass the library's line to its own logger: `{"time":"…","msg":"[INFO]  entering leader state: …"}`. */
function quotedFrame(line: string): Frame | null {
  const [, name, quoted] =
    /"(?:msg|message)":"\[(?:INFO\] |WARN\] |ERROR\]|DEBUG\]) (?:([\w.-]{1,80}): )?(.{1,600})/.exec(
      line,
    ) ?? [];
  if (quoted === undefined) return null;
  const [escaped = ""] = quoted.split(/(?<!\\)"/, 1);
  const text = escaped.replaceAll('\\"', '"');
  // A logger without a name leaves only the form of the sentence to show the library.
  const isOfLibrary = /: [\w-]{1,40}=/.test(text) || ownSentences.test(text);
  return {
    front: line.slice(0, Math.max(0, line.indexOf("{"))),
    date: /"@?(?:ts|time|timestamp)":"?([^",}]{1,40})/.exec(line)?.[1] ?? "",
    module: name ?? (isOfLibrary ? "raft" : ""),
    text,
  };
}

/** In syslog, these programs leave out their own time, and often the level. */
function syslogFrame(line: string, { time, source }: LinePrefix): Frame | null {
  if (time === null || (source === "" && !line.startsWith("["))) return null;
  const [, module, text = ""] =
    /^(?:\[[A-Z]{3,6}\] {1,4})?([\w.-]{1,80}): (.{1,600})/.exec(line) ?? [];
  return module === undefined ? null : { front: "", date: "", module, text };
}

function saidByProgram(module: string, text: string): StatementContent | null {
  // A client repeats what some server has answered. That server may be of another program.
  if (/\bNo cluster leader\b/.test(text) && !/\brpc error\b|\bresponse code\b/i.test(text)) {
    return { kind: "knowsLeader", leader: null, term: null };
  }
  // Vault is active no more. After its initialization, no other line shows that it ends its first Raft.
  if (text.startsWith("pre-seal teardown complete")) return { kind: "follows", term: null };
  if (module === "core")
    return /^(?:vault is|marked as) sealed:?$/.test(text) ? { kind: "stops" } : null;
  if (module === "rqlited" || module === "store") return saidByRqlite(text);
  if (module === "agent") {
    return /^Caught:? signal[:=] {0,2}(?:terminated|interrupt)/.test(text)
      ? { kind: "stops" }
      : null;
  }
  if (!/^(?:consul|nomad|agent\.server|agent\.client)$/.test(module)) return null;
  const [, host, address] =
    /^Adding LAN server\W{1,3}(?:server=")?([\w.-]{1,80}) \(Addr: tcp\/([\w.:[\]-]{1,100})\)/.exec(
      text,
    ) ?? [];
  if (host !== undefined && address !== undefined)
    return { kind: "namesPeer", aliases: [[host, address]] };
  // The program learns of both a moment after the library, and the line names neither node nor term.
  if (text.startsWith("cluster leadership acquired")) return announcesWin;
  if (text.startsWith("cluster leadership lost")) return announcesEnd;
  if (text.startsWith("shutting down server")) return { kind: "stops" };
  const leader = /^New leader elected: (?:payload=)?"?([\w.-]{1,100})/.exec(text)?.[1];
  // Consul names the leader by its host, and the library by its address.
  return leader === undefined
    ? null
    : { kind: "knowsLeader", leader, term: null, isNickname: true };
}

const announcesWin = { kind: "actsAsLeader", term: null, context: "announcesWin" } as const;

const announcesEnd: StatementContent = { ...stepsDown(), context: "announcesEnd" };

/** rqlite names a leader by its id, and the library by its address. */
function saidByRqlite(text: string): StatementContent | null {
  if (
    /^(?:rqlite server stopped|received signal "(?:interrupt"|terminated"|\w{1,20}", shutting down))/.test(
      text,
    )
  ) {
    return { kind: "stops" };
  }
  if (/^this node \(ID=\S{1,100} is now Leader/.test(text)) return announcesWin;
  if (text.startsWith("stepping down as Leader")) return announcesEnd;
  const changed = { kind: "knowsLeader", term: null, context: "endsLeader" } as const;
  if (text.startsWith("Leader is now unknown")) return { ...changed, leader: null };
  const leader = /^node (\S{1,100}) is now Leader/.exec(text)?.[1];
  return leader === undefined ? null : { ...changed, leader, isNickname: true };
}

function stepsDown(why?: string): StatementContent {
  const former = { leader: null, term: null, ...(why !== undefined && { why }) };
  return { kind: "follows", term: null, former };
}

function saidByLibrary(text: string): StatementContent | null {
  const printed = /\bterm[= ](\d{1,15})/.exec(text)?.[1];
  const term = printed === undefined ? null : Number(printed);
  // Since version 1.7, a candidate asks first. Its lines have the term that it would have.
  if (/\bentering candidate state\b/i.test(text)) {
    return { kind: "stands", term, ...(term !== null && { context: "mayOnlyAsk" }) };
  }
  if (text.startsWith("pre-vote successful")) return { kind: "stands", term };
  if (text.startsWith("pre-vote campaign failed")) return { kind: "asks", term: null };
  if (/\bentering leader state\b/i.test(text)) return { kind: "leads", term };
  if (/\bentering follower state\b/i.test(text)) {
    const leader = /(?: leader(?:-address)?="?|\(Leader: ")([\w.:[\]-]{1,100})/.exec(text)?.[1];
    return leader === undefined ? { kind: "follows", term } : { kind: "follows", term, leader };
  }
  if (/^vote granted\b/i.test(text)) {
    return { kind: "counts", voter: /\bfrom[= ]([\w.:[\]-]{1,100})/.exec(text)?.[1] ?? null, term };
  }
  // The next line says that the node leads, but not in which term.
  if (/^election won\b/i.test(text))
    return { kind: "counts", voter: null, term, context: "precedesWin" };
  if (/^failed to contact quorum/i.test(text)) return { kind: "losesQuorum" };
  if (/\bnot part of (?:a )?stable configuration/.test(text)) return { kind: "isNonVoter" };
  if (/^rejecting (?:pre-)?vote\b/i.test(text)) return refusalIn(text);
  return endIn(text) ?? membersNamedIn(text) ?? peerIn(text);
}

/** Reads a request for a vote that has failed. Any other line about a peer may still link its id and its address. */
function peerIn(text: string): StatementContent | null {
  const [[, address] = []] = addressesIn(text);
  if (!/^failed to make requestVote RPC/i.test(text))
    return address === undefined || /^failed to heartbeat/i.test(text)
      ? null
      : { kind: "namesPeer" };
  const peer = address ?? /RPC to ([\w.-]{1,100}:\d{1,5})/.exec(text)?.[1] ?? null;
  return { kind: "hasTrouble", symptom: "unreachable", peer, seconds: null };
}

function refusalIn(text: string): StatementContent {
  const candidate = /\b(?:candidate=|from[= ])"?([\w.:[\]-]{1,100})/.exec(text)?.[1] ?? null;
  const why = /\b(since [^:(]{1,100})/.exec(text)?.[1]?.trimEnd() ?? "";
  const leader =
    why === voteRefusalReasons.hasLeader
      ? /(?: leader="?|a leader: (?![\w-]{1,20}=))([\w.:[\]-]{1,100})/.exec(text)?.[1]
      : undefined;
  const isPreVote = text.includes("pre-vote");
  return {
    kind: "refuses",
    candidate,
    why,
    ...(leader !== undefined && { leader }),
    ...(isPreVote && { isPreVote }),
  };
}

/** Reads why a leader gives up. */
function endIn(text: string): StatementContent | null {
  if (/^peer .{0,200}has newer term, stopping replication/i.test(text)) {
    const peer = /(?:\{\w{1,20} \S{1,100} |\bAddress=|^peer (?!has |\{))([\w.:[\]-]{1,100})/i.exec(
      text,
    )?.[1];
    const former = { leader: null, term: null, ...newerTermReason(peer ?? "another node") };
    // Each follower has a thread of its own, which may print this after the leader has stepped down.
    return { kind: "follows", term: null, former, context: "announcesEnd" };
  }
  if (/^new leader elected, stepping down/i.test(text)) return stepsDown();
  if (/^removed ourself, /i.test(text)) return stepsDown("it was removed from the cluster");
  return null;
}

/**
 * The nodes that a line names when the node starts, when it has lost its leader, or when it begins to lead.
 * Consul prints the ids, the addresses, or both.
 */
function membersNamedIn(text: string): StatementContent | null {
  const about =
    /^(?:initial configuration|added peer|pipelining replication|heartbeat timeout (?:from \S{1,100} )?reached)\b/i;
  if (!about.test(text)) return null;
  // A node whose log is empty starts without data.
  if (/^initial configuration(?:: | \()index=0\b/i.test(text)) return { kind: "follows", term: 0 };
  const names =
    /\b(?:ID:|Address:|peer=|last-leader(?:-addr|-id)?=|added peer |timeout from |\{\w{0,3}[Vv]oter )"?([\w.:-]{1,100})/gi;
  const nodes = [...text.matchAll(names)].flatMap(([, name]) => name ?? []);
  if (/^initial/i.test(text)) return { kind: "starts", term: null, members: nodes };
  if (nodes.length === 0) return null;
  const leader = /\b(?:last-leader(?:-addr)?=|timeout from )"?([\w.:[\]-]{1,100})/.exec(text)?.[1];
  return { kind: "names", nodes, ...(leader !== undefined && { former: { leader, term: null } }) };
}
