import { join, resolve } from "node:path";
import { textOfBytes } from "../../../../platform/index.ts";
import { readRegular, listFolder } from "../../../../platform/node/index.ts";
import { nodeOfFileName, isIgnoredName } from "../../../../sources/file-text/index.ts";
import { linesFileName, readFileStart } from "../../../../sources/node-files/disk/index.ts";
import { answerLimits, holdsAnswers, isAnswersFile } from "../../answers/index.ts";
import { isJsonName, isReportBackup } from "../file-types.ts";
import { isTaskFile } from "../is-task-file.ts";
import {
  groupSubmissions,
  type ClassFolderEntry,
  type SubmissionInput,
} from "../group-submissions.ts";
import { detectContent } from "../reading/detect-content.ts";
import { parseGradescopeNames } from "../student-names.ts";
import { parseCourseSiteFileNames } from "../course-site-file-names.ts";
import { isResultsBackup } from "./write-results.ts";

export interface ClassFolder {
  readonly inputs: readonly SubmissionInput[];
  readonly entries: readonly ClassFolderEntry[];
  /** The files that belong to nobody. */
  readonly strays: readonly string[];
  /** Names everything in the folder that is in no submission. */
  readonly notes: readonly string[];
}

/**
 * Finds the submissions in the folder of a class. `known` are the teacher's own files and folders.
 *
 * @throws the error of the file system if the folder cannot be read
 */
export async function readClassFolder(
  folder: string,
  known: readonly string[],
): Promise<ClassFolder> {
  const isKnown = (name: string) => {
    const path = resolve(folder, name);
    return known.some((each) => path === each || isResultsBackup(path, each));
  };
  const entries = (await listFolder(folder))
    .filter(({ name }) => !isOfSystem(name) && !isOfMarking(name) && !isKnown(name))
    .map((entry): ClassFolderEntry => ({
      name: entry.name,
      kind: entry.isSymbolicLink() ? "link" : entry.isDirectory() ? "folder" : "file",
    }));
  // Some course sites write a dot for a person without a first name.
  const isHidden = ({ name }: ClassFolderEntry) =>
    isIgnoredName(name) && parseCourseSiteFileNames([name]).size === 0;
  const shown: ClassFolderEntry[] = [];
  for (const entry of entries.filter((each) => !isHidden(each))) {
    shown.push({ ...entry, isWork: await isWork(folder, entry) });
  }
  const { inputs, strays } = groupSubmissions(shown, await listedPeople(folder));
  const unused = [...strays, ...entries.filter(isHidden).map(({ name }) => name)];
  return { inputs, entries: shown, strays, notes: unused.length === 0 ? [] : [straysText(unused)] };
}

/** Other JSON in the folder is the teacher's, such as the marks of last time. */
async function isWork(folder: string, { name, kind }: ClassFolderEntry): Promise<boolean> {
  if (kind !== "file" || isReportBackup(name)) return false;
  if (!isJsonName(name)) {
    const start = await readFileStart(join(folder, name)).catch(() => null);
    if (start === null) return false;
    const { reportForm, contentKind = "" } = await detectContent(name, start);
    return (
      reportForm !== undefined ||
      ["zip", "tar", "otherArchive", "run", "answers", "pastedLogs"].includes(contentKind)
    );
  }
  if (isAnswersFile(name)) return true;
  const reading = readRegular(join(folder, name), answerLimits.fileBytes);
  const content = await reading.catch(() => undefined);
  return content !== undefined && holdsAnswers(content);
}

/** What operating systems, git and VS Code put into any folder. */
function isOfSystem(name: string): boolean {
  return /^(?:\._|\.git)|^(?:\.DS_Store|\.vscode|__MACOSX|Thumbs\.db|desktop\.ini)$/.test(name);
}

function isOfMarking(name: string): boolean {
  return isTaskFile(name) || name === linesFileName || name === listName;
}

function straysText(names: readonly string[]): string {
  const hint = names.some((name) => nodeOfFileName(name) !== null)
    ? " Put the files of each person into a folder."
    : "";
  return `Not part of any submission: ${names.join(", ")}.${hint}`;
}

const listName = "submission_metadata.yml";
const maxListBytes = 20 * 1024 * 1024;

/** Without Gradescope's list, the rows have the names of the folders. */
async function listedPeople(folder: string): Promise<ReadonlyMap<string, string>> {
  const list = await readRegular(join(folder, listName), maxListBytes).catch(() => undefined);
  return parseGradescopeNames(list === undefined ? "" : textOfBytes(list));
}
