import { isZip, stemOf } from "./file-types.ts";
import { parseCourseSiteFileNames, type CourseSiteFileName } from "./course-site-file-names.ts";

/**
 * Finds the name of each person in the names of submissions. Most course sites write it there (`sites`).
 * GitHub Classroom and Classroom 50 write `lab4-zoeito`, where all folders begin with the assignment.
 * Gradescope's `submission_123456` contains no name. The names are in a list beside the folders (`listed`).
 */
export function extractStudentNames(
  names: readonly string[],
  listed: ReadonlyMap<string, string> = new Map(),
  sites: ReadonlyMap<string, CourseSiteFileName> = parseCourseSiteFileNames(names),
): ReadonlyMap<string, string> {
  // A loose file, such as the teacher's assignment.pdf, is no repository.
  const assignment = assignmentIn(names.filter((name) => isZip(name) || stemOf(name) === name));
  return new Map(
    names.map((name) => {
      const bare = stemOf(name).normalize("NFC");
      const own = bare.startsWith(assignment) ? bare.slice(assignment.length) : bare;
      return [name, listed.get(name) ?? sites.get(name)?.person ?? (own || name)];
    }),
  );
}

/**
 * The assignment: the part up to a hyphen with which all names begin. Empty if they are not names of
 * repositories.
 */
function assignmentIn(names: readonly string[]): string {
  const [first = "", ...others] = names;
  if (others.length === 0 || !names.every((name) => /^[\w.-]+$/.test(name))) return "";
  let length = 0;
  while (length < first.length && others.every((name) => name[length] === first[length])) length++;
  const start = first.slice(0, length);
  return start.slice(0, start.lastIndexOf("-") + 1);
}

/**
 * Reads `submission_metadata.yml`, the list of people that Gradescope adds to an export. Returns the name for
 * each folder. If a group submitted together, these are the names of all its members.
 */
export function parseGradescopeNames(text: string): ReadonlyMap<string, string> {
  const people = new Map<string, string>();
  let folder: string | undefined;
  // The results of tests have names, too. Only the names below `submitters` are people.
  let isOfPeople = false;
  for (const line of text.split(/\r?\n/)) {
    const [, begun] = /^(submission_\d+):/.exec(line) ?? [];
    if (/^\S/.test(line)) folder = begun;
    const [, section] = /^ {2}:(\w+):/.exec(line) ?? [];
    if (section !== undefined) isOfPeople = section === "submitters";
    const [, name] = /^[ -]+:name: (.+)$/.exec(line) ?? [];
    if (folder === undefined || !isOfPeople || name === undefined) continue;
    const plain = name.trim().replace(/^(["'])(.*)\1$/, "$2");
    const others = people.get(folder);
    people.set(folder, others === undefined ? plain : `${others}, ${plain}`);
  }
  return people;
}
