import { textOfBytes } from "../../../../platform/index.ts";
import { fileKindOfName } from "../../../../sources/file-text/index.ts";
import {
  CannotUnpack,
  countLineEnds,
  embeddedFiles,
  embeddedRunName,
  embeddedTaskRunName,
  embedFileAsHtml,
  embedLimits,
  milestonesIn,
  omittedFilesMarkerHtml,
  parsePartFileName,
  partsToDrop,
  type EmbeddedFile,
  type OpenedHistoryPart,
} from "../../../../sources/saved/index.ts";
import { answersFileName, includesAllAnswers, readAnswers } from "../../answers/index.ts";
import { runWithoutPaths } from "../without-paths.ts";
import type { EarlierTaskRun, OriginalFiles } from "./read-report-source.ts";

/** What an HTML report embeds, so that it can be marked and opened without any other file. */
export interface ReportAttachments {
  /** A hidden element for each file, and one more if files are missing beside the answers. */
  readonly elements: readonly string[];
  /** Sentences about what the report cannot embed. */
  readonly leftOut: readonly string[];
}

interface FilesToEmbed extends OriginalFiles {
  readonly answers?: string | undefined;
  /** The history of the cluster, if there is no single run. */
  readonly parts?: readonly OpenedHistoryPart[];
  readonly earlierTasks?: readonly EarlierTaskRun[];
}

/**
 * Packs the answers, the node files and the run, as far as they fit. The node files go all or not at all, because
 * a part of them could look like a broken rule. The limit for the answers is far below the room.
 */
export async function embedAttachments(
  { files, run, hasOtherLogs, answers, parts = [], earlierTasks = [] }: FilesToEmbed,
  room: number = embedLimits.pageBytes,
): Promise<ReportAttachments> {
  const ofAnswers =
    answers === undefined ? [] : [await embedFileAsHtml(answersFileName, Buffer.from(answers))];
  const ofNodes = await packed(files, room - lengthOf(ofAnswers));
  const left = room - lengthOf([...ofAnswers, ...(ofNodes ?? [])]);
  const text = await run?.();
  const ofRun =
    text === undefined
      ? []
      : text === null
        ? null
        : await packed(new Map([[embeddedRunName, runWithoutPaths(text)]]), left);
  const ofHistory = await packedHistory(parts, left);
  const ofTasks = await packedTasks(earlierTasks, left - lengthOf(ofRun ?? []));
  const leftOut = [
    ofTasks === null && "The runs of the earlier tasks are too long to be packed into this report.",
    ofHistory.length < parts.length &&
      "Not all runs fit into this report. Hand in the cluster's folder, too.",
    ofNodes === null &&
      "The node files are too large to be packed into this report. Hand them in separately.",
    ofRun === null &&
      "The run is too long to be packed into this report. Save it, and hand it in separately.",
    hasOtherLogs &&
      "The logs of other programs are not packed into this report. Hand them in separately.",
  ].filter((each) => each !== false);
  // Otherwise the marking would take this for a report that was written without a cluster.
  const lack = answers !== undefined && leftOut.length > 0 ? [omittedFilesMarkerHtml] : [];
  return {
    elements: [
      ...(ofRun ?? []),
      ...ofHistory,
      ...(ofTasks ?? []),
      ...(ofNodes ?? []),
      ...ofAnswers,
      ...lack,
    ],
    leftOut,
  };
}

/** Null unless all fit. */
async function packedTasks(
  tasks: readonly EarlierTaskRun[],
  room: number,
): Promise<readonly string[] | null> {
  const runs = new Map<string, string>();
  for (const { task, text } of tasks) {
    const run = await text();
    if (run === null) return null;
    runs.set(embeddedTaskRunName(task), runWithoutPaths(run));
  }
  return await packed(runs, room);
}

/** Packs the parts that fit, at least those with the milestones or none. Open Run shows the first of them. */
async function packedHistory(
  parts: readonly OpenedHistoryPart[],
  room: number,
): Promise<readonly string[]> {
  const all = [];
  for (const { file, content } of parts) {
    const text = runWithoutPaths(textOfBytes(content));
    const element = await embedFileAsHtml(file.name, Buffer.from(text));
    all.push({ element, bytes: element.length, milestones: milestonesIn(content) });
  }
  const dropped = partsToDrop(all, { bytes: room, parts: Infinity });
  const kept = all.filter((part) => !dropped.includes(part));
  const first = kept.find(({ milestones }) => milestones.includes("crash")) ?? kept.at(-1);
  const elements = kept
    .toSorted((one, other) => Number(other === first) - Number(one === first))
    .map(({ element }) => element);
  return lengthOf(elements) > room ? [] : elements;
}

/** Null if the files need more than `room` characters, or if a reader would refuse them. */
async function packed(
  files: ReadonlyMap<string, string>,
  room: number,
): Promise<readonly string[] | null> {
  const elements: string[] = [];
  let lines = 0;
  for (const [name, text] of files) {
    const bytes = Buffer.from(text);
    lines += countLineEnds(bytes);
    if (bytes.length > embedLimits.fileBytes || lines > embedLimits.lines) return null;
    elements.push(await embedFileAsHtml(name, bytes));
    if (lengthOf(elements) > room) return null;
  }
  return elements;
}

function lengthOf(elements: readonly string[]): number {
  return elements.reduce((sum, { length }) => sum + length, 0);
}

/** Whether the runs and the node output in a new report go on from those in an old one. */
export async function continuesOldReport(html: string, old: string): Promise<boolean> {
  const files = embeddedFiles(Buffer.from(html));
  const oldFiles = embeddedFiles(Buffer.from(old));
  const reached = new Set(await milestonesOf(files));
  if (!(await milestonesOf(oldFiles)).every((each) => reached.has(each))) return false;
  for (const before of oldFiles) {
    const { name } = before;
    if (name !== embeddedRunName && fileKindOfName(name) !== "nodeOutput") continue;
    const now = files.find((each) => each.name === name);
    const [earlier, later] = [await textOf(before), now && (await textOf(now))];
    if (earlier === undefined || later === undefined) return false;
    // Two files of the same run differ in their first lines, but not in their events.
    const parts = name === embeddedRunName ? outerEventsOf(earlier) : [earlier];
    if (!parts.every((part) => later.includes(part))) return false;
  }
  return true;
}

/** The milestones in the embedded parts of a history, each with its cluster. */
async function milestonesOf(files: readonly EmbeddedFile[]): Promise<readonly string[]> {
  const found: string[] = [];
  for (const file of files) {
    const cluster = parsePartFileName(file.name)?.cluster;
    if (cluster === undefined) continue;
    const content = Buffer.from((await textOf(file)) ?? "");
    found.push(...milestonesIn(content).map((milestone) => `${cluster} ${milestone}`));
  }
  return found;
}

/** Whether a new report has all the moves and answers that an old one embeds. */
export async function preservesPracticeAnswers(html: string, old: string): Promise<boolean> {
  const before = await practiceIn(old);
  if (before === undefined) return true;
  const now = await practiceIn(html);
  return now !== undefined && includesAllAnswers(now, before);
}

async function practiceIn(html: string) {
  const file = embeddedFiles(Buffer.from(html)).find(({ name }) => name === answersFileName);
  const read = readAnswers((file && (await textOf(file))) ?? "");
  return read.kind === "answers" ? read.answers : undefined;
}

function outerEventsOf(trace: string): readonly string[] {
  const starts = [trace.indexOf('\n{"seq":'), trace.lastIndexOf('\n{"seq":')];
  return starts.map((start) => trace.slice(start, trace.indexOf("\n", start + 1)));
}

async function textOf({ unpack }: EmbeddedFile): Promise<string | undefined> {
  try {
    return textOfBytes(await unpack());
  } catch (error) {
    if (error instanceof CannotUnpack) return undefined;
    throw error;
  }
}
