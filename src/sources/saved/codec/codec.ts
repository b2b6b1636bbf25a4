import * as v from "valibot";
import { append, logAfter, slice, type Message } from "../../../raft/index.ts";
import { compileGuard } from "./compile-guard.ts";
import { readJson, type MessageId, type TraceEvent, type Moment } from "../../../trace/index.ts";
import { RecordReader, RecordWriter } from "./records.ts";
import { recordSchema, type RecordToStore, type StoredRecord } from "./schema-records.ts";
import { storedEventSchema } from "./schema.ts";
import { LogReader, LogWriter } from "./stored-logs.ts";
import { MomentReader, momentToRecords } from "./stored-moment.ts";

// A trace is stored as JSON Lines. Its first line has the version. In version 1, every other line has one
// event. In version 2, a line can also have another record (schema-records.ts): for example what the
// trace is about, or a later moment than event 0 at which it begins. A long record takes several lines
// (records.ts). Version 3 adds runs that were read from logs, tests in virtual time with their prints
// and variables, and runs of a student's own nodes. Version 4 adds to a test in virtual time the lines of
// the student's code that ran, and to a played log what its lines say and leave unknown.

const version = 4;

/** The first line of a trace that has only events. Every release can read such a trace. */
export const traceHeader = `{"rafttrace":1}`;

/** The first line of a trace that also has other records. */
const recordsHeader = `{"rafttrace":${version}}`;

/** The longest line that is read, in characters. */
export const lineLimit = 4 * 1024 * 1024;

/** At most this many problems are reported for one trace. The last one then says that there are more. */
const problemLimit = 1000;

/** If a node starts with at least this many entries, its log is written apart from the event `started`. */
const minSeparateLogLength = 256;

/** What a trace is about: its members, its date and the kind of run. */
export type TraceMetadata = Omit<Extract<StoredRecord, { readonly record: "about" }>, "record">;

/** A remark about an event: a user's bookmark, or a text from a scenario. */
export type TraceRemark = Omit<Extract<StoredRecord, { readonly record: "remark" }>, "record">;

/** A finding about an event, made while the event was recorded. */
export type TraceFinding = Omit<Extract<StoredRecord, { readonly record: "finding" }>, "record">;

/** The event as text, without its last newline: one line, unless the event is long. */
export function encodeEvent(event: TraceEvent): string {
  return [...new RecordWriter().lines(toStoredEvent(event))].join("\n");
}

/** The text of a whole trace. `events` are the texts that `encodeEvent` made. */
export function traceText(events: readonly string[]): string {
  // A long event is written in several parts. Version 1 does not have such parts.
  const isPlain = !events.some((event) => event.includes("\n"));
  return `${[isPlain ? traceHeader : recordsHeader, ...events].join("\n")}\n`;
}

/**
 * Writes a trace, which may begin at any moment. It yields lines without their newlines. Some work takes
 * long before the next line is ready. Then it yields an empty line, at which the caller can let other
 * work run.
 */
export class TraceEncoder {
  readonly #records = new RecordWriter();
  readonly #logs = new LogWriter();

  /**
   * Writes the start of the trace. `from` is the moment before its first event. `landed` are messages
   * that had ended by then, but which the network copied later.
   */
  *beginning(
    about: TraceMetadata,
    from: Moment,
    landed: ReadonlyMap<MessageId, Message> = new Map(),
  ): Generator<string, void> {
    yield recordsHeader;
    yield* this.#lines({ record: "about", ...about });
    for (const [id, message] of landed) yield* this.#lines({ record: "landed", id, message });
    if (from.seq === 0) return;
    for (const record of momentToRecords(from, this.#logs)) yield* this.#lines(record);
  }

  *event(event: TraceEvent): Generator<string, void> {
    if (event.kind !== "started" || event.saved.log.length < minSeparateLogLength) {
      yield* this.#records.lines(toStoredEvent(event));
      return;
    }
    const { log } = event.saved;
    const records = this.#logs.records(log);
    let next = records.next();
    for (; next.done !== true; next = records.next()) yield* this.#lines(next.value);
    const short = { ...event, saved: { ...event.saved, log: logAfter(log.start, log.startTerm) } };
    yield* this.#lines({ record: "start", log: next.value, event: toStoredEvent(short) });
  }

  /** Writes a remark about the event that was written last. */
  *remark(remark: TraceRemark): Generator<string, void> {
    yield* this.#lines({ record: "remark", ...remark });
  }

  /** Writes a finding about the event that was written last. */
  *finding(finding: TraceFinding): Generator<string, void> {
    yield* this.#lines({ record: "finding", ...finding });
  }

  *#lines(record: RecordToStore | null): Generator<string, void> {
    if (record === null) yield "";
    else yield* this.#records.lines(record);
  }
}

/** Reads a whole trace, and never throws. If there are problems, it returns all events that it could read. */
export function decodeTrace(text: string): DecodedTrace {
  const decoder = new TraceDecoder();
  const events: TraceEvent[] = [];
  for (const line of linesOf(text)) {
    const event = decoder.take(line);
    if (event !== undefined) events.push(event);
  }
  decoder.end();
  return { events, problems: decoder.problems };
}

export interface DecodedTrace {
  readonly events: readonly TraceEvent[];
  readonly problems: readonly TraceProblem[];
}

/** A problem in a trace, and its line. The first line has the number 1. */
export interface TraceProblem {
  /** `newer`: a later version of Raft Lab has written the trace. `foreign`: the text is no trace. */
  readonly kind: "damaged" | "newer" | "foreign" | "empty";
  readonly line: number;
  readonly text: string;
}

/**
 * Reads a trace line by line, which suits a trace that is long or still being written. Never throws.
 *
 * It returns every event once and in order. An event out of order is a problem and is left out. Missing
 * events are a problem, too: what is computed from the later events may then be wrong.
 */
export class TraceDecoder {
  readonly #problems: TraceProblem[] = [];
  readonly #records = new RecordReader();
  readonly #logs = new LogReader();
  readonly #moment = new MomentReader();
  #line = 0;
  /** The version of the trace. Undefined before the header was read, null if we cannot read this text. */
  #version: number | null | undefined;
  #metadata: TraceMetadata | undefined;
  #from: Moment | undefined;
  readonly #landed = new Map<MessageId, Message>();
  #remark: TraceRemark | undefined;
  #finding: TraceFinding | undefined;
  /** The `seq` of the next event. */
  #nextSeq = 0;
  /**
   * The number of unreadable lines since the last event. Each may have been an event, so they can explain
   * a gap.
   */
  #unreadableLines = 0;

  get problems(): readonly TraceProblem[] {
    return this.#problems;
  }

  /** What the trace is about, if it says so. */
  get about(): TraceMetadata | undefined {
    return this.#metadata;
  }

  /** The moment before the first event, if the trace does not begin with event 0. */
  get from(): Moment | undefined {
    return this.#from;
  }

  /** Messages that had ended before `from`, but which the network copied later. */
  get landed(): ReadonlyMap<MessageId, Message> {
    return this.#landed;
  }

  /** The remark about the newest event, if the line that was taken last has one. */
  get remark(): TraceRemark | undefined {
    return this.#remark;
  }

  /** The finding about the newest event, if the line that was taken last has one. */
  get finding(): TraceFinding | undefined {
    return this.#finding;
  }

  /** The event in the next line, if there is one. The line comes without its newline. */
  take(line: string): TraceEvent | undefined {
    this.#line++;
    this.#remark = undefined;
    this.#finding = undefined;
    if (this.#version === null || isBlank(line)) return undefined;
    if (this.#version === undefined) {
      this.#readHeader(line);
      return undefined;
    }
    const json = readJson(line, lineLimit);
    const event = json.kind === "bad" ? json.reason : this.#decodeLine(json.value);
    if (typeof event === "string") {
      this.#unreadableLines++;
      this.#reportProblem(event);
      return undefined;
    }
    return event !== undefined && this.#checkOrder(event) ? event : undefined;
  }

  /** Call this after the last line. */
  end(): void {
    if (this.#version !== undefined) return;
    this.#line = 1;
    this.#reportProblem("the trace is empty", "empty");
  }

  #readHeader(line: string): void {
    const found = parseHeaderVersion(line);
    this.#version = found !== undefined && found >= 1 && found <= version ? found : null;
    if (this.#version !== null) return;
    if (found === undefined) {
      this.#reportProblem(`no trace: it does not start with ${traceHeader}`, "foreign");
    } else {
      const reads = `this version of Raft Lab reads 1 to ${version}`;
      this.#reportProblem(`a trace of version ${found}, and ${reads}`, "newer");
    }
  }

  /** The event in the line, if it has one, or a text that says what is wrong. */
  #decodeLine(json: unknown): TraceEvent | string | undefined {
    if (this.#version === 1) return decodeEvent(json);
    const content = this.#records.take(json);
    if (content.kind === "part") return undefined;
    if (content.kind === "bad") return content.reason;
    if (!isRecord(content.record)) return decodeEvent(content.record);
    const read = v.safeParse(recordSchema, content.record, { abortEarly: true });
    return read.success ? this.#readRecord(read.output) : issueText(read.issues[0]);
  }

  #readRecord(record: StoredRecord): TraceEvent | string | undefined {
    switch (record.record) {
      case "about": {
        const { record: _, ...about } = record;
        this.#metadata = about;
        return undefined;
      }
      case "remark": {
        const { record: _, ...remark } = record;
        this.#remark = remark;
        return undefined;
      }
      case "finding": {
        const { record: _, ...finding } = record;
        this.#finding = finding;
        return undefined;
      }
      case "log":
      case "entries":
        return this.#logs.take(record) ? undefined : missingLogMessage;
      case "start": {
        const event = decodeEvent(record.event);
        const log = this.#logs.of(record.log);
        if (typeof event === "string") return event;
        if (event.kind !== "started" || log === undefined) return missingLogMessage;
        return { ...event, saved: { ...event.saved, log } };
      }
      case "node":
        return this.#moment.takeNode(record, this.#logs) ? undefined : missingLogMessage;
      case "flight":
        this.#moment.takeFlight(record);
        return undefined;
      case "landed":
        this.#landed.set(record.id, record.message);
        return undefined;
      case "moment":
        if (this.#nextSeq > 0) return "a trace begins with a moment, and this one has begun";
        this.#from = this.#moment.end(record);
        this.#nextSeq = record.seq;
        return undefined;
      default:
        return record;
    }
  }

  #checkOrder({ seq }: TraceEvent): boolean {
    if (seq < this.#nextSeq) {
      this.#reportProblem(`event ${seq} comes after event ${this.#nextSeq - 1}`);
      return false;
    }
    if (seq > this.#nextSeq + this.#unreadableLines) {
      this.#reportProblem(`events are missing: ${this.#nextSeq} was to come, and this is ${seq}`);
    }
    this.#nextSeq = seq + 1;
    this.#unreadableLines = 0;
    return true;
  }

  #reportProblem(text: string, kind: TraceProblem["kind"] = "damaged"): void {
    if (this.#problems.length >= problemLimit) return;
    const isLast = this.#problems.length === problemLimit - 1;
    this.#problems.push({
      kind,
      line: this.#line,
      text: isLast ? "there are more problems" : text,
    });
  }
}

const missingLogMessage = "the log that belongs to this is missing";

type StoredEvent = v.InferOutput<typeof storedEventSchema>;

/**
 * The event in its stored form. This function compiles only if the schema knows every kind of event.
 * `decodeEvent` compiles only if the schema knows no other kinds.
 */
function toStoredEvent(event: TraceEvent): StoredEvent {
  if (event.kind !== "started") return event;
  const { log, ...saved } = event.saved;
  const start = log.start === 0 ? {} : { logStart: { index: log.start, term: log.startTerm } };
  return { ...event, saved: { ...saved, log: slice(log, 1), ...start } };
}

/** The schema for each kind of event. `v.variant` would try one schema after the other, which is slow. */
const eventSchemas = new Map<unknown, (typeof storedEventSchema.options)[number]>(
  storedEventSchema.options.map((schema) => [schema.entries.kind.literal, schema]),
);

/** The schemas alone would take a third of the time of opening a run. */
const eventGuards = new Map(
  Array.from(eventSchemas, ([kind, schema]) => [kind, compileGuard(schema)]),
);

/** The event, or a text that says what is wrong with it. */
function decodeEvent(json: unknown): TraceEvent | string {
  const kind = typeof json === "object" && json !== null && "kind" in json ? json.kind : undefined;
  const isValid = eventGuards.get(kind);
  if (isValid?.(json)) return fromStoredEvent(json);
  const schema = eventSchemas.get(kind) ?? storedEventSchema;
  const decoded = v.safeParse(schema, json, { abortEarly: true });
  return decoded.success ? fromStoredEvent(decoded.output) : issueText(decoded.issues[0]);
}

function fromStoredEvent(event: StoredEvent): TraceEvent {
  if (event.kind !== "started") return event;
  const { log, logStart, ...saved } = event.saved;
  const start = logAfter(logStart?.index ?? 0, logStart?.term ?? 0);
  return { ...event, saved: { ...saved, log: append(start, log) } };
}

/** The text of a decoding error, with the location of the wrong value. */
export function issueText(issue: v.BaseIssue<unknown>): string {
  const path = v.getDotPath(issue);
  const text = path === null ? issue.message : `${path}: ${issue.message}`;
  // The text quotes the wrong value, which can be very long.
  return text.length > 200 ? `${text.slice(0, 199)}…` : text;
}

/** The version in the first line of a trace. Undefined if the line does not begin a trace. */
function parseHeaderVersion(line: string): number | undefined {
  // Some editors write a byte order mark at the start of a file. We ignore it.
  const json = readJson(line.replace(/^\ufeff/, ""), lineLimit);
  const header = v.safeParse(headerSchema, json.kind === "json" ? json.value : undefined);
  return header.success ? header.output.rafttrace : undefined;
}

/**
 * This schema allows unknown fields. So we recognise a trace of a later version, even if its header has
 * more.
 */
const headerSchema = v.object({ rafttrace: v.pipe(v.number(), v.safeInteger()) });

function isRecord(value: unknown): boolean {
  return typeof value === "object" && value !== null && "record" in value;
}

function isBlank(line: string): boolean {
  return line.trim() === "";
}

/** The lines of a text, one at a time. An array of all lines could take many times the memory of the text. */
function* linesOf(text: string): Generator<string> {
  for (let start = 0; start < text.length;) {
    const newline = text.indexOf("\n", start);
    const end = newline === -1 ? text.length : newline;
    yield text.slice(start, end);
    start = end + 1;
  }
}
