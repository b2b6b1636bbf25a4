import { basename, posix } from "node:path";
import { textOfBytes } from "../../../../platform/index.ts";
import { isNotFoundError, readRegular } from "../../../../platform/node/index.ts";
import {
  CannotUnpack,
  embeddedFiles,
  embeddedRunName,
  embedLimits,
  openClusterHistory,
  openRunFromBytes,
  selectClusterHistoryFiles,
} from "../../../../sources/saved/index.ts";
import type { MarkedRequirement, Task } from "../../marking/index.ts";
import { markSubmission } from "../../marking/node/index.ts";
import { fieldsIn, normalizeQuestion } from "../../report/index.ts";
import { clusterIdInReport, isDraftReport } from "../../report/node/index.ts";
import { asksAboutCatchUp, lacksCatchUp, type CatchUp } from "../catch-up.ts";
import { ClusterRuns } from "../cluster-runs.ts";
import { isOfOtherCluster, type LabProgress } from "../progress.ts";

/** Reads the lab's report or its draft. `cluster` is the one in the folder of the nodes. */
export async function readReportProgress(
  path: string,
  task: Task,
  cluster: string | undefined,
): Promise<Pick<LabProgress, "report" | "answers">> {
  const bytes = await readRegular(path, embedLimits.fileBytes).catch((error: unknown) => {
    if (isNotFoundError(error)) return null;
    throw error;
  });
  const html = bytes ? textOfBytes(bytes) : "";
  const fields = fieldsIn(html);
  const answers = fields
    .filter(({ kind, text }) => kind === "answer" || (kind === "earlierAnswer" && text !== ""))
    .map((field) => ({ question: field.label, answer: field.text, cluster: field.cluster }));
  if (!bytes || fields.length === 0 || isDraftReport(html)) return { report: null, answers };
  const asked = fields.filter(({ kind }) => kind === "answer");
  const questions = new Set(answers.map(({ question }) => question));
  // A report that could not carry its run is marked by hand and has no total, but its practice earns points.
  const { requirements } = await markSubmission(path, task);
  const reported = await clusterIdInReport(embeddedFiles(bytes));
  const report = {
    name: basename(path),
    points: requirements.reduce((sum, { points }) => sum + points, 0),
    met: requirements.filter(({ verdict }) => verdict === "met").map(({ id }) => id),
    lacksCatchUp: lacksCatchUp("entries", await catchUpInReport(bytes, requirements, task)),
    isOfEarlierCluster: cluster !== undefined && reported !== undefined && reported !== cluster,
    hasName: fields.some(({ kind, text }) => kind === "name" && text !== ""),
    unanswered: asked.filter(({ text }) => text === "").length,
    unconfirmed: asked.flatMap((field, at) =>
      isOfOtherCluster(field, reported ?? cluster) ? { number: at + 1, question: field.label } : [],
    ),
    hasQuestions: task.questions.every((question) => questions.has(normalizeQuestion(question))),
  };
  return { report, answers };
}

/** Undefined if no question asks about it, if the report has no entry on every node, or if its runs cannot show it. */
export async function catchUpInReport(
  html: Uint8Array,
  requirements: readonly MarkedRequirement[],
  task: Task,
): Promise<CatchUp | undefined> {
  const hasEntries = requirements.some(({ id, verdict }) => id === "entries" && verdict === "met");
  if (!hasEntries || !asksAboutCatchUp(task)) return undefined;
  try {
    const files = embeddedFiles(html).map(({ name, bytes, unpack }) => {
      return { name: posix.basename(name), bytes, read: unpack };
    });
    const { parts } = await openClusterHistory(selectClusterHistoryFiles(files, undefined));
    if (parts.length > 0)
      return ClusterRuns.of(parts.map((part) => ({ ...part, file: part.file.name }))).catchUp;
    const run = files.find(({ name }) => name === embeddedRunName);
    const opened = run === undefined ? null : await openRunFromBytes(await run.read());
    // The list does not ask a student's own nodes to catch up.
    if (opened?.kind !== "run" || opened.history.isObserved) return undefined;
    return ClusterRuns.of([{ file: embeddedRunName, opened }]).catchUp;
  } catch (error) {
    if (error instanceof CannotUnpack) return undefined;
    throw error;
  }
}
