import { sourceIn } from "./prefix.ts";
import { unframed, type Said, type Statement } from "./statement.ts";
import { timeAtStart } from "./times.ts";

/** The beginning of a line: its time, its level, and the part of the program that uses the library. */
const lines =
  /(\d{4}[-/]\d\d[-/]\d\d[T ][\d:.]{8,18}(?:Z|[+-]\d\d:?\d\d)?) {1,4}\[[A-Z]{3,6}\] {1,4}((?:[\w.-]{1,80}\.)?raft): (.{1,600})/;

/**
 * Reads a line that hashicorp/raft wrote, in a log of Consul, Nomad, Vault or rqlite. The format changed in
 * 2019; both formats are read, and the same lines as JSON. Each node writes its own file, and names itself
 * only when its role changes.
 */
export function readHashicorpLine(line: string): Statement | null {
  const found = lines.exec(line);
  const [, date = "", , text] = found ?? fromJson(line) ?? [];
  if (text === undefined) return null;
  const said = saidIn(text);
  if (said === null) return null;
  const named = text.indexOf("Node at ");
  const node = named === -1 ? null : /^Node at ([\w.:-]{1,100}) \[/.exec(text.slice(named))?.[1];
  const time = timeAtStart(date);
  return {
    ...unframed,
    time: time?.time ?? null,
    offset: time?.offset ?? 0,
    source: sourceIn(line.slice(0, found?.index ?? line.indexOf("{"))),
    node: node ?? null,
    said,
  };
}

/** Turns `{"@message":"entering candidate state","@module":"storage.raft","term":5,…}` into a line of text. */
function fromJson(line: string): readonly string[] | null {
  const message = /"@message":"([^"\\]{1,300})"/.exec(line)?.[1];
  const module = /"@module":"((?:[\w.-]{1,80}\.)?raft)"/.exec(line)?.[1];
  if (message === undefined || module === undefined) return null;
  const date = /"@timestamp":"([^"]{1,40})"/.exec(line)?.[1] ?? "";
  const fields = [...line.matchAll(/"([\w-]{1,40})":(?:"([^"\\]{1,200})"|(\d{1,15}))/g)].map(
    ([, name = "", text, number = ""]) => ` ${name}=${text ?? number}`,
  );
  return ["", date, module, `${message}:${fields.join("")}`];
}

function saidIn(text: string): Said | null {
  const term = numberIn(/\bterm[= ](\d{1,15})/, text);
  if (/\bentering candidate state\b/i.test(text)) return { kind: "stands", term };
  if (/\bentering leader state\b/i.test(text)) return { kind: "leads", term };
  if (/\bentering follower state\b/i.test(text)) {
    const leader = /(?: leader(?:-address)?=|\(Leader: ")([\w.:-]{1,100})/.exec(text)?.[1];
    return leader === undefined ? { kind: "follows", term } : { kind: "follows", term, leader };
  }
  if (/^vote granted\b/i.test(text)) {
    return { kind: "counts", voter: /\bfrom[= ]([\w:[\]-]{1,100})/.exec(text)?.[1] ?? null, term };
  }
  // A node whose log is empty starts without data.
  if (/^initial configuration(?:: | \()index=0\b/i.test(text)) return { kind: "follows", term: 0 };
  const members = membersIn(text);
  if (members.length > 0) return { kind: "names", nodes: members };
  if (text.startsWith("failed to contact quorum")) return { kind: "losesQuorum" };
  if (/^rejecting vote request\b/i.test(text)) {
    const candidate = /\b(?:candidate=|from[= ])([\w.:[\]-]{1,100})/.exec(text)?.[1] ?? null;
    const why = /^rejecting vote request (?:from \S{1,100} )?(since [^:(]{1,100})/i.exec(text)?.[1];
    return { kind: "refuses", candidate, why: why ?? "" };
  }
  return null;
}

/**
 * The nodes that a line names when the node starts, when it has lost its leader, or when it begins to lead.
 * Consul prints the ids, the addresses, or both.
 */
function membersIn(text: string): readonly string[] {
  const isAboutMembers =
    /^(?:initial configuration|added peer|heartbeat timeout (?:from \S{1,100} )?reached)\b/i;
  if (!isAboutMembers.test(text)) return [];
  const names =
    /\b(?:ID:|Address:|peer=|last-leader(?:-addr|-id)?=|added peer |timeout from )"?([\w.:-]{1,100})/gi;
  return [...text.matchAll(names)].flatMap(([, name = ""]) => (name === "" ? [] : [name]));
}

function numberIn(pattern: RegExp, text: string): number | null {
  const found = pattern.exec(text)?.[1];
  return found === undefined ? null : Number(found);
}
