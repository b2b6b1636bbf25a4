/**
 * Finds the name of each person in the names that course sites give to folders and zips:
 *
 * - Moodle: `Zoë Ito_12345_assignsubmission_file_`;
 * - Canvas: `itozoe_123_456_lab4.zip`, or `itozoe_LATE_123_456_lab4.zip`;
 * - GitHub Classroom and Classroom 50: `lab4-zoeito`, where all folders begin with the assignment.
 *
 * Gradescope's `submission_123456` contains no name. The names are in a list beside the folders (`listed`).
 */
export function peopleIn(
  names: readonly string[],
  listed: ReadonlyMap<string, string> = new Map(),
): ReadonlyMap<string, string> {
  const assignment = assignmentIn(names);
  return new Map(
    names.map((name) => {
      const bare = name.replace(/\.(?:zip|rar|7z|tar|tgz|tar\.gz)$/i, "").normalize("NFC");
      const [, moodle] = /^(.{1,200}?)_\d+_assignsubmission_/.exec(bare) ?? [];
      const [, canvas] = /^([^_]{1,200})_(?:LATE_)?\d+_\d+_/.exec(bare) ?? [];
      const github = assignment === "" ? undefined : bare.slice(assignment.length);
      return [name, listed.get(name) ?? moodle ?? canvas ?? github ?? bare];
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
 * Reads `submission_metadata.yml`, the list of people that Gradescope adds to an export. Answers the name for
 * each folder. If a group submitted together, these are the names of all its members.
 */
export function peopleListed(text: string): ReadonlyMap<string, string> {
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
