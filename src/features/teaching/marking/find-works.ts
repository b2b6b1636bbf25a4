import { storyFolderName } from "../../../cluster/index.ts";
import { textOfBytes } from "../../../platform/index.ts";
import { runFoldersName } from "../../../platform/node/index.ts";
import { fileKindOfName, nodeOfFileName } from "../../../sources/file-text/index.ts";
import { LabFolder } from "../../../sources/node-files/index.ts";
import type { LineForm } from "../../../sources/other-logs/index.ts";
import { hasOmittedFiles, htmlOfReport } from "../../../sources/saved/index.ts";
import { checkSubmission, type SubmissionEvidence } from "./check-submission.ts";
import { doubtAboutRuns } from "./evidence/findings.ts";
import { isSavedRunFile } from "./file-types.ts";
import { isOfEarlierAttempt } from "./group-submissions.ts";
import { formatTruncatedList } from "./reading/unmarkable-reason.ts";
import { gatherNodeFiles, type GatheredFiles } from "./reading/gather-node-files.ts";
import type { SubmissionListing } from "./reading/listing.ts";
import { foldersWithNodes, isDiscardedFile } from "./reading/node-folders.ts";
import { extractReportFiles, findReportCandidates } from "./reading/reports.ts";
import {
  folderOf,
  isBelow,
  joinSubmissionPath,
  problemText,
  submissionFileName,
  type SubmissionFile,
} from "./reading/submission-file.ts";
import { readSubmissionContents } from "./reading/submission.ts";
import type { Task } from "./task.ts";
import { pointsOf, workOf, type Work } from "./work.ts";

/** The works of a submission, and the account of its files. */
export interface FoundWorks {
  readonly works: readonly Work[];
  /** The paths of the files that were read whole. */
  readonly read: ReadonlySet<string>;
  /** The runs, reports and clusters that could not be read whole. Each of them may be the best work. */
  readonly damaged: readonly string[];
  /** A sentence for each file that could not be read, or only in part. */
  readonly problems: readonly string[];
}

/** Nobody hands in more. docs/marking-reference.md lists this limit, too. */
const maxClusters = 20;

/** Marks each cluster, saved run and report of a submission by itself. */
export async function findWorks(
  listing: SubmissionListing,
  task: Task,
  forms: readonly LineForm[],
): Promise<FoundWorks> {
  const finder = new WorkFinder(listing, task, forms);
  let rest = listing.files.filter(({ reportForm }) => reportForm === undefined);
  for (let count = 0; rest.some(count === 0 ? Boolean : mayBeginWork); count++) {
    if (count === maxClusters) {
      finder.problems.push(`Only ${maxClusters} clusters and runs were marked.`);
      finder.damaged.push(...rest.filter(mayBeginWork).map(({ path }) => path));
      break;
    }
    const left = await finder.takeCluster(rest, count === 0);
    if (left.length === rest.length) break;
    rest = left;
  }
  for (const page of findReportCandidates(listing.files)) await finder.takeReport(page);
  return finder;
}

/** Once a work is found, a student's notes do not count as the log of another one. */
function mayBeginWork(file: SubmissionFile): boolean {
  const name = submissionFileName(file);
  const isOfNode = nodeOfFileName(name) !== null || file.contentKind === "log";
  return isOfNode || isRun(file) || /\.(?:log|out)(?:\.gz)?$/i.test(name);
}

function isRun({ path, contentKind }: SubmissionFile): boolean {
  return isSavedRunFile(path) || contentKind === "run";
}

class WorkFinder implements FoundWorks {
  readonly works: Work[] = [];
  readonly read = new Set<string>();
  readonly damaged: string[] = [];
  readonly problems: string[] = [];
  readonly #listing: SubmissionListing;
  readonly #task: Task;
  readonly #forms: readonly LineForm[];

  constructor(listing: SubmissionListing, task: Task, forms: readonly LineForm[]) {
    [this.#listing, this.#task, this.#forms] = [listing, task, forms];
  }

  /** Marks the largest cluster among these files, with the largest saved run. Returns the files of the other works. */
  async takeCluster(files: readonly SubmissionFile[], isFirst: boolean): Promise<SubmissionFile[]> {
    const plain = await this.#check(files, null);
    const gathered = gatherNodeFiles(files);
    const guess = gathered && (await this.#check(gathered.files, null));
    const gain = guess?.work ? pointsOf(guess.work) - (plain.work ? pointsOf(plain.work) : 0) : -1;
    // A wrong guess must not cost points, so it counts only if it earns more.
    const work =
      gathered && guess?.work && gain > 0 ? asSubmitted(guess.work, gathered) : plain.work;
    const ofGuess = gain < 0 ? [] : (guess?.read ?? []);
    const read = [
      ...plain.read,
      ...ofGuess.map((path) => gathered?.submittedPaths.get(path) ?? path),
    ];
    for (const path of read) this.read.add(path);
    this.damaged.push(...plain.damaged);
    const isOnlyNotes = !isFirst && read.length === 0;
    const folder = foldersWithNodes(files)[0]?.path ?? plain.folder;
    if (work !== undefined && !isOnlyNotes) {
      const isBeside = (file: SubmissionFile) => folderOf(file) === (folder ?? work.folder);
      const logs = files.filter(
        (file) => file.contentKind === "log" && (read.includes(file.path) || isBeside(file)),
      );
      const hasOthers = logs.some(({ path }) => !read.includes(path));
      const doubt = work.doubt ?? (hasOthers ? await this.#doubtAmong(logs) : undefined);
      this.works.push({ ...work, doubt });
    }
    const isTaken = (file: SubmissionFile) =>
      this.read.has(file.path) ||
      this.damaged.includes(file.path) ||
      (folderOf(file) === folder && !isRun(file)) ||
      (folder !== undefined && folderOf(file) === joinSubmissionPath(folder, storyFolderName)) ||
      (work !== undefined && isSuperseded(file, work));
    return files.filter((file) => !isTaken(file));
  }

  /** The marks rest on the logs whose names tell their nodes. Another log beside them may be of the same run. */
  async #doubtAmong(logs: readonly SubmissionFile[]): Promise<string | undefined> {
    const lab = new LabFolder();
    for (const file of logs) {
      const name = submissionFileName(file);
      const bytes = await file.read().catch(() => new Uint8Array());
      lab.set(fileKindOfName(name) === "log" ? name : file.path, textOfBytes(bytes), "detectedLog");
    }
    return doubtAboutRuns(lab, this.#task);
  }

  async takeReport(page: SubmissionFile): Promise<void> {
    let isWhole = false;
    try {
      const bytes = await page.read();
      const read = () => Promise.resolve(bytes);
      const embedded = await extractReportFiles({ ...page, read }, this.#listing.budget);
      let failures = 0;
      const watched = embedded.map((file) => ({
        ...file,
        read: () =>
          file.read().catch((error: unknown) => {
            failures++;
            throw error;
          }),
      }));
      const { work, damaged } = await this.#check(watched, page);
      const html = htmlOfReport(bytes);
      const isCut = html.includes("<html") && !html.includes("</html>");
      if (isCut && page.reportForm === "html") this.problems.push(`${page.path} is cut short.`);
      isWhole = !isCut && failures + damaged.length === 0 && !hasOmittedFiles(bytes);
      if (work === undefined) return;
      this.works.push({ ...work, isWholeReport: isWhole });
      if (isWhole) this.read.add(page.path);
    } catch (error) {
      this.problems.push(problemText(error));
    } finally {
      if (!isWhole && page.reportForm === "html") this.damaged.push(page.path);
    }
  }

  async #check(files: readonly SubmissionFile[], page: SubmissionFile | null) {
    const task = this.#task;
    const needsRun = (evidence: SubmissionEvidence) =>
      checkSubmission(evidence, task).requirements.some(({ verdict }) => verdict !== "met");
    try {
      const contents = await readSubmissionContents(files, {
        needsRun,
        // A saved run may be another student's. That of a report is the run of its files.
        readsEachRun: page === null,
        forms: this.#forms,
        budget: this.#listing.budget,
      });
      const { lab, run, clusterHistory = [], problems, read, damaged } = contents;
      this.problems.push(...problems);
      const hasWork = lab !== null || run !== null || clusterHistory.length > 0;
      const work = hasWork ? workOf(contents, page?.path ?? null, task) : undefined;
      return { work, read, damaged, folder: lab === null ? undefined : contents.folder };
    } catch (error) {
      this.problems.push(problemText(error));
      return { work: undefined, read: [], damaged: [], folder: undefined };
    }
  }
}

/** Of a student's attempts, discarded clusters and runs of own nodes, only the first that was found is marked. */
function isSuperseded(file: SubmissionFile, { folder }: Work): boolean {
  if (isOfEarlierAttempt(file.path)) return true;
  const steps = file.path.split("/");
  const at = steps.indexOf(isDiscardedFile(file) ? "earlier" : runFoldersName);
  return at !== -1 && isBelow(folder, steps.slice(0, at).join("/"));
}

/** Leads from each reason to the file that the student has handed in, and tells the teacher what was guessed. */
function asSubmitted(work: Work, { submittedPaths }: GatheredFiles): Work {
  const requirements = work.requirements.map((each) => {
    const { place } = each;
    return {
      ...each,
      place: place && { ...place, file: submittedPaths.get(place.file) ?? place.file },
    };
  });
  const moves = Array.from(submittedPaths, ([path, submitted]) => `${submitted} as ${path}`);
  const remark = `Some node files seem to be renamed or moved. Raft Lab read ${formatTruncatedList(moves)}.`;
  return { ...work, requirements, remarks: [...work.remarks, remark] };
}
