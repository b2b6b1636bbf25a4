import { sourceNameInPrefix } from "../lines/prefix.ts";
import { statementDefaults, type Statement, type StatementContent } from "../lines/statement.ts";
import { timeInLine } from "../lines/timestamps.ts";

/** Why a node refuses all messages of another one, not only its requests for votes. */
export const removedMemberReason = "since it was removed";

export const etcdServerKeywords =
  /tocommit\(|heartbeat on time|fdatasync|sync duration|clock d|removed|rejected the stream|starting local member|starting member|hutting down|closing etcd|published /;

/**
 * Reads a line of etcd's server, outside of its raft library. The server starts, stops, or names itself. Or it
 * complains of lost entries, a slow disk, a wrong clock, or a member that was removed. Such a line rarely
 * names its node.
 */
export function readEtcdServerLine(line: string): Statement | null {
  const said = lifeIn(line) ?? saidIn(line);
  if (said === null) return null;
  const time = timeInLine(line);
  const node = /(?:"local-member-id":"|starting member )([\da-f]{1,16})\b/.exec(line)?.[1] ?? null;
  const own = Math.max(0, line.search(/\{"|\d{4}[-/]\d\d[-/]\d\d[T ]/));
  return {
    ...statementDefaults,
    time: time?.time ?? null,
    offset: time?.offset ?? 0,
    source: sourceNameInPrefix(line.slice(0, own)),
    node,
    said,
  };
}

/** A program that embeds etcd, such as PD, takes the signal itself. Then only etcd's closing shows. */
const stopLines =
  /"received signal; shutting down"|received \w{1,20} signal, shutting down\.\.\.|\["closing etcd server"\]/;

function lifeIn(line: string): StatementContent | null {
  if (/"(?:re)?starting local member"|starting member [\da-f]{12,16} in cluster /.test(line)) {
    return { kind: "starts", term: null };
  }
  if (stopLines.test(line)) return { kind: "stops" };
  const name = /(?:published |"local-member-attributes":")\{Name:(\S{1,100}) ClientURLs/.exec(
    line,
  )?.[1];
  // Each member that was given no name is called "default".
  return name === undefined || name === "default" ? null : { kind: "isCalled", name };
}

function saidIn(line: string): StatementContent | null {
  const [, committed, last] =
    /tocommit\((\d{1,15})\) is out of range \[lastIndex\((\d{1,15})\)\]/.exec(line) ?? [];
  if (committed !== undefined) {
    return { kind: "lacks", committed: Number(committed), last: Number(last) };
  }
  const isLate = line.includes("failed to send out heartbeat on time");
  if (isLate || /"slow fdatasync"|wal: sync duration of /.test(line)) {
    const took =
      /(?:timeout for |"(?:exceeded-duration|took)":"|duration of )([\d.hmsµn]{2,30})/.exec(
        line,
      )?.[1];
    const seconds = took === undefined ? null : parseGoDurationSeconds(took);
    return { kind: "isSlow", symptom: isLate ? "lateHeartbeat" : "slowDisk", peer: null, seconds };
  }
  const clock = clockIn(line);
  if (clock !== null) return { kind: "differsInTime", ...clock };
  const removed = /"rejected [^"]{1,60}\bremoved/.test(line)
    ? peerIn(line)
    : /reject(?:ed the stream from peer| message from removed member) ([\da-f]{1,16})\b/.exec(
        line,
      )?.[1];
  return removed === undefined
    ? null
    : { kind: "refuses", candidate: removed, why: removedMemberReason };
}

/** Reads how much the clock of another node differs. Older versions of etcd write it as a sentence. */
function clockIn(line: string): { readonly other: string; readonly seconds: number } | null {
  const sentence =
    /the clock difference against peer ([\da-f]{1,16}) is too high \[-?([\d.hmsµn]{2,30})/.exec(
      line,
    );
  const other = sentence?.[1] ?? peerIn(line);
  const apart = sentence?.[2] ?? /"clock-drift":"-?([\d.hmsµn]{2,30})"/.exec(line)?.[1];
  return other === undefined || apart === undefined
    ? null
    : { other, seconds: parseGoDurationSeconds(apart) };
}

/** The other node that a line names, if etcd wrote it as JSON. */
function peerIn(line: string): string | undefined {
  return /"(?:removed-member-id|remote-peer-id)":"([\da-f]{1,16})"/.exec(line)?.[1];
}

/** Reads a length of time as Go writes it: `1h0m0.2s`. */
export function parseGoDurationSeconds(text: string): number {
  const units: Readonly<Record<string, number>> = { h: 3600, m: 60, s: 1, ms: 1e-3 };
  let seconds = 0;
  for (const [, count, unit = ""] of text.matchAll(/(\d{1,12}(?:\.\d{1,12})?)(h|ms|m|s)/g)) {
    seconds += Number(count) * (units[unit] ?? 0);
  }
  return seconds;
}
