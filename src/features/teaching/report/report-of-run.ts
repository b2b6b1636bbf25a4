import type { RuleVerdict } from "../../../rules/checks/index.ts";
import type { Member } from "../../../cluster/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import type { History } from "../../../run/history/index.ts";
import type { FolderView } from "../../../sources/node-files/index.ts";
import { createNameLookup, type FormatContext } from "../../../views/wording/sentences/index.ts";
import type { TraceMetadata } from "../../../sources/saved/index.ts";
import { unobservedStateNote } from "../../../views/wording/index.ts";
import { catchUpTopic } from "./catch-up-sections.ts";
import { withNamesOfRun } from "./log-lags.ts";
import type { Report, ReportLabels, Section } from "./model.ts";
import { nodeFilesFromRun, storedNodeFiles } from "./node-files.ts";
import { observedCatchUpTopic } from "./observed-catch-up-section.ts";
import { partitionTopic } from "./partition-section.ts";
import { outageTopic } from "./outage-section.ts";
import { appendixSection, inOrderOfTime, inReadingOrder } from "./outline.ts";
import {
  formatTimeInRun,
  startsWithSavedState,
  type ReportedPart,
  type RunPart,
} from "./run-parts.ts";
import { FigureRenderer, type DrawPicture } from "./figure-renderer.ts";
import { questionsSection } from "./questions.ts";
import {
  clusterSection,
  entriesSections,
  filesSection,
  firstElectionTopic,
  historySections,
  leaderChangeTopic,
  omissionsSection,
  outputSections,
  paragraph,
  type ReportContext,
} from "./run-sections.ts";
import { scriptSections } from "./script-sections.ts";
import { collectReportDetails, type ReportDetails } from "./report-details.ts";
import { formatRunSummary } from "./summary.ts";
import { findingsBlocks } from "./tables.ts";
import { reportContentByTask, type RunReportContent } from "./content-by-task.ts";
import { QuotedOutput } from "./quoted-output.ts";
import { stopwatchText } from "./time-texts.ts";

/** A run, and the other data that its report needs. */
export interface RunToReport {
  readonly history: History;
  /** The members of the cluster before the first event. */
  readonly members: readonly Member[];
  readonly about: Pick<TraceMetadata, "date" | "run"> | null;
  /** The verdict of each check, by the id of the check. */
  readonly verdicts: ReadonlyMap<string, RuleVerdict>;
  /** The files that the nodes have on disk now; null if there are none any more. */
  readonly files: FolderView | null;
  /** A sentence that says what is wrong with the run's file; null if all of it could be read. */
  readonly problem: string | null;
  /** Sentences about what the source of the run could not read or check. */
  readonly missing?: readonly string[];
  /** What a comparison of the files has found. */
  readonly contradictions?: readonly Section[];
  /** In the raftos lab: the runs of the tasks before this one. `files` has their scripts' files, too. */
  readonly earlierTasks?: readonly {
    readonly task: number;
    readonly run: Omit<RunToReport, "files">;
  }[];
  /** All runs that the cluster has saved in its folder. The fields above are then those of the last part. */
  readonly saved?: {
    readonly parts: readonly RunPart[];
    /** True if something came after the last part. */
    readonly lacksEnd: boolean;
  };
}

export interface ReportOptions {
  readonly title?: string;
  readonly name?: string;
  /** The teacher's questions. If there are any, they replace ours. */
  readonly questions?: readonly string[];
  /** The section with the student's puzzles and practice questions. */
  readonly practice?: Section;
  /** Sentences about files that the report should embed, but cannot. */
  readonly leftOut?: readonly string[];
  readonly draw: DrawPicture;
}

/** Makes the report of a run that was recorded event by event. */
export function reportOfRun(run: RunToReport, options: ReportOptions): Report {
  const { title, name, questions = [], leftOut = [] } = options;
  const { about } = run;
  const content = reportContentByTask(run, (each) => runContent(each, options));
  const sections = [
    questionsSection(questions),
    ...content.sections,
    ...(options.practice === undefined ? [] : [options.practice]),
    omissionsSection([...content.leftOut, ...leftOut]),
  ] satisfies readonly Section[];
  return {
    title: title ?? "Raft lab report",
    name: name ?? null,
    date: about === null || about.date === null ? null : dateText(about.date),
    summary: content.summary,
    labels: reportLabels(),
    sections: inReadingOrder(sections),
  };
}

function runContent(run: RunToReport, { draw }: ReportOptions): RunReportContent {
  const { history, members: first, about, saved } = run;
  const details = collectReportDetails(partsToReport(run), saved?.lacksEnd ?? false);
  const format = { nameOf: namesIn(details) };
  const members = history.membersAt(details.to, first);
  const isOfScripts = about?.run?.kind === "ownNodes" && about.run.wire === "raftos";
  const figures = new FigureRenderer({
    history,
    members: first,
    format,
    draw,
    about: isOfScripts ? about.run : null,
  });
  const nodeOutputs = new QuotedOutput(details, format, isOfScripts);
  const context: ReportContext = { details, members, nodeOutputs, figures, format };
  const onDisk = run.files === null ? [] : storedNodeFiles(withNamesOfRun(run.files, members));
  const files =
    onDisk.length > 0 || history.isObserved ? onDisk : nodeFilesFromRun(details, members);
  const topics = inOrderOfTime([
    firstElectionTopic(context),
    leaderChangeTopic(context),
    outageTopic(context),
    partitionTopic(context),
    about?.run?.kind === "ownNodes" ? observedCatchUpTopic(context) : catchUpTopic(context),
  ]);
  const sections: readonly Section[] = [
    clusterSection(context, about?.run ?? null, saved !== undefined),
    ...topics.flatMap((topic) => topic.sections),
    ...outputSections(context, run.files),
    ...(about?.run?.kind === "ownNodes" && run.files !== null
      ? scriptSections(run.files, context)
      : []),
    ...historySections(context),
    ...entriesSections(context),
    filesSection(files),
    {
      kind: "rules",
      heading: "The rules of Raft",
      blocks: findingsBlocks(details, run.verdicts, format),
    },
    ...(run.contradictions ?? []),
    // This comes last, because it counts the lines that the other sections quote.
    unquotedOutputSection(context),
  ];
  return {
    sections,
    summary: formatRunSummary(details, topics, about?.run ?? null, run.missing ?? [], format),
    leftOut: leftOutTexts(run, context),
  };
}

function namesIn({ parts }: ReportDetails): FormatContext["nameOf"] {
  const newcomer = (node: NodeId) =>
    parts.flatMap(({ history }) => history.newcomer(node) ?? [])[0];
  return createNameLookup(
    parts.flatMap(({ members }) => members),
    { newcomer },
  );
}

/** A live cluster may have run before its first run that we have. In any other run, the nodes are new. */
function partsToReport({ history, members, about, saved }: RunToReport): readonly RunPart[] {
  const [first = { history, members, run: 1, isAfterGap: false }, ...later] = saved?.parts ?? [];
  const hasPast =
    about?.run?.kind === "live" &&
    (first.history.start.seq > 0 || startsWithSavedState(first.history));
  return [{ ...first, isAfterGap: first.isAfterGap || hasPast }, ...later];
}

const maxGaps = 6;

/** Says where the history has gaps. */
function gapTexts({ parts, last, gaps }: ReportDetails): readonly string[] {
  const when = (part: ReportedPart, seq: number) => {
    return formatTimeInRun({ part, time: part.history.timeAt(seq) });
  };
  const texts = parts.flatMap((part, at) => {
    const before = parts[at - 1];
    if (!part.isAfterGap) return [];
    if (before !== undefined) {
      const [from, to] = [when(before, before.to), when(part, part.from)];
      return `What happened between ${from} and ${to} was not kept.`;
    }
    return part.from === 0
      ? "The cluster has run before, but those runs are missing here."
      : `The report begins at ${when(part, part.from)}. It does not show the earlier part of the run.`;
  });
  return [
    ...texts.slice(0, maxGaps),
    ...(texts.length > maxGaps ? ["There are more such gaps."] : []),
    ...(gaps > last.gaps
      ? [
          `What happened after ${when(last, last.to)} was not kept. The report ends there, but it shows the node files as they are now.`,
        ]
      : []),
  ];
}

/** Says what the run contains that the report does not show, and where to find it. */
function leftOutTexts(
  { about, problem, missing = [], contradictions = [] }: RunToReport,
  { details }: ReportContext,
): readonly string[] {
  const texts: string[] = [];
  if (problem !== null) texts.push(problem);
  texts.push(...missing);
  if (about?.run?.kind === "ownNodes" && contradictions.length === 0)
    texts.push(unobservedStateNote());
  const { start } = details.history;
  texts.push(...gapTexts(details));
  if (
    details.gaps === 0 &&
    details.parts.length === 1 &&
    start.seq > 0 &&
    details.from === start.seq
  ) {
    const time = stopwatchText(start.time);
    texts.push(`The report begins at ${time}. It does not show the earlier part of the run.`);
  }
  const { length } = details.history.timeline.chapters;
  if (length > 1)
    texts.push(`The recording contains ${length} tests. This report is about one of them.`);
  return texts;
}

function unquotedOutputSection({ nodeOutputs }: ReportContext): Section {
  const { shown, all } = nodeOutputs.counts;
  const texts: string[] = [];
  if (nodeOutputs.hasHarmlessErrors) {
    texts.push(
      "The node output leaves out a harmless AttributeError, which raftos prints from Python 3.8 on when a follower applies an entry.",
    );
  }
  if (shown < all) {
    texts.push(
      `The report shows ${shown} of the ${all} lines of node output. Open the run in Raft Lab to read them all.`,
    );
  }
  return appendixSection("nodeOutput", "The rest of the node output", texts.map(paragraph));
}

export function reportLabels(): ReportLabels {
  return {
    language: "en",
    name: "Name",
    date: "Date",
    studentNumber: "Student number",
    figure: "Figure",
    important: "important",
    answer: "Answer",
    summary: "Summary",
    appendix: "Appendix",
    hint: "To fill in this report, open it in VS Code with Raft Lab, which saves your name and answers in the file. A browser only shows and prints it.",
  };
}

/** The date in the time zone of this computer, such as `2026-12-19`. */
export function dateText(date: number): string {
  const local = new Date(date - new Date(date).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 10);
}
