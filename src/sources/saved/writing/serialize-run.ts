import { exportedFinding, type Diagnosis, type Finding } from "../../../rules/index.ts";
import { excerptOf, type History } from "../../../run/history/index.ts";
import type { Member } from "../../../cluster/index.ts";
import { TraceEncoder, type TraceMetadata, type TraceRemark } from "../codec/codec.ts";
import type { LogSummary, TraceEvent } from "../../../trace/index.ts";
import type { Bookmark, Run } from "../../../run/index.ts";
import { diagnosis, gap, logs, scenario, user } from "../reading/remark-authors.ts";

/** What a run is about. */
export interface RunMetadata extends Pick<TraceMetadata, "run"> {
  /** The members of the cluster before event 0. */
  readonly members: readonly Member[];
  /** The date of the run, in milliseconds since 1970; null if it is unknown. */
  readonly date: number | null;
  readonly diagnoses?: readonly Diagnosis[];
  readonly missing?: readonly string[];
  readonly logSummary?: LogSummary;
}

/** What the file of a run says about the run. */
export function runMetadataOf({ members, description }: Run): RunMetadata {
  const { about, date = null, diagnoses, missing, logSummary } = description;
  return {
    members,
    date,
    run: about,
    ...(diagnoses && { diagnoses }),
    ...(missing && { missing }),
    ...(logSummary && { logSummary }),
  };
}

export interface WritingOptions {
  /** Is called with the part of the run that was written so far, from 0 to 1. */
  readonly progress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

/** This many characters are written at a time. It takes a few milliseconds at most to make them. */
const pieceLength = 64 * 1024;

/**
 * After this many pauses of the encoder, the extension host can do other work, even if there is no text
 * to write yet.
 */
const maxPausesPerChunk = 64;

/** The text of all that a history keeps. The run may go on while it is read, but later events are not in it. */
export function serializeWholeRun(
  history: History,
  about: RunMetadata,
  bookmarks?: readonly Bookmark[],
): Iterable<SerializedChunk> {
  return serializeRun(history, history.start.seq, about, new TraceEncoder(), bookmarks);
}

/** Reports the progress after each piece, and throws once the signal has aborted. */
export function* withWriteProgress(
  written: Iterable<SerializedChunk>,
  { progress, signal }: WritingOptions = {},
): Generator<string> {
  for (const { text, share } of written) {
    signal?.throwIfAborted();
    yield text;
    progress?.(share);
  }
}

/** A piece of a run as text. `share` is the part of the run that is finished after it, from 0 to 1. */
export interface SerializedChunk {
  readonly text: string;
  readonly share: number;
}

/** The text of a run from the moment `seq` to now. */
export function serializeRun(
  history: History,
  seq: number,
  { members, date, run, diagnoses = [], missing = [], logSummary }: RunMetadata,
  encoder: TraceEncoder,
  bookmarks: readonly Bookmark[] = [],
): Iterable<SerializedChunk> {
  const excerpt = excerptOf(history, seq, members);
  const { from, landed, events } = excerpt;
  const about = { members: excerpt.members, date, run };
  const notes = [
    ...notesOf(history),
    ...bookmarks.map(({ text, seq: at }) => remarked(at, { by: user, text, details: "" })),
    // The moment of a cause may no longer be kept, but the last moment always is.
    ...diagnoses.map((each) => {
      const remark = { by: diagnosis, text: each.test, details: JSON.stringify(each) };
      return remarked(history.count, remark);
    }),
    ...missing.map((text) => remarked(history.count, { by: gap, text, details: "" })),
    ...(logSummary === undefined
      ? []
      : [remarked(history.count, { by: logs, text: "", details: JSON.stringify(logSummary) })]),
  ];
  return inPieces(encoder.beginning(about, from, landed), events, encoder, notes);
}

/**
 * The text of a run before its first event, if the run begins at the moment `seq`. Undefined if there are
 * notes, because they stand between the events.
 */
export function serializeRunStart(
  history: History,
  seq: number,
  { members: first, date, run }: RunMetadata,
  encoder: TraceEncoder,
): Iterable<SerializedChunk> | undefined {
  if (notesOf(history).length > 0) return undefined;
  const { members, from, landed } = excerptOf(history, seq, first);
  return inPieces(encoder.beginning({ members, date, run }, from, landed), [], encoder);
}

/** A remark or a finding about a moment. */
interface Note {
  readonly seq: number;
  readonly lines: (encoder: TraceEncoder) => Iterable<string>;
}

function remarked(seq: number, remark: TraceRemark): Note {
  return { seq, lines: (encoder) => encoder.remark(remark) };
}

function notesOf({ findings, isObserved }: History): readonly Note[] {
  return findings.flatMap((finding) => noteOf(finding, isObserved));
}

/** A finding is not written if the checks find it again when the file is opened. */
function noteOf(finding: Finding, isObserved: boolean): readonly Note[] {
  const { rule, text, details = "", at, because } = finding;
  const seq = at.seq + 1;
  if (rule === "scenario") return [remarked(seq, { by: scenario, text, details })];
  if (!isObserved) return [];
  const { check, section, isHint, method } = exportedFinding(finding);
  const proof = because.map((event) => event.seq);
  const fields = { check, text, section, isHint, method, because: proof };
  return [{ seq, lines: (encoder) => encoder.finding(fields) }];
}

/** The text of the next events, after everything that the encoder has written before. `findings` are about them. */
export function serializeEvents(
  events: readonly TraceEvent[],
  encoder: TraceEncoder,
  findings: readonly Finding[] = [],
): Iterable<SerializedChunk> {
  const notes = findings.flatMap((finding) => noteOf(finding, true));
  return inPieces([], events, encoder, notes);
}

function* inPieces(
  beginning: Iterable<string>,
  events: readonly TraceEvent[],
  encoder: TraceEncoder,
  notes: readonly Note[] = [],
): Generator<SerializedChunk> {
  let [text, pauses, done] = ["", 0, 0];
  const take = (line: string): boolean => {
    if (line === "") pauses++;
    else text += `${line}\n`;
    return text.length >= pieceLength || pauses >= maxPausesPerChunk;
  };
  const piece = (): SerializedChunk => {
    // A blank line has no meaning in the file. But to write it gives the disk and other code time to
    // work.
    const made = { text: text === "" ? "\n" : text, share: done / Math.max(events.length, 1) };
    [text, pauses] = ["", 0];
    return made;
  };
  const notesAt = Map.groupBy(notes, ({ seq }) => seq);
  const noted = (moment: number): readonly string[] =>
    notesAt.get(moment)?.flatMap(({ lines }) => [...lines(encoder)]) ?? [];
  for (const line of beginning) if (take(line)) yield piece();
  for (const line of noted(events[0]?.seq ?? 0)) if (take(line)) yield piece();
  for (const event of events) {
    for (const line of encoder.event(event)) if (take(line)) yield piece();
    for (const line of noted(event.seq + 1)) if (take(line)) yield piece();
    done++;
  }
  if (text !== "") yield { text, share: 1 };
}
