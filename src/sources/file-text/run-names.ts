// Only the user's own names show that two logs are of different runs.

/**
 * The words of a path that name a run, a test, a student, a day or a backup, such as `run 1` in `run1/node2.log`. Only a
 * backup needs no number: `test.log` may be the log of any node.
 */
export function runNamesIn(path: string): readonly string[] {
  const words = wordsOf(path);
  const numbered = words.flatMap((word, at) => {
    const label = words[at + 1] ?? "";
    return isSeriesWord(word) && /^(?:\d+|[a-z])$/.test(label) ? `${word} ${label}` : [];
  });
  const backups = isNamedAsBackup(path) ? [backup] : [];
  const days = Array.from(path.matchAll(day), ([date]) => date);
  return [...new Set([...numbered, ...backups, ...days])];
}

/**
 * The sets of items that may be of one run, as far as their names show. `node1.log` may belong to `run1.log`, and to
 * `run2.log`, so it is in both sets.
 */
export function possibleRuns<Item>(
  items: readonly Item[],
  namesOf: (item: Item) => readonly string[],
): readonly (readonly Item[])[] {
  const named = items.map((item) => ({ item, names: namesOf(item) }));
  const isWithin = (part: readonly string[], whole: readonly string[]) =>
    part.every((name) => whole.includes(name)) && part.includes(backup) === whole.includes(backup);
  const runs = [...Map.groupBy(named, ({ names }) => names.toSorted().join()).values()].flatMap(
    ([first]) => (first === undefined ? [] : [first.names]),
  );
  return runs
    .filter((run) => !runs.some((other) => other !== run && isWithin(run, other)))
    .map((run) => named.flatMap(({ item, names }) => (isWithin(names, run) ? [item] : [])));
}

export function isNamedAsBackup(path: string): boolean {
  return wordsOf(path).some((word) => backupWord.test(word));
}

/** True if the name speaks of runs, tests, students, dates or backups, even without a number. */
export function namesOtherSeries(name: string): boolean {
  return (
    wordsOf(name).some(isSeriesWord) || isNamedAsBackup(name) || dateOrStudentNumber.test(name)
  );
}

function wordsOf(name: string): readonly string[] {
  const spaced = name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ");
  return spaced.toLowerCase().match(/[a-z]+|\d+/g) ?? [];
}

function isSeriesWord(word: string): boolean {
  return seriesWords.some((pattern) => pattern.test(word));
}

const seriesWords: readonly RegExp[] = [
  /runs?$|^(?:try|trial|attempt|round|seed|session|exp|experiment|iter|iteration|cluster|shard)s?$/,
  /^test|^(?:case|scenario|example|sample|fig|figure|task|step|part|question|q)s?$/,
  /^(?:student|user|team|group|submission|answer|note|lab|hw|homework|assignment|project)s?$/,
  /^(?:day|week|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)$/,
  /^(?:v|version|snapshot|segment|term)s?$/,
];

const backup = "backup";
const backupWord = /^(?:backup|bak|old|copy)s?$/;
const day = /(?<!\d)20\d\d[-_.]?[01]\d[-_.]?[0-3]\d/g;
const dateOrStudentNumber = /(?<!\d)(?:20\d\d|\d\d-\d\d)(?!\d)|\d{6}|^s[ _-]?\d\d/i;
