import { isMembersFile } from "../../../sources/node-files/index.ts";
import { nodeOfFileName } from "../../../sources/file-text/index.ts";
import { addToGroup } from "../../../platform/index.ts";
import {
  isDocument,
  isHtmlFile,
  isJsonName,
  isOtherArchive,
  isSavedRunFile,
  isZip,
  stemOf,
} from "./file-types.ts";
import type { Upload } from "./marked-submission.ts";
import { extractStudentNames } from "./student-names.ts";
import { parseCourseSiteFileNames, type CourseSiteFileName } from "./course-site-file-names.ts";

/** A file, folder or link directly in the folder of a class. */
export interface ClassFolderEntry {
  readonly name: string;
  readonly kind: "folder" | "file" | "link";
  /** True for a file whose content shows that it is a student's work, such as a lab report. */
  readonly isWork?: boolean;
}

/** Everything that one person submitted. */
export interface SubmissionInput {
  /** The name of the person. */
  readonly name: string;
  /** The name of the first upload. It identifies the submission. */
  readonly folder: string;
  readonly uploads: readonly Upload[];
  /** True if a course site or the teacher says that all of it is one student's. */
  readonly isNamed?: boolean;
  /** True for the only folder or zip of a class. It may hold the whole class. */
  readonly isOnlyPack?: boolean;
}

export interface GroupedSubmissions {
  readonly inputs: readonly SubmissionInput[];
  /** The names of the entries that belong to nobody. */
  readonly strays: readonly string[];
}

/**
 * Sorts the entries of a class's folder by person. `listed` has the people for names that tell nothing. Each
 * entry ends up in one submission, or among the strays.
 */
export function groupSubmissions(
  entries: readonly ClassFolderEntry[],
  listed: ReadonlyMap<string, string> = new Map(),
): GroupedSubmissions {
  const sites = parseCourseSiteFileNames(
    entries.map(({ name }) => name),
    new Set(entries.flatMap(({ name, kind }) => (kind === "file" ? [] : name))),
  );
  const owners = sharedOwners(sites.size === 0 ? entries : []);
  const groups = new Map<string, Part[]>();
  for (const entry of entries.toSorted((one, other) => compare(one.name, other.name))) {
    const site = sites.get(entry.name);
    const stem = owners.get(entry.name) ?? stemOfEntry(entry);
    const key = site === undefined ? keyOf(stem) : `${site.site}/${site.key}`;
    addToGroup(groups, key, { ...entry, site });
  }
  const isOfPerson = (parts: readonly Part[]) =>
    parts.some((part) => isSubmitted(part, sites.size > 0));
  const all = [...groups.values()];
  const uploads = all.filter(isOfPerson).map(uploadsOf);
  const people = extractStudentNames(
    uploads.map(([first]) => first?.name ?? ""),
    listed,
    sites,
  );
  const packs = uploads.filter(([first]) => first?.at === "");
  return {
    inputs: uploads.map((each) => {
      const folder = each[0]?.name ?? "";
      const name = owners.get(folder) ?? people.get(folder) ?? folder;
      const isNamed = sites.has(folder) || listed.has(folder);
      const isOnlyPack = packs.length === 1 && packs[0] === each && each.length === 1;
      return { name, folder, uploads: each, isNamed, isOnlyPack };
    }),
    strays: all.flatMap((parts) => (isOfPerson(parts) ? [] : parts.map(({ name }) => name))),
  };
}

function stemOfEntry({ name, kind }: ClassFolderEntry): string {
  return kind === "folder" ? name : stemOf(name);
}

/**
 * The owner of each entry whose name differs from others only in what it calls the file, as `NAME_report.html` and
 * `NAME_logs.zip` do. Two uploads of one type may be those of namesakes, and one of them would then have no row.
 */
function sharedOwners(entries: readonly ClassFolderEntry[]): ReadonlyMap<string, string> {
  const owners = new Map<string, string>();
  const types = [isHtmlFile, isSavedRunFile, isJsonName];
  for (const [owner, own] of Map.groupBy(entries, ownerOf)) {
    const isName = /\p{L}|\d{5}/u.test(owner);
    const hasTypeTwice =
      own.filter((entry) => isPack(entry) || isOtherArchive(entry.name)).length > 1 ||
      types.some((isOfType) => own.filter(({ name }) => isOfType(name)).length > 1);
    if (!isName || hasTypeTwice || new Set(own.map(stemOfEntry)).size === 1) continue;
    for (const { name } of own) owners.set(name, owner);
  }
  return owners;
}

const genericWord = /^(?:raft|lab|report|logs?|runs?|files|output|practice|answers|)$/i;

/**
 * Whether anybody could have given this name to an upload: `lab-report.html`, `raft-lab (2).zip`, `lab4.pdf`, or the
 * name with a date that Save Run proposes. A longer number, or a number alone, may be a student's.
 */
export function isGenericName(name: string): boolean {
  const words = stemOf(name)
    .replaceAll(/\(\d{1,4}\)|\b\d{4}-\d\d-\d\d-\d{4}\b/g, "")
    .split(/[ _-]|(?<=lab)(?=\d)/i)
    .filter((word) => word !== "");
  const others = words.filter((word) => !genericWord.test(word));
  return (
    others.length < words.length &&
    others.every((word) => /^(?:\d{1,2}|copy|of|final)$/i.test(word))
  );
}

/** The submission that consists of just these entries. */
export function submissionOfEntries(entries: readonly ClassFolderEntry[]): SubmissionInput {
  const uploads = uploadsOf(entries.map((entry) => ({ ...entry, site: undefined })));
  const folder = uploads[0]?.name ?? "";
  return { name: stemOf(folder), folder, uploads };
}

function ownerOf(entry: ClassFolderEntry): string {
  return stemOfEntry(entry)
    .normalize("NFC")
    .replace(/screenshots?[ _-]?\d{0,2}$/i, "")
    .split(/[ _-]|(?<=lab)(?=\d)/i)
    .filter((word) => !genericWord.test(word))
    .join(" ");
}

/** Raft Lab writes these folders beside `lab-report.html` in a student's workspace. `separateStudents` checks that they are one person's work. */
const besideReport = new Set(["raft-lab", "raft-lab-runs"]);

function keyOf(stem: string): string {
  return besideReport.has(stem) ? "lab-report" : stem.normalize("NFC");
}

interface Part extends ClassFolderEntry {
  readonly site: CourseSiteFileName | undefined;
}

const { compare } = new Intl.Collator(undefined, { numeric: true });

/** If a course site has named the uploads, a document without such a name is the site's or the teacher's. */
function isSubmitted({ name, kind, site, isWork = false }: Part, isOfSite: boolean): boolean {
  if (site !== undefined || kind !== "file") return true;
  if (isZip(name) || isOtherArchive(name) || isSavedRunFile(name)) return true;
  if (isHtmlFile(name)) return !isOfSite || name !== "index.html";
  return !isOfSite && (isWork || isDocument(name));
}

/**
 * Arranges the uploads of one person as one folder. The latest attempt comes first. Its folder or zip is the
 * top, and its other uploads lie in there, under the names that the student gave them.
 */
function uploadsOf(parts: readonly Part[]): readonly Upload[] {
  const inOrder = parts.toSorted(
    (one, other) =>
      (other.site?.attempt ?? 0) - (one.site?.attempt ?? 0) || rankOf(one) - rankOf(other),
  );
  const attempts = [...new Set(inOrder.map(({ site }) => site?.attempt))];
  const wanted = inOrder.map((part, at) => {
    if (at === 0 && isPack(part)) return "";
    const attempt = attempts.length - attempts.indexOf(part.site?.attempt);
    const own = part.kind === "file" && part.site?.file ? part.site.file : part.name;
    return attempt === attempts.length ? own : `attempt ${attempt}/${own}`;
  });
  const originals = wanted.map(withoutCounter);
  const isOnce = (path: string, paths: readonly string[]) =>
    paths.indexOf(path) === paths.lastIndexOf(path);
  return inOrder.map(({ name, site }, at) => {
    const [path = name, original = name] = [wanted[at], originals[at]];
    if (site?.site === "Canvas" && isOnce(original, originals)) return { name, at: original };
    return { name, at: wanted.indexOf(path) === at ? path : name };
  });
}

/** Whether a path in a submission belongs to an earlier attempt, as `uploadsOf` has arranged it. */
export function isOfEarlierAttempt(path: string): boolean {
  return /^attempt \d+(?:\/|$)/.test(path);
}

function isPack({ name, kind }: ClassFolderEntry): boolean {
  return kind === "folder" || (kind === "file" && isZip(name));
}

/** Uploads that can be checked come first. */
function rankOf(part: Part): number {
  const { name, site } = part;
  if (site?.site === "Moodle" && !name.includes("_assignsubmission_file")) return 3;
  return isPack(part) ? 0 : isSavedRunFile(name) || isHtmlFile(name) ? 1 : 2;
}

/** Canvas calls a file `node1-2.log` if the student has uploaded a `node1.log` before. */
function withoutCounter(name: string): string {
  const original = name.replace(/-\d{1,3}(?=\.\w{1,20}$)/, "");
  return nodeOfFileName(original) !== null || isMembersFile(original) ? original : name;
}
