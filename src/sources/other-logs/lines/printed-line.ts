import type { Millis, Term } from "../../../raft/index.ts";
import { expandTrailingJsonFields, parseStructuredLine } from "./structured-line.ts";
import { parseLinePrefix } from "./prefix.ts";
import { parseTimestampAt, type ParsedTimestamp } from "./timestamps.ts";

/** A line, taken apart into the program's message and what loggers have put in front of it. */
export interface PrintedLine {
  /** Null if the line shows no clock, or a counter whose unit is unknown. */
  readonly time: Millis | null;
  /** How many minutes the clock of the line is ahead of UTC. */
  readonly offset: number;
  /** The container, pod or process that printed the line; empty if nothing in front names it. */
  readonly source: string;
  /** The topic after the clock of MIT 6.5840, such as `VOTE`; else empty. */
  readonly topic: string;
  /** The term between that clock and the topic; else null. */
  readonly ownTerm: Term | null;
  /**
   * The rest, without clock, level, source location, thread and logger. What may name the node, its role or
   * its term stays in front: `09:00:00 - node-2 - INFO - elected` gives `[node-2] elected`. The fields of a
   * line in JSON follow its message: `[node 2] elected term=3`.
   */
  readonly message: string;
}

/** Nodes on one host differ only in the port, so the port of `[HOST]:PORT` must stay with its host. */
const portAfterBracket = /\[(localhost|\d{1,3}(?:\.\d{1,3}){3})\]:(\d{2,5})\b/g;

/** Takes apart a line that `unwrapJsonLine` has returned. */
export function parsePrintedLine(line: string): PrintedLine {
  const { source, time, end } = parseLinePrefix(line);
  const own = parseOwnLine(line.slice(end));
  if (end === 0) return own;
  const takesTime = own.time === null && time !== null;
  return { ...own, ...(takesTime && { time: time.time, offset: time.offset }), source };
}

/** The same for a line without a collector's prefix. */
export function parseOwnLine(line: string): PrintedLine {
  const parsed = parseParts(line);
  // The file in front stays in the message, because it may be the only name of the node.
  const bare = parsed.time === null ? withoutGrepPrefix(line) : line;
  if (bare === line) return parsed;
  const { time, offset } = parsePrintedLine(bare);
  return { ...parsed, time, offset };
}

function parseParts(line: string): PrintedLine {
  const own = line.trim();
  const record = parseStructuredLine(own);
  const front = new Front((record?.message ?? own).replaceAll(portAfterBracket, "[$1:$2]"));
  const inside = (record?.time ?? front.time) === null ? clockInside(front.message) : null;
  const time = record?.time ?? front.time ?? inside?.time;
  return {
    time: time?.time ?? null,
    offset: time?.offset ?? 0,
    source: "",
    topic: front.topic,
    ownTerm: front.ownTerm,
    message: expandTrailingJsonFields(inside?.rest ?? front.message),
  };
}

/** `grep` puts the file, and perhaps the number of the line, in front. A time has colons, too. */
function withoutGrepPrefix(line: string): string {
  const file = /^[\w./\\-]{1,200}\.(?:log|txt|out|err):/.exec(line)?.[0];
  if (file === undefined) return line;
  const rest = line.slice(file.length);
  return /^\d\d:\d\d:\d\d(?!:)/.test(rest) ? rest : rest.replace(/^\d{1,9}:/, "");
}

/**
 * Finds a clock in the first brackets of a message, or at its end: `[S1 10:15:04] won`, `S1 won at 10:15:04`.
 * `rest` is the message without it.
 */
function clockInside(
  message: string,
): { readonly time: ParsedTimestamp; readonly rest: string } | null {
  const start = message.search(/(?<=[\s[(=@])(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d/);
  const time = start === -1 ? null : parseTimestampAt(message, start);
  if (time === null) return null;
  const [before, after] = [message.slice(0, start), message.slice(time.end)];
  const isInBrackets = /^\[[^\]]{1,40}$/.test(before);
  // The end of a lease or of a timeout is not the time of the line.
  const isAtEnd = /^[\]).]?$/.test(after) && !/until|deadline|expir|lease|next|last/i.test(before);
  if (!isInBrackets && !isAtEnd) return null;
  const rest = before.trimEnd().replace(/ (?:at|@|time ?[:=]?)$/i, "") + after;
  return { time, rest: rest.replace(/^\[(?:DEBUG|INFO|WARN|ERROR)\] ?/, "") };
}

/** No logger puts more parts than these in front of a message. */
const maxParts = 12;

/** Reads the parts in front of a message one by one. Loggers print them in any order. */
class Front {
  time: ParsedTimestamp | null = null;
  topic = "";
  ownTerm: Term | null = null;
  readonly message: string;
  readonly #line: string;
  #at = 0;
  /** The parts that stay in front of the message. */
  #kept = "";
  /** True once a part has shown that a logger wrote the line. Before that, a word may be the message's first. */
  #isLogged = false;

  constructor(line: string) {
    this.#line = line;
    this.#counter();
    for (let parts = 0; parts < maxParts && this.#part(); parts++) this.#take(separator);
    this.message = (this.#kept + line.slice(this.#at)).trimEnd();
  }

  /**
   * The course's clock has six digits, and counts tenths of a millisecond. After 100 seconds it has seven.
   * Any other counter has a unit that we cannot know.
   */
  #counter(): void {
    const found = /^(\d{4,9}) {1,4}(?:T(\d{1,9}) )?(?:([A-Z][A-Z\d]{3}) {1,80}|(?=\[|S\d))/.exec(
      this.#line,
    );
    const [whole, digits = "", term, topic = ""] =
      found ?? /^(0\d{4,11}) {1,4}/.exec(this.#line) ?? [];
    if (whole === undefined) return;
    this.#at = whole.length;
    this.topic = topic;
    this.ownTerm = term === undefined ? null : Number(term);
    if (/^[1-9]?\d{6}$/.test(digits)) this.time = { time: Number(digits) / 10, offset: 0, end: 0 };
  }

  #part(): boolean {
    if (
      this.#clock() ||
      (this.#take(level) ??
        this.#take(location) ??
        this.#take(process) ??
        this.#take(unknownClock) ??
        this.#take(counterBeforeNode))
    ) {
      this.#isLogged = true;
      return true;
    }
    const tag = this.#take(bracketed)?.[1];
    if (tag !== undefined) {
      if (!thread.test(tag) && !(this.#isLogged && qualified.test(tag))) this.#kept += `[${tag}] `;
      else this.#keepNodeIn(tag);
      return true;
    }
    const topic = this.#take(decorated)?.[2];
    if (topic !== undefined) {
      this.#kept += `[${topic}] `;
      return true;
    }
    const name =
      this.#take(nameBeforeLevel) ??
      this.#nameBeforeClock() ??
      (this.#isLogged ? (this.#take(nameBeforeBareLevel) ?? this.#take(logger)) : null);
    if (name !== null) this.#keepNodeIn(name[1] ?? name[2] ?? name[3] ?? "");
    return name !== null;
  }

  #clock(): boolean {
    if (this.time !== null) return false;
    const opens = "[(<".indexOf(this.#line[this.#at] ?? " ");
    const time = parseTimestampAt(this.#line, this.#at + (opens === -1 ? 0 : 1));
    if (time === null) return false;
    this.time = time;
    this.#at = time.end;
    if (opens === -1) return true;
    if (this.#line[this.#at] === "])>"[opens]) this.#at++;
    // Rust's env_logger has more in the same brackets: `[2025-03-02T10:15:04Z INFO  raft::node]`.
    else this.#keepNodeIn(this.#take(restOfBrackets)?.[1] ?? "");
    return true;
  }

  /** Go's `log.SetPrefix` puts a word before the date. */
  #nameBeforeClock(): RegExpExecArray | null {
    if (this.time !== null) return null;
    const start = this.#at;
    const found = this.#take(wordBeforeDigits);
    if (found !== null && parseTimestampAt(this.#line, this.#at) !== null) return found;
    this.#at = start;
    return null;
  }

  /** Keeps the part of a thread's or a logger's name that names a node: `node-2` of `raft.node-2.timer`. */
  #keepNodeIn(name: string): void {
    const node = nodeInName.exec(name)?.[1] ?? (stateOrAddress.test(name) ? name : undefined);
    if (node !== undefined && !this.#kept.includes(`[${node}]`)) this.#kept += `[${node}] `;
  }

  #take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#line);
    if (found !== null) this.#at = pattern.lastIndex;
    return found;
  }
}

const separator = /[:,]?\s{0,200}(?:(?:-{1,3}|[|:>]|::)\s{1,8})?/y;

/** A level in small letters needs brackets or a colon, because `error` may begin a sentence. */
const level =
  /[[<(] {0,3}(?:TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?|ERROR|FATAL|CRITICAL|[Tt]race|[Dd]ebug|[Ii]nfo|[Ww]arn(?:ing)?|[Ee]rror|DBG|INF|WRN|ERR|DEBU|ERRO|[DIWE]) {0,5}[\]>)]|(?:TRACE|DEBUG|INFO(?:RMACIÓN|RMATION)?|NOTICE|WARN(?:ING)?|ERROR|FATAL|CRITICAL|SEVERE|FINE(?:R|ST)?|DBG|INF|WRN|DEBU|ERRO)(?:\[\d{4}\]|-(?=[A-Za-z])|\b)|(?:trace|debug|info|warn|信息|警告)(?=:|\t| {1,3}[[|-])/y;

/** `raft.go:55:`, `[/src/raft.go:392]`, `(Node.java:80)`, or `raft.go 203 raft.(*Raft).ticker`. */
const location =
  /[[(<]?(?:[A-Z]:)?[\w./\\@~-]{1,200}\.(?:go|py|java|kt|scala|cc|cpp|c|h|hpp|rs|js|ts|cs)(?::| {1,3}|\(|:line )\d{1,6}(?::\d{1,4})?(?:(?:[: ]| - )[\w.]{1,60}(?:\(\))?[\])]|[\])>]| [\w./]{1,80}\(\*\w{1,40}\)[\w.]{1,80}| [\w()~]{1,60}(?= \| ))?/y;

/** The numbers of the process and the thread. glog prints the latter before the source location. */
const process =
  /(?:pid|tid|tname|thread|goroutine)[=:][\w-]{1,40}|ThreadId\(\d{1,6}\)|(?:\d{1,9} )?(?:MainThread|Thread-\d{1,6})\b|\d{1,20} (?=[\w./@-]{1,200}\.[a-z]{1,4}:\d{1,6}[\] ]|--- \[)/y;

/** A clock whose unit or hour we cannot know: `[001234]`, `0.512`, `15:04.123`, `10:15AM`. */
const unknownClock =
  /\[ {0,6}(?:0\d{4,11}|\d{1,9}\.\d{2,9})\]|(?:(?:\d\d:)?\d{1,9}\.\d{2,9}|\d\d?:\d\d[AP]M)(?=\s)/y;

/** A short number before a node counts something, such as milliseconds: `858 node 2 …`, `858 2 …`. */
const counterBeforeNode =
  /\d{1,3}(?= {1,3}(?:[Nn]ode|[Ss]erver?|[Pp]eer|[Rr]aft) ?\d)|\d{2,3}(?= {1,3}\d{1,2} [A-Za-z])/y;

const bracketed = /\[ {0,20}([^\s[\]][^[\]]{0,79})\]/y;
/** A topic between signs, before a bare number: `==ELECTION== 0 wins`. */
const decorated = /([=*#-]{2,20}) ?([A-Z][A-Z _]{1,30}?) ?\1(?= {0,2}\d)/y;
const restOfBrackets = /([^[\]]{0,120})[\])>]/y;
const thread =
  /[Tt]hread|^main$|^(?:pool|Timer|grpc|nio|tokio|ForkJoinPool|scheduler)[\w.-]{0,40}-/;
const qualified = /^[A-Za-z_][\w$-]{0,40}(?:\.|::)[A-Za-z_][\w$.:-]{0,80}$/;

const nameBeforeLevel =
  /([\w.:-]{1,60}) {1,20}(?:[|-] )?(?=(?:DEBUG|INFO|WARN|WARNING|ERROR)(?: {1,5}[|-] |:))/y;
const nameBeforeBareLevel = /([\w.:-]{1,60}) {1,20}(?=(?:DEBUG|INFO|WARN|WARNING|ERROR) )/y;
const wordBeforeDigits = /([A-Za-z][\w.-]{0,40}(?: \d{1,5})?):? {1,4}(?=\d\d[\d:])/y;

/**
 * A logger's name: one with dots or `::`, one before ` - `, or the one in Python's `INFO:name:message`.
 * `Node-2: …` stays as it is, and so does a plain word: `Elected - term 3`.
 */
const logger =
  /([A-Za-z_][\w$-]{0,40}(?:\.|::)[A-Za-z_][\w$.:-]{0,80}) {1,40}(?<=: | {2}| (?=[:|>-] ))|(?![A-Za-z][a-z]{1,30} |[A-Z]{2,30} )([A-Za-z_][\w$.:-]{0,60})(?= {1,20}[|-] )|(?<=[A-Z]:)([A-Za-z_][\w.-]{0,60})(?=:\S)|(?:in \w{1,40}|raft|root|main)(?=: | - )/y;

const nodeInName =
  /(?:^|[^A-Za-z]|[a-z](?=[A-Z]))(?<![Rr]pc-?|[Hh]ttp-?)((?:[Nn]ode|NODE|[Ss]erver|SERVER|[Pp]eer|[Rr]eplica|[Rr]aft|[Mm]ember)[ _.#-]?(?:\d{1,5}|[A-Z])|[SNPsnp]\d{1,3})(?![A-Za-z\d])/;
const stateOrAddress =
  /^(?:leader|candidate|follower|t(?:erm)?[:-]?\d{1,9}|[\w.-]{1,60}:\d{4,5})$/i;
