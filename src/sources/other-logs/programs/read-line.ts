import { healthWarningKeywords, readHealthWarningLine } from "./health-warnings.ts";
import { etcdKeywords, isEtcdLine, readEtcdLine } from "./etcd.ts";
import { hashicorpKeywords, isHashicorpLine, readHashicorpLine } from "./hashicorp.ts";
import { isKafkaLine, kraftKeywords, readKraftLine } from "./kraft.ts";
import { readLineWithForms, type LineForm } from "./line-form.ts";
import { isJsonFieldBesideMessage } from "../lines/indented-json.ts";
import { isNodeStatement } from "../lines/line-counts.ts";
import { parseLinePrefix, type LinePrefix } from "../lines/prefix.ts";
import { spanAround } from "../lines/line-span.ts";
import { isMongoLine, mongoKeywords, readMongoLine } from "./mongodb.ts";
import { isNatsLine, natsKeywords, readNatsLine } from "./nats.ts";
import { isRabbitLine, rabbitKeywords, readRabbitLine } from "./rabbitmq.ts";
import { isRaftLabLine, raftLabKeywords, readRaftLabLine } from "./raft-lab.ts";
import { statementDefaults, type Statement } from "../lines/statement.ts";
import { readStudentLine, studentKeywords } from "./student.ts";
import { readSystemdLine, systemdKeywords } from "./systemd.ts";
import { readTesterLine, testerKeywords } from "./tester.ts";
import { etcdServerKeywords, readEtcdServerLine } from "./etcd-server.ts";
import { unwrapJsonLine } from "../lines/unwrap-line.ts";

/**
 * Reads the line between the positions `from` and `to`; null if it says nothing about Raft that we
 * understand. The user's own forms are tried first.
 */
export function readStatement(
  text: string,
  from: number,
  to: number,
  forms: readonly LineForm[] = [],
): Statement | null {
  const span = spanAround(text, from, to);
  if (span.main !== from) return null;
  const line = unwrapJsonLine(text, span.from, span.to);
  const taught = forms.length === 0 ? undefined : readLineWithForms(line, forms);
  if (taught !== undefined) return taught;
  // Without its record, a field lacks its time and its node.
  if (span.from === from && isJsonFieldBesideMessage(text, from)) return null;
  if (!prefilterKeywords.some((words) => words.test(line))) return null;
  const prefix = parseLinePrefix(line);
  const read = readOwnLine(line.slice(prefix.end), prefix);
  return read === null || prefix.end === 0 ? read : withPrefix(read, prefix);
}

/** The program's own time is more exact than the collector's. A line of the tester has no place in time. */
function withPrefix(read: Statement, { source, time }: LinePrefix): Statement {
  const takesTime = time !== null && read.time === null && isNodeStatement(read);
  return {
    ...read,
    ...(takesTime && { time: time.time, offset: time.offset }),
    // systemd speaks about the program that its line names.
    source: `${source.replace(" systemd[1]", "")} ${read.source}`.trim(),
  };
}

/** Reads a line as its program printed it. A reader needs `prefix` only to tell which program that is. */
function readOwnLine(line: string, prefix: LinePrefix): Statement | null {
  // Our own output quotes entries, whose text may look like a line of any program.
  if (isRaftLabLine(line)) return readRaftLabLine(line);
  // Most lines of MongoDB contain a telling word, such as "remote". So they are not tried in all other ways.
  if (isMongoLine(line))
    return (
      readMongoLine(line) ?? (healthWarningKeywords.test(line) ? readHealthWarningLine(line) : null)
    );
  for (const { words, read } of dialects) {
    const ofProgram = words.test(line) ? read(line, prefix) : null;
    if (ofProgram !== null) return ofProgram;
  }
  if (fieldsOfPrograms.test(line)) return null;
  const ofNode = loggedByNode.test(line) ? readStudentLine(line) : null;
  if (ofNode !== null) return ofNode;
  const said = readTesterLine(line);
  if (said !== null) return { ...statementDefaults, isOfStudent: true, said };
  if (programOf(line) !== null || ofPrograms.some((isOf) => isOf(line, prefix))) return null;
  return readStudentLine(line);
}

/**
 * `t.Log` indents a line as `go test` indents a failure. It is a node's line if it does not come from the
 * tester's files, or begins with a clock or a node's tag.
 */
const loggedByNode =
  /^[ \t]{1,8}(?:(?!\w{0,40}(?:test|config))\w{1,40}\.go:\d{1,6}: |\w{1,40}\.go:\d{1,6}: (?:\[|S\d|\d\d[\d:]{2}))/;

/** The other lines of a known program are not guessed at, as those of a student are. */
const ofPrograms: readonly ((line: string, prefix: LinePrefix) => boolean)[] = [
  isRaftLabLine,
  isNatsLine,
  isRabbitLine,
  isEtcdLine,
  isHashicorpLine,
  isKafkaLine,
];
/** The same for lines in JSON. */
const fieldsOfPrograms =
  /"(?:@module|local-member-id|__REALTIME_TIMESTAMP|MESSAGE)":|"logger":"raft"|"caller":"(?:etcd|v[23]|raft[@h]|mvcc|embed|membership|traceutil|wal\/|snap\/|lease\/|txn\/)|"pid":"<|\bmodule=raft\b/;

/** A reader is given only the lines that contain one of its words. */
const dialects = [
  { words: etcdKeywords, read: readEtcdLine },
  { words: hashicorpKeywords, read: readHashicorpLine },
  { words: kraftKeywords, read: readKraftLine },
  { words: natsKeywords, read: readNatsLine },
  { words: rabbitKeywords, read: readRabbitLine },
  { words: systemdKeywords, read: readSystemdLine },
  { words: etcdServerKeywords, read: readEtcdServerLine },
  { words: healthWarningKeywords, read: readHealthWarningLine },
];

/**
 * Most lines of a long log contain none of these parts of words, and are skipped. Each dialect declares its own
 * beside its patterns, and prefilter-keywords.test.ts fails if a pattern has none of them. Each list holds only plain
 * words of three bytes or more, because `WordSearch` makes a table of them.
 */
export const prefilterKeywords: readonly RegExp[] = [
  ...studentKeywords,
  testerKeywords,
  mongoKeywords,
  raftLabKeywords,
  ...dialects.map(({ words }) => words),
  // In an entry of `journalctl -o json`, the message may be an array of bytes, in which no word can be found.
  /ESSAGE":\[|ESSAGE" : \[/,
];

/** True for any line of a program whose logs we read, also if the line says nothing that we need. */
export function isLineOfSupportedProgram(text: string): boolean {
  const whole = unwrapJsonLine(text, 0, text.length);
  const prefix = parseLinePrefix(whole);
  const line = whole.slice(prefix.end);
  return (
    isMongoLine(line) ||
    fieldsOfPrograms.test(line) ||
    ofPrograms.some((isOf) => isOf(line, prefix))
  );
}

/** Names the program that wrote a line, if it is one whose logs we cannot read; null for other lines. */
export function unsupportedProgramOfLine(line: string): string | null {
  return programOf(unwrapJsonLine(line, 0, line.length));
}

function programOf(printed: string): string | null {
  return unread.find(({ pattern }) => pattern.test(printed))?.program ?? null;
}

const unread = [
  {
    program: "Redis Raft",
    pattern: /<redisraft> |^\d{1,9}:\d\d [A-Z][a-z]{2} \d\d:\d\d:\d\d\.\d{3} /,
  },
  // These versions elect a primary without terms.
  {
    program: "MongoDB 2",
    pattern:
      /^[A-Z][a-z]{2} [A-Z][a-z]{2} {1,2}\d{1,2} [\d:.]{8,12} \[(?:initandlisten|rs[A-Z]\w{1,20})\] /,
  },
  { program: "ScyllaDB", pattern: /\[shard {1,3}\d{1,4}[^\]]{0,20}\] raft\w{0,20} - / },
  { program: "YugabyteDB or Kudu", pattern: / raft_consensus\.cc:\d{1,5}\] / },
];
