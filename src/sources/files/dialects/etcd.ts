import { prefixOf, sourceIn } from "./prefix.ts";
import { unframed, type Said, type Statement } from "./statement.ts";
import { timeAtStart, type ShownTime } from "./times.ts";

/** A line from etcd's raft library. `text` is its sentence; the other fields come from the text around it. */
interface Frame extends Pick<Statement, "time" | "offset" | "source" | "group"> {
  /** The node, if the line names it outside of the sentence; else null. */
  readonly node: string | null;
  readonly text: string;
}

/**
 * Reads a line that etcd's raft library wrote. etcd writes JSON or text. TiKV and CockroachDB write the same
 * sentences, and have a cluster for each region or range. Other text may stand in front of the line.
 */
export function readEtcdLine(line: string): Statement | null {
  const frame = jsonFrame(line) ?? tikvFrame(line) ?? cockroachFrame(line) ?? textFrame(line);
  if (frame === null) return null;
  const { text, node: named, ...place } = frame;
  const sentence = /^(?:raft\.node: )?([\da-f]{1,16}) (.{1,400})/.exec(text);
  const node = named ?? sentence?.[1] ?? null;
  const said = saidIn(named === null ? (sentence?.[2] ?? "") : text);
  if (said === null || node === null) return null;
  return { ...unframed, ...place, node, said };
}

/** Where the frame of a line begins, and the time that it shows. */
function around(line: string, start: number, time: ShownTime | null) {
  const source = start === 0 ? "" : sourceIn(line.slice(0, start));
  return { time: time?.time ?? null, offset: time?.offset ?? 0, source, group: "" };
}

/**
 * Finds only the message and the time, without parsing the JSON, because a log may have a million such lines.
 * Docker Swarm writes the same as `time="…" msg="…"`.
 */
function jsonFrame(line: string): Frame | null {
  const text = /"?\bmsg"?[:=]"((?:raft\.node: )?[\da-f]{1,16} [^"\\]{1,400})"/.exec(line)?.[1];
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
  if (found !== null) {
    const [whole, date = ""] = found;
    const start = line.startsWith("raft") ? 0 : found.index;
    const text = line.slice(found.index + whole.length);
    return { ...around(line, start, timeAtStart(date)), node: null, text };
  }
  // In the journal, etcd leaves out its own time.
  const { source, time, end } = prefixOf(line);
  const text = line.slice(end);
  if (time === null || source === "") return null;
  const isEtcd = /\betcd/.test(source) || /^(?:raft\.node: )?[\da-f]{12,16} /.test(text);
  return isEtcd
    ? { time: time.time, offset: time.offset, source, group: "", node: null, text }
    : null;
}

function tikvFrame(line: string): Frame | null {
  const found =
    /\[(\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d[^\][]{0,20})\] \[\w{1,8}\] \[[^\][]{1,80}\] \["([^"]{1,400})"\]/.exec(
      line,
    );
  const region = /\[region_id=(\d{1,20})\]/.exec(line)?.[1];
  if (found === null || region === undefined) return null;
  const node = /\[raft_id=(\d{1,20})\]/.exec(line)?.[1] ?? null;
  const [, date = "", message = ""] = found;
  const from = /\[from=(\d{1,20})\]/.exec(line)?.[1];
  const term = /\[term=(\d{1,15})\]/.exec(line)?.[1];
  const isVote = message === "received votes response" && line.includes("[vote=true]");
  const text = isVote ? `received MsgVoteResp from ${from ?? "0"} at term ${term ?? "0"}` : message;
  return { ...around(line, found.index, timeAtStart(date)), group: `region ${region}`, node, text };
}

/** Since its version 21, CockroachDB counts its lines: `[n1,s1,r7/1:‹/Table/52›] 45  1 became leader`. */
function cockroachFrame(line: string): Frame | null {
  const start = /[IWEF](\d{6} \d\d:\d\d:\d\d\.\d{1,9}) /.exec(line);
  if (start === null) return null;
  const from = line.indexOf("[", start.index);
  const end = line.indexOf("]", from);
  const range = /[[,]n\d{1,6},s\d{1,6},r(\d{1,12})\//.exec(line.slice(from, end))?.[1];
  if (from === -1 || range === undefined) return null;
  const text = line.slice(end + 1).replace(/^ {1,3}(?:\d{1,12} {2})?/, "");
  const time = timeAtStart(start[1] ?? "");
  return { ...around(line, start.index, time), group: `range ${range}`, node: null, text };
}

function saidIn(text: string): Said | null {
  const term = Number(/\bterm (\d{1,15})/.exec(text)?.[1]);
  const known = Number.isNaN(term) ? null : term;
  const became = /^became (pre-candidate|candidate|leader|follower) at term /.exec(text)?.[1];
  switch (became) {
    case "candidate":
      return { kind: "stands", term: known };
    case "leader":
      return { kind: "leads", term: known };
    case "follower":
      return { kind: "follows", term: known };
    case "pre-candidate":
      return { kind: "asks", term: known };
    default:
  }
  const counted = /^received MsgVoteResp from ([\da-f]{1,16})/.exec(text)?.[1];
  if (counted !== undefined) return { kind: "counts", voter: counted, term: known };
  const candidate = /\bcast MsgVote for ([\da-f]{1,16})\b/.exec(text)?.[1];
  const voted = /\bat term (\d{1,15})$/.exec(text)?.[1];
  if (candidate !== undefined) {
    return { kind: "votes", candidate, term: voted === undefined ? null : Number(voted) };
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
  const [, answer, refused] =
    /\b(rejected|ignored) Msg(?:Pre)?Vote from ([\da-f]{1,16})\b/.exec(text) ?? [];
  if (refused !== undefined) {
    const why = answer === "ignored" ? "since we have a leader" : "";
    return { kind: "refuses", candidate: refused, why };
  }
  const leader =
    /^(?:elected leader|changed leader from [\da-f]{1,16} to) ([\da-f]{1,16}) at term /.exec(
      text,
    )?.[1];
  if (leader !== undefined) return { kind: "knowsLeader", leader, term: known };
  return text.startsWith("lost leader ")
    ? { kind: "knowsLeader", leader: null, term: known }
    : null;
}
