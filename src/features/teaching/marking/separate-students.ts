import { nameKey } from "../answers/index.ts";
import { findDuplicateRuns, type RunFingerprint } from "./duplicate-runs.ts";
import {
  isGenericName,
  submissionOfEntries,
  type ClassFolderEntry,
  type SubmissionInput,
} from "./group-submissions.ts";
import type { MarkingResult } from "./mark-one-submission.ts";

interface ReadUpload {
  readonly entry: ClassFolderEntry;
  readonly fingerprints: readonly RunFingerprint[];
  /** The names that were typed into its reports. */
  readonly names: readonly string[];
}

/**
 * Splits the submissions that only a name such as `lab-report` holds together. In a flat folder, its files may be
 * those of several students, and one would get another's points. Even the same run may be a copy.
 * `read` must return a result for each input, with all its fingerprints.
 */
export async function separateStudents(
  {
    inputs,
    entries,
  }: { readonly inputs: readonly SubmissionInput[]; readonly entries: readonly ClassFolderEntry[] },
  handout: readonly RunFingerprint[],
  read: (inputs: readonly SubmissionInput[]) => Promise<readonly MarkingResult[]>,
): Promise<readonly SubmissionInput[]> {
  const doubtful = inputs.filter(
    ({ uploads }) => uploads.length > 1 && uploads.every(({ name }) => isGenericName(name)),
  );
  const apart = (input: SubmissionInput) =>
    entries.filter((entry) => hasUpload(input, entry)).map((entry) => submissionOfEntries([entry]));
  const [only] = doubtful;
  if (only === undefined || inputs.length > 1)
    return inputs.flatMap((input) => (doubtful.includes(input) ? apart(input) : input));
  const unread = entries.filter((entry) => hasUpload(only, entry));
  const results = await read(unread.map((entry) => submissionOfEntries([entry])));
  const uploads = unread.map((entry, at): ReadUpload => {
    const { fingerprints = [], submission } = results[at] ?? {};
    const names = submission?.reports.map(({ name }) => nameKey(name)) ?? [];
    // Two students may well submit the same value, so equal logs prove nothing here.
    const runs = fingerprints.map((each) => ({ ...each, log: null }));
    return { entry, fingerprints: runs, names: names.filter((name) => name !== "") };
  });
  return isWorkspace(groupByRun(uploads, handout)) ? inputs : apart(only);
}

function hasUpload({ uploads }: SubmissionInput, entry: ClassFolderEntry): boolean {
  return uploads.some(({ name }) => name === entry.name);
}

function groupByRun(
  uploads: readonly ReadUpload[],
  handout: readonly RunFingerprint[],
): readonly (readonly ReadUpload[])[] {
  const agree = (one: ReadUpload, other: ReadUpload) => {
    const runs = new Map([one, other].map(({ entry, fingerprints }) => [entry.name, fingerprints]));
    const hasTwoNames = new Set([...one.names, ...other.names]).size > 1;
    return !hasTwoNames && findDuplicateRuns(runs, handout).length > 0;
  };
  const groups: ReadUpload[][] = [];
  for (const upload of uploads) {
    const group = groups.find((members) => members.every((member) => agree(member, upload)));
    if (group === undefined) groups.push([upload]);
    else group.push(upload);
  }
  return groups;
}

/** A student may mark their own workspace. It has a folder of nodes, and no two runs that are known to differ. */
function isWorkspace(groups: readonly (readonly ReadUpload[])[]): boolean {
  const hasTimes = ({ fingerprints }: ReadUpload) =>
    fingerprints.some(({ times }) => times.size > 0);
  const hasFolder = groups.flat().some(({ entry }) => entry.kind === "folder");
  return hasFolder && groups.filter((group) => group.some(hasTimes)).length < 2;
}
