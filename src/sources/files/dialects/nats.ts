import { prefixOf, sourceIn } from "./prefix.ts";
import { unframed, type Statement } from "./statement.ts";
import { timeAtStart } from "./times.ts";

/** What every line of NATS begins with: `[70] 2025/03/02 10:15:04.101000 [DBG] `. */
const begins = /\[\d{1,10}\] (\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d\.\d{6}) \[[A-Z]{3}\] /;
/**
 * A server that starts without data prints this line. It is about the group `_meta_`, and names neither the group nor
 * the node.
 */
const startsEmpty = /\[INF\] JetStream cluster bootstrapping\b/;
const lines = /\bRAFT \[(\w{1,40}) - ([^\]]{1,80})\] (.{1,400})/;

/**
 * Each cluster of NATS has a group of this name. So logs of two clusters both have it. The names of other groups
 * are drawn by chance.
 */
export const metaGroup = "group _meta_";

/**
 * Reads a line that the server of NATS wrote about one of its Raft groups: `_meta_`, or that of a stream or a
 * consumer. It writes them only at the level "debug".
 */
export function readNatsLine(line: string): Statement | null {
  const found = lines.exec(line);
  if (found === null) {
    if (!startsEmpty.test(line)) return null;
    return { ...unframed, ...frameOf(line), group: metaGroup, said: { kind: "follows", term: 0 } };
  }
  const [, node = "", group = "", text = ""] = found;
  const said = saidIn(text);
  return said && { ...unframed, ...frameOf(line), group: `group ${group}`, node, said };
}

function frameOf(line: string): Pick<Statement, "time" | "offset" | "source"> {
  const begin = begins.exec(line);
  const { source, time } =
    begin === null
      ? prefixOf(line)
      : {
          // The number of the process belongs to its name: several servers can write into one log.
          source: sourceIn(line.slice(0, begin.index + begin[0].indexOf(" "))),
          time: timeAtStart(begin[1] ?? ""),
        };
  return { time: time?.time ?? null, offset: time?.offset ?? 0, source };
}

/** True for any line of NATS. Its first number is that of a process, but looks like a student's node. */
export function isOfNats(line: string): boolean {
  return begins.test(line);
}

function saidIn(text: string): Statement["said"] | null {
  // A candidate whose time runs out sends new requests, but does not switch again.
  const stands = /^Sending out voteRequest &?\{term:(\d{1,15}) /.exec(text)?.[1];
  if (stands !== undefined) return { kind: "stands", term: Number(stands) };
  if (text.startsWith("Switching to leader")) return { kind: "wins" };
  if (text.startsWith("Switching to follower")) return { kind: "follows", term: null };
  const newer = /^Stepping down from \w{1,20}, detected higher term: (\d{1,15})/.exec(text)?.[1];
  if (newer !== undefined) return { kind: "follows", term: Number(newer) };
  const [, term, candidate] =
    /^Received a voteRequest &?\{term:(\d{1,15}) .{0,100}\bcandidate:(\w{1,40})/.exec(text) ?? [];
  if (candidate !== undefined) return { kind: "isAsked", candidate, term: Number(term) };
  const answer = /^Sending a voteResponse .{0,100}\bgranted:(true|false)/.exec(text)?.[1];
  if (answer !== undefined) return { kind: "answers", isGranted: answer === "true" };
  // Older versions answer with the term that the voter had before the election, so it is not read.
  const voter = /^Received a voteResponse .{0,40}\bpeer:(\w{1,40}) granted:true/.exec(text)?.[1];
  if (voter !== undefined) return { kind: "counts", voter, term: null };
  const leader =
    /^(?:AppendEntry updating leader to|Received append entry .{1,60} (?:from|to)) "(\w{1,40})"/.exec(
      text,
    )?.[1];
  return leader === undefined ? null : { kind: "knowsLeader", leader, term: null };
}
