import type { Member } from "../../../cluster/index.ts";
import { InvariantViolation, type NodeId, type Timing } from "../../../raft/index.ts";
import {
  Checker,
  checks,
  observedEventKinds,
  type RuleVerdict,
} from "../../../rules/checks/index.ts";
import { citeRule, importedFinding, type Diagnosis, type Finding } from "../../../rules/index.ts";
import type { Bookmark, RunSink, RunSource } from "../../../run/index.ts";
import {
  isObservedByRunKind,
  parseDiagnosis,
  parseLogSummary,
  scriptEndAction,
  type LogSummary,
  type TraceEvent,
} from "../../../trace/index.ts";
import {
  lineLimit,
  TraceDecoder,
  type TraceFinding,
  type TraceMetadata,
  type TraceProblem,
  type TraceRemark,
} from "../codec/codec.ts";
import { scenarioSpeed } from "../../scenario/index.ts";
import { maxNamesInRun, NameLimits } from "./name-limits.ts";
import { diagnosis, gap, logs, scenario, user } from "./remark-authors.ts";

/** A saved run: a file, or bytes in memory. */
export interface RunFile {
  readonly name: string;
  readonly size: number;
  /** Fills the buffer from this position on. Returns the number of bytes; 0 at the end. */
  readonly read: (into: Uint8Array, position: number) => Promise<number>;
}

/** The header of the file and the verdicts of the checks, or the reason why it holds no run. */
export type SavedRunReadResult =
  | {
      readonly kind: "run";
      /** What the run is about. Traces of version 1 and of seeds do not say it. */
      readonly about: TraceMetadata | null;
      /** The verdict of each check, by the id of the check. */
      readonly verdicts: ReadonlyMap<string, RuleVerdict>;
      /** What is wrong with the file, such as why the run ends early; null if nothing is. */
      readonly problem: RunProblem | null;
    }
  | { readonly kind: "refused"; readonly problem: RunProblem };

export interface RunProblem {
  /**
   * `torn`: the last line is incomplete, as it is after a crash. `newer`: a later version of Raft Lab has
   * written the file. `foreign`: it is no trace. `tooLarge`: it names too many nodes or variables.
   */
  readonly kind: "damaged" | "torn" | "newer" | "foreign" | "empty" | "tooLarge";
  readonly line: number;
  /** A whole sentence. */
  readonly text: string;
}

/** The run in a `.rafttrace`, up to its end or to the first damaged line. */
export function savedSource(
  file: RunFile,
  progress: (share: number) => void,
): RunSource<SavedRunReadResult> {
  return {
    description: { about: null, recorded: "everything" },
    // Only the file tells which events the checks can rely on, so they run here.
    bringsFindings: true,
    feed: (into, signal) => new RunReader(into, signal).read(file, progress),
  };
}

/** A chunk takes less than a time slice, which leaves room for the garbage collector: nearly all that is read is kept. */
const chunkBytes = 16 * 1024;

const oneVote = "one-vote-per-term";

/** Up to release 0.5.0, only this line before `crashed` shows that a script has ended. */
const oldScriptEnd = "Raft Lab: The script has ended.";

class RunReader {
  readonly #decoder = new TraceDecoder();
  readonly #names = new NameLimits();
  readonly #into: RunSink;
  readonly #signal: AbortSignal;
  /** Exists from the beginning of the run on. */
  #checker: Checker | undefined;
  /** The number of events up to the line that is read. */
  #count = 0;
  /** The rules that nodes leave out, and their timing. */
  readonly #ignoring = new Set<string>();
  #timing: Timing | null = null;
  readonly #bookmarks: Bookmark[] = [];
  readonly #diagnoses: Diagnosis[] = [];
  readonly #missing: string[] = [];
  #logSummary: LogSummary | undefined;
  /** True if the file has a finding that proves two votes of a node in one term. */
  #hasTwoVotes = false;
  /** The texts of what the checks have found in the newest event. */
  readonly #foundNow = new Set<string>();
  #isAfterScriptEnd = false;
  #lines = 0;
  #problem: RunProblem | undefined;

  constructor(into: RunSink, signal: AbortSignal) {
    this.#into = into;
    this.#signal = signal;
  }

  async read(
    { name, size, read }: RunFile,
    progress: (share: number) => void,
  ): Promise<SavedRunReadResult> {
    const chunk = new Uint8Array(chunkBytes);
    // A byte order mark stays in the text: the decoder of the trace handles it.
    const characters = new TextDecoder("utf-8", { ignoreBOM: true });
    let [bytes, rest] = [0, ""];
    while (this.#problem === undefined) {
      this.#signal.throwIfAborted();
      const bytesRead = await read(chunk, bytes);
      if (bytesRead === 0) break;
      bytes += bytesRead;
      const text = characters.decode(chunk.subarray(0, bytesRead), { stream: true });
      rest = await this.#takeLines(rest + text);
      progress(Math.min(bytes / size, 1));
    }
    if (this.#problem === undefined) this.#takeLast(rest + characters.decode());
    return this.#end(name);
  }

  /** Takes all whole lines, and returns the text after the last newline. */
  async #takeLines(text: string): Promise<string> {
    let start = 0;
    for (;;) {
      const end = text.indexOf("\n", start);
      if (end === -1) break;
      this.#take(text.slice(start, end));
      if (this.#problem !== undefined) return "";
      start = end + 1;
      const resting = this.#into.rest();
      if (resting === undefined) continue;
      await resting;
      this.#signal.throwIfAborted();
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
    if (problem?.kind !== "damaged" || this.#checker === undefined) return;
    const text = `Line ${problem.line} is incomplete, as after a crash. The run ends before it.`;
    this.#problem = { ...problem, kind: "torn", text };
  }

  #take(line: string): void {
    this.#lines++;
    const event = this.#decoder.take(line);
    const [problem] = this.#decoder.problems;
    this.#problem = problem === undefined ? this.#excess(event) : this.#toRunProblem(problem);
    if (this.#problem !== undefined) return;
    if (event !== undefined) this.#follow(this.#asToday(event));
    else {
      this.#note(this.#decoder.remark);
      this.#find(this.#decoder.finding);
    }
  }

  /** The problem if the newest line names one node or variable too many. */
  #excess(event: TraceEvent | undefined): RunProblem | undefined {
    if (event === undefined) this.#names.takeBeginning(this.#decoder.about, this.#decoder.from);
    else this.#names.take(event);
    const { exceeded } = this.#names;
    if (exceeded === undefined) return undefined;
    const limit = `Raft Lab reads at most ${maxNamesInRun} different ${exceeded} in a run, and line ${this.#lines} names more.`;
    const text = this.#checker === undefined ? limit : `${limit} The run ends before it.`;
    return { kind: "tooLarge", line: this.#lines, text };
  }

  /** Notes a finding that was made while the run was recorded, unless the checks have found it again. */
  #find(finding: TraceFinding | undefined): void {
    if (finding === undefined || this.#checker === undefined) return;
    if (this.#foundNow.has(finding.text)) return;
    const imported = importedFinding(finding, this.#count - 1, finding.because);
    this.#hasTwoVotes ||= imported.rule === oneVote && imported.certainty === "proved";
    this.#into.note(imported);
  }

  /**
   * Adds a bookmark, a diagnosis or the failure of a scenario. Findings of the checks are not in the file: the checks
   * run again and find them again.
   */
  #note(remark: TraceRemark | undefined): void {
    if (remark === undefined) return;
    const hasBegun = this.#checker !== undefined;
    const seq = hasBegun ? this.#count : (this.#decoder.from?.seq ?? 0);
    const { by, text, details } = remark;
    if (by === user) this.#bookmarks.push({ seq, text });
    else if (by === gap) this.#missing.push(text);
    else if (by === logs) this.#logSummary = parseLogSummary(details);
    else if (by === diagnosis) {
      const read = parseDiagnosis(details);
      if (read !== undefined) this.#diagnoses.push(read);
    } else if (by === scenario && hasBegun) {
      const cited = citeRule("scenario", "scenario");
      this.#into.note({ ...cited, certainty: "proved", text, details, at: seq - 1, because: [] });
    }
  }

  #asToday(event: TraceEvent): TraceEvent {
    const followsScriptEnd = this.#isAfterScriptEnd;
    this.#isAfterScriptEnd = event.kind === "printed" && event.text === oldScriptEnd;
    if (event.kind === "crashed" && followsScriptEnd) return { ...event, action: scriptEndAction };
    // In version 3, the nodes of a played log appear as if they started, though no line says so.
    if (event.kind !== "appeared" || this.#decoder.about?.run?.kind !== "logs") return event;
    return { namedBy: "itself", ...event };
  }

  #follow(event: TraceEvent): void {
    const checker = (this.#checker ??= this.#begin(event));
    if (event.kind === "started") this.#seeNode(event);
    if (this.#foundNow.size > 0) this.#foundNow.clear();
    try {
      this.#into.take(event);
      this.#count = event.seq + 1;
      checker.take(event);
    } catch (error) {
      // Every line was valid by itself, but together they describe something impossible.
      if (!(error instanceof InvariantViolation)) throw error;
      this.#problem = this.#toRunProblem({
        kind: "damaged",
        line: this.#lines,
        text: error.message,
      });
    }
  }

  #seeNode(node: { readonly ignoring?: readonly string[]; readonly timing: Timing }): void {
    for (const rule of node.ignoring ?? []) this.#ignoring.add(rule);
    this.#timing = node.timing;
  }

  #begin(first?: TraceEvent): Checker {
    const { from, landed } = this.#decoder;
    const about = this.#about();
    // Version 1 has no record of the members. The first node names them when it starts.
    const isNamed = first?.seq === 0 && first.kind === "started";
    const members = about?.members ?? (isNamed ? first.members.map(named) : []);
    const kind = about?.run?.kind;
    const isObserved =
      (kind !== undefined && isObservedByRunKind[kind]) || first?.kind === "testBegan";
    const recorded = isObserved ? observedEventKinds : "everything";
    this.#into.describe({ about: about?.run ?? null, date: about?.date ?? null, recorded });
    this.#into.begin({ members, landed, isSaved: true, ...(from && { from }) });
    for (const state of from?.states.values() ?? []) this.#seeNode(state);
    // The file of an observed run has the findings of its source, which knew more than the trace tells. So
    // our checks add no findings to it: they only say whether they hold.
    const note = (finding: Finding): void => {
      if (isObserved) return;
      this.#foundNow.add(finding.text);
      this.#into.note(finding);
    };
    return new Checker(checks, note, recorded, from);
  }

  #end(name: string): SavedRunReadResult {
    this.#decoder.end();
    const [first] = this.#decoder.problems;
    let problem = this.#problem ?? (first && this.#toRunProblem(first)) ?? null;
    if (this.#decoder.from !== undefined && problem?.kind !== "tooLarge")
      this.#checker ??= this.#begin();
    if (this.#checker === undefined) {
      const text = "The file contains no events.";
      return { kind: "refused", problem: problem ?? { kind: "empty", line: this.#lines, text } };
    }
    const about = this.#about();
    problem ??= about?.date === this.#decoder.about?.date ? null : impossibleDate;
    const timing = about?.run?.kind === "scenario" ? this.#timing : null;
    this.#into.describe({
      file: { name, problem: problem?.text ?? null },
      ignoring: [...this.#ignoring],
      bookmarks: this.#bookmarks,
      ...(this.#diagnoses.length > 0 && { diagnoses: this.#diagnoses }),
      ...(this.#missing.length > 0 && { missing: this.#missing }),
      ...(this.#logSummary && { logSummary: this.#logSummary }),
      ...(timing && { speed: scenarioSpeed(timing) }),
    });
    const verdicts = new Map(this.#checker.verdicts);
    // The check takes every RequestVote for a vote of its sender, and a vote's term from the reply. Neither
    // is certain in a student's program, so the recorder's own finding decides.
    const kind = about?.run?.kind;
    const isUnproved = (kind === "recording" || kind === "ownNodes") && !this.#hasTwoVotes;
    if (isUnproved && verdicts.get(oneVote)?.kind === "broken")
      verdicts.set(oneVote, { kind: "holds" });
    return { kind: "run", about, verdicts, problem };
  }

  /** What the file says about the run, without a date that no calendar has. */
  #about(): TraceMetadata | null {
    const { about = null } = this.#decoder;
    return about !== null && (about.date ?? 0) > lastDate ? { ...about, date: null } : about;
  }

  #toRunProblem({ kind, line, text }: TraceProblem): RunProblem {
    return { kind, line, text: sentences[kind](line, text, this.#checker !== undefined) };
  }
}

/** The end of the year 9999, in any time zone. */
const lastDate = Date.UTC(9999, 11, 31);

const impossibleDate: RunProblem = {
  kind: "damaged",
  line: 2,
  text: "The file gives an impossible date for the run, so the run is shown without a date.",
};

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
