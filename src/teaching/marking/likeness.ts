import type { LabFolder } from "../../sources/files/index.ts";
import type { Likeness } from "./marked.ts";

/** Data by which a run can be recognised: the times of its events, and a value that the student wrote. */
export interface Traits {
  /** The times in the accounts, to the millisecond. */
  readonly times: ReadonlySet<number>;
  /** All entries of the log, if one of them holds a value that the student chose; null if none does. */
  readonly log: string | null;
  /** The value that the student chose, as it stands in the log. */
  readonly value: string;
}

export function traitsOf(lab: LabFolder): Traits {
  const { accounts, logs } = lab.view();
  const times = new Set<number>();
  for (const { text, lines } of accounts) {
    for (const [at, { term }] of lines.lines.entries()) {
      const start = lines.starts[at] ?? 0;
      if (term !== null)
        times.add(Date.parse(`${text.slice(start, start + 23).replace(" ", "T")}Z`));
    }
  }
  const longest = logs.toSorted((one, other) => endOf(other) - endOf(one))[0];
  if (longest === undefined) return { times, log: null, value: "" };
  const { shape, text, lines } = longest;
  const entries = shape.entries.map(({ term, hash }) => `${term} ${hash}`);
  const commands = shape.entries.map(({ commandStart, commandEnd }, line) => {
    const start = lines.starts[line] ?? 0;
    return text.slice(start + commandStart, start + commandEnd);
  });
  const value = commands.map(ownValueIn).find((found) => found !== undefined);
  return { times, log: value === undefined ? null : entries.join(), value: value ?? "" };
}

function endOf({ shape }: { readonly shape: { readonly entries: readonly unknown[] } }): number {
  return shape.entries.length;
}

/**
 * Finds a value that hardly anybody else would write, such as a matriculation number or a time. Words and
 * small numbers may be in every log.
 */
function ownValueIn(command: string): string | undefined {
  const texts = command.match(/"[^"\\]{6,40}"(?!:)/g) ?? [];
  return texts.find((text) => /\d/.test(text)) ?? /\d{6,15}/.exec(command)?.[0];
}

/**
 * Two clocks may agree by chance. So two submissions count as the same run only if they share at least
 * `leastTimes` times, and these are at least the share `leastShare` of the shorter account.
 */
const leastTimes = 10;
const leastShare = 0.1;

/**
 * Finds submissions that hold the same run. Data from the hand-out does not count. Data that more than half
 * of the class hands in does not count either, because it probably comes from the teacher, too.
 */
export function likenessesIn(
  submissions: ReadonlyMap<string, Traits>,
  handout: readonly Traits[],
): readonly Likeness[] {
  const known = new Set(handout.flatMap(({ times }) => [...times]));
  const knownLogs = new Set(handout.map(({ log }) => log));
  const most = Math.max(3, submissions.size / 2);
  const byTime = new Map<number, string[]>();
  const byLog = new Map<string, string[]>();
  for (const [folder, { times, log }] of submissions) {
    for (const time of times) if (!known.has(time)) add(byTime, time, folder);
    if (log !== null && !knownLogs.has(log)) add(byLog, log, folder);
  }
  const shared = new Map<string, Map<string, number>>();
  for (const folders of byTime.values()) {
    if (folders.length < 2 || folders.length > most) continue;
    for (const [at, one] of folders.entries()) {
      const counts = shared.get(one) ?? new Map<string, number>();
      shared.set(one, counts);
      for (const other of folders.slice(at + 1)) counts.set(other, (counts.get(other) ?? 0) + 1);
    }
  }
  const pairs = [...shared].flatMap(([one, counts]) =>
    [...counts].flatMap(([other, count]) => {
      const sizes = [one, other].map((each) => submissions.get(each)?.times.size ?? 0);
      const isEnough = count >= leastTimes && count >= leastShare * Math.min(...sizes);
      return isEnough ? [[one, other] as const] : [];
    }),
  );
  const alike = groupsOf(pairs).map((folders) => ({
    folders,
    reason: "The accounts of their nodes have the same times, to the millisecond.",
  }));
  const isTold = (folders: readonly string[]) =>
    alike.some((group) => folders.every((folder) => group.folders.includes(folder)));
  for (const folders of byLog.values()) {
    if (folders.length < 2 || folders.length > most || isTold(folders)) continue;
    const value = submissions.get(folders[0] ?? "")?.value ?? "";
    alike.push({ folders, reason: `Their logs are the same, and hold the value ${value}.` });
  }
  return alike;
}

function add<Key>(lists: Map<Key, string[]>, key: Key, folder: string): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [folder]);
  else list.push(folder);
}

/** Joins pairs of similar submissions into groups. */
function groupsOf(pairs: readonly (readonly [string, string])[]): readonly (readonly string[])[] {
  let groups: string[][] = [];
  for (const pair of pairs) {
    const joined = groups.filter((group) => pair.some((folder) => group.includes(folder)));
    groups = groups.filter((group) => !joined.includes(group));
    groups.push([...new Set([...joined.flat(), ...pair])]);
  }
  return groups;
}
