import { sourceNameInPrefix } from "../lines/prefix.ts";
import { voteRefusalReasons } from "./vote-refusals.ts";
import {
  everyGroup,
  newerTermReason,
  statementDefaults,
  type Statement,
  type StatementContent,
} from "../lines/statement.ts";
import { timeAtStart } from "../lines/timestamps.ts";

export const rabbitKeywords =
  /eader|ote|ollow|lect|starting system|sked to stop|hutting|terminating with|-> terminating_|recovered -> |Deleting server|> node |>  node |"node |rabbit on node/;

export const metadataStore = "RabbitMQ metadata store";

/** What a line of RabbitMQ begins with: `2025-03-02 10:15:04.110427+00:00 [info] <0.189.0> `. */
const begins =
  /(\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\.\d{3,6}(?:Z|[+-]\d\d:\d\d)?) \[[A-Za-z]{3,9}\] <\d{1,9}\.\d{1,9}\.\d{1,9}> /;
/** The part of a line from the name of the Raft group on. */
const lines =
  /\b(queue '[^']{1,255}' in vhost '[^']{1,255}'|RabbitMQ metadata store|rabbit_stream_coordinator): (.{1,600})/;

/** The first versions of quorum queues print the id of the member instead: `{'%2F_mail',rabbit@a}`. */
const linesWithId = /> \{('[^']{1,255}'|\w{1,255}),'?([^'{},]{1,255})'?\}:? (.{1,600})/;

/**
 * Reads a line that RabbitMQ wrote about one of its Raft groups: a quorum queue, or what the nodes keep about
 * queues and streams. The line names other nodes, but not its own.
 */
export function readRabbitLine(line: string): Statement | null {
  const named = groupIn(line);
  if (named === null) return readProcessLine(line);
  const { group, node, text } = named;
  const said = saidIn(text);
  if (said === null) return null;
  // A vote also tells in which term the node was before.
  const before = /\bprevious term was (\d{1,15})/.exec(text)?.[1];
  const ownTerm = before === undefined ? null : Number(before);
  return { ...statementDefaults, ...frameOf(line), group, node, ownTerm, said };
}

function groupIn(line: string): { group: string; node: string | null; text: string } | null {
  const [, group, text = ""] = lines.exec(line) ?? [];
  if (group !== undefined) return { group, node: null, text };
  const [, queue, node = null, rest = ""] = linesWithId.exec(line) ?? [];
  return queue === undefined ? null : { group: `queue ${queue}`, node, text: rest };
}

/** Reads a line that does not begin with the name of a group. */
function readProcessLine(line: string): Statement | null {
  const isDeleted = line.includes("Deleting server rabbitmq_metadata and its data");
  const said = isDeleted ? ({ kind: "stops", deletesData: true } as const) : saidByProcess(line);
  const group = isDeleted ? metadataStore : everyGroup;
  return said && { ...statementDefaults, ...frameOf(line), group, said };
}

/** The system "coordination" starts before every group. The banner with the name may come after the first election. */
function saidByProcess(line: string): StatementContent | null {
  const [whole, starts] =
    /(?:> |"msg":")(?:(ra: starting system coordination)|RabbitMQ is asked to stop|SIGTERM received - shutting down)/.exec(
      line,
    ) ?? [];
  if (whole !== undefined)
    return starts === undefined ? { kind: "stops" } : { kind: "starts", term: null };
  const name = /\d> {2}node {11}: ([\w.-]{1,100}@[\w.-]{1,255})/.exec(line)?.[1];
  if (name !== undefined) return { kind: "isCalled", name };
  // "rabbit on node … down" has no reason. It is also printed of a node that is starting, and whose groups work.
  const [, peer, reason] =
    /(?:\d> |"msg":")(?:rabbit on )?node '?([\w.-]{1,100}@[\w.-]{1,255})'? (?:up\b|down: (\w{1,40}))/.exec(
      line,
    ) ?? [];
  if (peer === undefined) return null;
  if (reason === undefined) return { kind: "reconnects", peer };
  const isClosed = reason === "connection_closed";
  return {
    kind: "hasTrouble",
    symptom: "lostConnection",
    peer,
    seconds: null,
    ...(isClosed && { isClosed }),
  };
}

/** True if this is the name of a Raft group of RabbitMQ. */
export function isRabbitGroup(group: string): boolean {
  return /^(?:queue |RabbitMQ |rabbit_)/.test(group);
}

/** True for any line of RabbitMQ. What it says of queues and connections may look like a student's line. */
export function isRabbitLine(line: string): boolean {
  return begins.test(line);
}

function frameOf(line: string): Pick<Statement, "time" | "offset" | "source"> {
  const begin = begins.exec(line);
  const date = begin?.[1] ?? /"time":"([^"]{1,40})"/.exec(line)?.[1];
  const start = begin?.index ?? line.indexOf('{"');
  const source = date === undefined ? "" : sourceNameInPrefix(line.slice(0, Math.max(0, start)));
  const time = timeAtStart(date ?? "");
  return { time: time?.time ?? null, offset: time?.offset ?? 0, source };
}

function saidIn(text: string): StatementContent | null {
  const [, left, state, entered] =
    /^([a-z_]{1,30}) -> ([a-z_]{1,30}) (?:in )?term: (\d{1,15})\b/.exec(text) ?? [];
  if (state !== undefined) return saidByState(left ?? "", state, Number(entered));
  if (/^terminating with .{1,200} in state /.test(text)) return { kind: "stops" };
  const [, other, newer, led] =
    /^leader saw \w{1,40} (?:from )?\{[^{}]{1,300},'?([^'{},]{1,255})'?\} for term (\d{1,15}) abdicates term: (\d{1,15})/.exec(
      text,
    ) ?? [];
  if (newer !== undefined) {
    const former = { leader: null, term: Number(led), ...newerTermReason(other ?? "another node") };
    return { kind: "follows", term: Number(newer), former };
  }
  if (text.includes("Leader monitor down")) {
    // Pre-votes are not logged, so a node without a majority prints nothing more.
    return {
      kind: "knowsLeader",
      leader: null,
      term: null,
      context: "endsLeader",
      lastsUntilLeader: true,
    };
  }
  const lost = /\bLeader node '?([^\s']{1,255})'? m(?:ay|ight) be down/.exec(text)?.[1];
  if (lost !== undefined) {
    return { kind: "knowsLeader", leader: null, term: null, former: { leader: lost, term: null } };
  }
  // A candidate whose time runs out calls a new election, but stays a candidate.
  const [, isFirst, called] =
    /^(pre_vote )?election called for in term (\d{1,15})/.exec(text) ?? [];
  if (called !== undefined) {
    return { kind: isFirst === undefined ? "stands" : "asks", term: Number(called) };
  }
  const [, what = "", node = "", rest = ""] =
    /^(detected a new leader|granting vote (?:for|to)|declining (?:pre-)?vote (?:for|to)) \{[^{}]{1,300},'?([^'{},]{1,255})'?\}(.{1,300})/.exec(
      text,
    ) ?? [];
  const term = Number(/\bterm (\d{1,15})/.exec(rest)?.[1]);
  if (Number.isNaN(term)) return null;
  if (what.startsWith("detected")) return { kind: "follows", term, leader: node };
  if (what.startsWith("granting")) return { kind: "votes", candidate: node, term };
  const why = what.endsWith("for") ? voteRefusalReasons.logIsBehind : voteRefusalReasons.termIsOld;
  const isPreVote = what.includes("pre-vote");
  return { kind: "refuses", candidate: node, why, ...(isPreVote && { isPreVote }) };
}

function saidByState(left: string, state: string, term: number): StatementContent | null {
  if (state === "leader") return { kind: "leads", term };
  // The queue is deleted.
  if (state.startsWith("terminating_")) return { kind: "stops" };
  // A node without data is a follower in term 0.
  if (left === "recovered" && term > 0) return { kind: "starts", term };
  if (state !== "follower") return null;
  // The term of the line may be that of the next leader.
  return {
    kind: "follows",
    term,
    ...(left === "leader" && { former: { leader: null, term: null } }),
  };
}
