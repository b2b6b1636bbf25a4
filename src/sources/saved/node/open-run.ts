import { realpath } from "node:fs/promises";
import { StringDecoder } from "node:string_decoder";
import { Checker, checks, observedKinds, type Verdict } from "../../../rules/checks/index.ts";
import type { Member } from "../../../cluster/index.ts";
import { cite, importedFinding } from "../../../rules/index.ts";
import { Exploration } from "../../../run/history/index.ts";
import { InvariantViolation, type NodeId } from "../../../raft/index.ts";
import { openRegular } from "../../../platform/node/index.ts";
import { Pace } from "../../../platform/index.ts";
import {
  lineLimit,
  TraceDecoder,
  type TraceAbout,
  type TraceEvent,
  type TraceFinding,
  type TraceProblem,
  type TraceRemark,
} from "../../../trace/index.ts";
import { scenario, user, type Bookmark } from "../save-run.ts";

/** The result of opening a file: the run, or the reason why there is none. */
export type OpenedRun =
  | {
      readonly kind: "run";
      /** What the run is about. Traces of version 1 and of seeds do not say it. */
      readonly about: TraceAbout | null;
      /** The members of the cluster before the first event. */
      readonly members: readonly Member[];
      /** The run, with what the checks have found. */
      readonly exploration: Exploration;
      /** The verdict of each check, by the id of the check. */
      readonly verdicts: ReadonlyMap<string, Verdict>;
      readonly bookmarks: readonly Bookmark[];
      /** Why the run ends before the end of the file; null if the whole file could be read. */
      readonly problem: RunProblem | null;
    }
  | { readonly kind: "refused"; readonly problem: RunProblem };

export interface RunProblem {
  /**
   * `torn`: the last line is incomplete, as it is after a crash. `newer`: a later version of Raft Lab has
   * written the file. `foreign`: it is no trace.
   */
  readonly kind: "damaged" | "torn" | "newer" | "foreign" | "empty";
  readonly line: number;
  /** A whole sentence, which names the line. */
  readonly text: string;
}

export interface OpenRunOptions {
  /** Is called with the part of the file that was read so far, from 0 to 1. */
  readonly progress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

const chunkBytes = 256 * 1024;

/**
 * Opens a saved run. It reads the file up to its end or to the first damaged line.
 *
 * The file may have any size. If it has more events than an Exploration keeps, the oldest are forgotten.
 * The promise rejects if the file cannot be read at all, or if `signal` aborts.
 */
export async function openRun(path: string, options: OpenRunOptions = {}): Promise<OpenedRun> {
  const { progress = () => {}, signal } = options;
  const file = await openRegular(await realpath(path), "read");
  try {
    return await new Reading().read(file, progress, signal);
  } finally {
    await file.close();
  }
}

/** The source of a run: a file, or bytes in memory. */
interface RunSource {
  readonly stat: () => Promise<{ readonly size: number }>;
  readonly read: (
    into: Buffer,
    offset: number,
    length: number,
    position: number,
  ) => Promise<{ readonly bytesRead: number }>;
}

/** Opens a run from bytes that the caller has read already, for example from a zip file. */
export async function openRunIn(
  bytes: Uint8Array,
  { progress = () => {}, signal }: OpenRunOptions = {},
): Promise<OpenedRun> {
  const source: RunSource = {
    stat: async () => ({ size: bytes.length }),
    read: async (into, offset, length, position) => {
      const piece = bytes.subarray(position, position + length);
      into.set(piece, offset);
      return { bytesRead: piece.length };
    },
  };
  return new Reading().read(source, progress, signal);
}

class Reading {
  readonly #decoder = new TraceDecoder();
  readonly #pace = new Pace();
  #run: { readonly exploration: Exploration; readonly checker: Checker } | undefined;
  /**
   * The members that the first node names when it starts. We need them for version 1, which has no record
   * of the members.
   */
  #firstMembers: readonly Member[] = [];
  readonly #bookmarks: Bookmark[] = [];
  #lines = 0;
  #problem: RunProblem | undefined;

  async read(
    file: RunSource,
    progress: (share: number) => void,
    signal: AbortSignal | undefined,
  ): Promise<OpenedRun> {
    const { size } = await file.stat();
    const chunk = Buffer.alloc(chunkBytes);
    const characters = new StringDecoder("utf8");
    let [bytes, rest] = [0, ""];
    while (this.#problem === undefined) {
      signal?.throwIfAborted();
      const { bytesRead } = await file.read(chunk, 0, chunk.length, bytes);
      if (bytesRead === 0) break;
      bytes += bytesRead;
      rest = await this.#takeLines(rest + characters.write(chunk.subarray(0, bytesRead)), signal);
      progress(Math.min(bytes / size, 1));
    }
    if (this.#problem === undefined) this.#takeLast(rest + characters.end());
    return this.#opened();
  }

  /** Takes all whole lines, and answers the text after the last newline. */
  async #takeLines(text: string, signal: AbortSignal | undefined): Promise<string> {
    let start = 0;
    for (;;) {
      const end = text.indexOf("\n", start);
      if (end === -1) break;
      this.#take(text.slice(start, end));
      if (this.#problem !== undefined) return "";
      start = end + 1;
      if (!this.#pace.isOver) continue;
      await this.#pace.rest();
      signal?.throwIfAborted();
    }
    const rest = text.slice(start);
    // The decoder refuses such a long line, so we do not read the rest of it.
    if (rest.length > lineLimit) this.#take(rest);
    return rest;
  }

  /**
   * Takes the text after the last newline. A writer ends every line with a newline, so this may be only half
   * a line.
   */
  #takeLast(line: string): void {
    this.#take(line);
    const problem = this.#problem;
    if (problem?.kind !== "damaged" || this.#run === undefined) return;
    const text = `Line ${problem.line} is incomplete, as after a crash. The run ends before it.`;
    this.#problem = { ...problem, kind: "torn", text };
  }

  #take(line: string): void {
    this.#lines++;
    const event = this.#decoder.take(line);
    const [problem] = this.#decoder.problems;
    if (problem !== undefined) this.#problem = this.#told(problem);
    else if (event !== undefined) this.#follow(event);
    else {
      this.#note(this.#decoder.remark);
      this.#find(this.#decoder.finding);
    }
  }

  /** Notes a finding that was made while a student's program was recorded. */
  #find(finding: TraceFinding | undefined): void {
    const exploration = this.#run?.exploration;
    const at = exploration?.eventBefore(exploration.count);
    if (finding === undefined || exploration === undefined || at === undefined) return;
    const because = finding.because.flatMap((seq) => exploration.eventBefore(seq + 1) ?? []);
    exploration.note(importedFinding(finding, at, because));
  }

  /**
   * Adds a bookmark or the failure of a scenario. Findings of the checks are not in the file: the checks
   * run again and find them again.
   */
  #note(remark: TraceRemark | undefined): void {
    if (remark === undefined) return;
    const exploration = this.#run?.exploration;
    const seq = exploration?.count ?? this.#decoder.from?.seq ?? 0;
    const { by, text, details } = remark;
    const at = exploration?.eventBefore(seq);
    if (by === user) this.#bookmarks.push({ seq, text });
    else if (by === scenario && at !== undefined) {
      const cited = cite("scenario", "scenario");
      exploration?.note({ ...cited, certainty: "proved", text, details, at, because: [] });
    }
  }

  #follow(event: TraceEvent): void {
    if (event.seq === 0 && event.kind === "started") this.#firstMembers = event.members.map(named);
    const { exploration, checker } = (this.#run ??= this.#begun(event));
    try {
      exploration.take(event);
      checker.take(event);
    } catch (error) {
      // Every line was valid by itself, but together they describe something impossible.
      if (!(error instanceof InvariantViolation)) throw error;
      this.#problem = this.#told({ kind: "damaged", line: this.#lines, text: error.message });
    }
  }

  #begun(first?: TraceEvent) {
    const { about, from, landed } = this.#decoder;
    const exploration = new Exploration({ ...(from && { from }), landed });
    const isRecording = about?.run?.kind === "recording" || first?.kind === "testBegan";
    if (isRecording) {
      // The file has the findings of the recorder, which knew more than the trace tells. So our checks
      // add no findings here: they only say whether they hold.
      const checker = new Checker(checks, () => {}, observedKinds, from);
      return { exploration, checker };
    }
    const note = exploration.note.bind(exploration);
    return { exploration, checker: new Checker(checks, note, "everything", from) };
  }

  #opened(): OpenedRun {
    this.#decoder.end();
    const [first] = this.#decoder.problems;
    const problem = this.#problem ?? (first && this.#told(first)) ?? null;
    if (this.#run === undefined && this.#decoder.from !== undefined) this.#run = this.#begun();
    if (this.#run === undefined) {
      const text = "The file holds no event.";
      return { kind: "refused", problem: problem ?? { kind: "empty", line: this.#lines, text } };
    }
    const { exploration, checker } = this.#run;
    const about = this.#decoder.about ?? null;
    const members = about?.members ?? this.#firstMembers;
    const bookmarks = this.#bookmarks;
    const { verdicts } = checker;
    return { kind: "run", about, members, exploration, verdicts, bookmarks, problem };
  }

  #told({ kind, line, text }: TraceProblem): RunProblem {
    return { kind, line, text: sentences[kind](line, text, this.#run !== undefined) };
  }
}

function named(id: NodeId): Member {
  return { id, name: id.replace(/^n(?=\d+$)/, "node"), address: "" };
}

const sentences = {
  damaged: (line: number, reason: string, hasBegun: boolean) =>
    hasBegun
      ? `Line ${line} is damaged (${reason}). The run ends before it.`
      : `Line ${line} is damaged (${reason}). Nothing of the run can be shown without it.`,
  newer: (line: number, reason: string) => `Line ${line} begins ${reason}.`,
  foreign: (line: number) => `Line ${line} does not begin a run that Raft Lab has saved.`,
  empty: () => "The file is empty.",
};
