import type { LabFolder } from "../../../sources/node-files/index.ts";
import type { OpenedRun } from "../../../sources/saved/index.ts";
import type { DuplicateRunGroup } from "./marked-submission.ts";

/** Data by which a run can be recognised: the times of its events, and a value that the student wrote. */
export interface RunFingerprint {
  /** The first times in the node output, to the millisecond. */
  readonly times: ReadonlySet<number>;
  /** The entries of the log, if one of them holds a value that the student chose; null if none does. */
  readonly log: string | null;
  /** The value that the student chose, as it stands in the log. */
  readonly value: string;
  /** When the saved run began, and how it ended or which seed it has; null if there is none, or it has no date. */
  readonly run: string | null;
  /** The seed of a simulation, and the times of the student's actions. A link gives both to whoever opens it. */
  readonly moves?: string | null;
}

/** The fingerprints of a whole class are in memory together, so those of one submission must be small. */
const maxTimes = 6_000;
const maxEntries = 1_000;

export function runFingerprint(
  lab: LabFolder | null,
  opened: OpenedRun | null = null,
): RunFingerprint {
  const { nodeOutputs = [], logs = [] } = lab?.view() ?? {};
  const run = opened?.kind === "run" ? spanOf(opened) : null;
  const moves = opened?.kind === "run" ? movesOf(opened) : null;
  const times = new Set<number>();
  for (const { text, lines } of nodeOutputs) {
    for (const [at, { term }] of lines.lines.slice(0, maxTimes / nodeOutputs.length).entries()) {
      const start = lines.starts[at] ?? 0;
      if (term !== null)
        times.add(Date.parse(`${text.slice(start, start + 23).replace(" ", "T")}Z`));
    }
  }
  const longest = logs.toSorted((one, other) => endOf(other) - endOf(one))[0];
  if (longest === undefined) return { times, log: null, value: "", run, moves };
  const { shape, text, lines } = longest;
  const entries = shape.entries.slice(-maxEntries).map(({ term, hash }) => `${term} ${hash}`);
  const commands = shape.entries.slice(0, maxEntries).map(({ commandStart, commandEnd }, line) => {
    const start = lines.starts[line] ?? 0;
    return text.slice(start + commandStart, start + commandEnd);
  });
  const value = commands.map(ownValueIn).find((found) => found !== undefined);
  const log = value === undefined ? null : [endOf(longest), ...entries].join();
  return { times, log, value: value ?? "", run, moves };
}

/** Everybody who opens a lesson gets the same run. So only a cluster or a simulation of one's own counts. */
function spanOf({ about, history }: Extract<OpenedRun, { readonly kind: "run" }>): string | null {
  const kind = about?.run?.kind;
  if (!about?.date || (kind !== "live" && kind !== "simulation" && kind !== "ownNodes"))
    return null;
  // A copy of the page's lab may have been continued.
  if (about.run?.kind === "simulation") return `${about.date} ${JSON.stringify(about.run.recipe)}`;
  const [last] = history.events(history.count - 1, history.count);
  return last === undefined ? null : `${about.date} ${last.seq} ${last.time}`;
}

/** Two students with one seed may both act once where the simulation has paused. */
const minMoves = 2;

function movesOf({ about, history }: Extract<OpenedRun, { readonly kind: "run" }>): string | null {
  if (about?.run?.kind !== "simulation") return null;
  const moves = new Map<number, string>();
  for (const event of history.events(history.start.seq, history.count)) {
    const isMove = "action" in event && event.action != null && event.kind !== "paused";
    if (isMove && moves.size < maxEntries) moves.set(event.time, `${event.time} ${event.kind}`);
  }
  return moves.size < minMoves
    ? null
    : [JSON.stringify(about.run.recipe), ...moves.values()].join();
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
 * `minTimes` times, and these are at least the share `minShare` of the shorter node output.
 */
const minTimes = 10;
const minShare = 0.1;

/**
 * Finds submissions that hold the same run. Data from the hand-out does not count. Data that more than half
 * of the class hands in does not count either, because it probably comes from the teacher, too.
 */
export function findDuplicateRuns(
  submissions: ReadonlyMap<string, readonly RunFingerprint[]>,
  handout: readonly RunFingerprint[],
): readonly DuplicateRunGroup[] {
  const known = new Set(handout.flatMap(({ times }) => [...times]));
  const knownMarks = new Set(handout.flatMap(marksOf).map(({ mark }) => mark));
  const maxSize = maxGroupSize(submissions.size);
  const byTime = new Map<number, string[]>();
  const byMark = new Map<string, string[]>();
  const reasons = new Map<string, string>();
  const sizes = new Map<string, number>();
  for (const [folder, fingerprints] of submissions) {
    const times = new Set(fingerprints.flatMap((each) => [...each.times]));
    sizes.set(folder, times.size);
    for (const time of times) if (!known.has(time)) add(byTime, time, folder);
    for (const { mark, reason } of fingerprints.flatMap(marksOf)) {
      if (!knownMarks.has(mark)) add(byMark, mark, folder);
      reasons.set(mark, reason);
    }
  }
  const shared = new Map<string, Map<string, number>>();
  for (const folders of byTime.values()) {
    if (folders.length < 2 || folders.length > maxSize) continue;
    for (const [at, one] of folders.entries()) {
      const counts = shared.get(one) ?? new Map<string, number>();
      shared.set(one, counts);
      for (const other of folders.slice(at + 1)) counts.set(other, (counts.get(other) ?? 0) + 1);
    }
  }
  const pairs = [...shared].flatMap(([one, counts]) =>
    [...counts].flatMap(([other, count]) => {
      const shorter = Math.min(sizes.get(one) ?? 0, sizes.get(other) ?? 0);
      const isEnough = count >= minTimes && count >= minShare * shorter;
      return isEnough ? [[one, other] as const] : [];
    }),
  );
  const alike = groupsOf(pairs).map((folders) => ({
    folders,
    reason: "Their node output has the same times, to the millisecond.",
  }));
  const isReported = (folders: readonly string[]) =>
    alike.some((group) => folders.every((folder) => group.folders.includes(folder)));
  for (const [mark, folders] of byMark) {
    if (folders.length < 2 || folders.length > maxSize || isReported(folders)) continue;
    alike.push({ folders, reason: reasons.get(mark) ?? "" });
  }
  return alike;
}

/** True if these runs hold all that is known of the run. A student who has continued one of them has newer times. */
export function isPartOfRuns(
  { times, run }: RunFingerprint,
  runs: readonly RunFingerprint[],
): boolean {
  // A fingerprint has only the first times of a long output.
  const isWhole = (each: RunFingerprint) => each.times.size < maxTimes / 10;
  return runs.some((each) =>
    times.size < minTimes
      ? run !== null && run === each.run
      : isWhole(each) && [...times].every((time) => each.times.has(time)),
  );
}

function maxGroupSize(submissions: number): number {
  return Math.max(3, submissions / 2);
}

/** Says so if `findDuplicateRuns` names nobody for a run, only because most of the class has it. */
export function commonRunNotes(
  submissions: ReadonlyMap<string, readonly RunFingerprint[]>,
  handout: readonly RunFingerprint[],
): readonly string[] {
  const beginningOf = ({ times, run }: RunFingerprint) =>
    times.size < minTimes ? (run ?? []) : [...times].slice(0, minTimes).join();
  const known = new Set(handout.flatMap(beginningOf));
  const byRun = new Map<string, string[]>();
  for (const [folder, fingerprints] of submissions) {
    for (const run of fingerprints.flatMap(beginningOf))
      if (!known.has(run)) add(byRun, run, folder);
  }
  const count = Math.max(0, ...Array.from(byRun.values(), ({ length }) => length));
  if (count <= maxGroupSize(submissions.size)) return [];
  return [
    `${count} of ${submissions.size} submissions contain the same run. If you handed it out, name it under "handout" in the task.`,
  ];
}

/** The parts of a fingerprint that must be equal as a whole, each with the sentence that says so. */
function marksOf({
  log,
  value,
  run,
  moves = null,
}: RunFingerprint): readonly { mark: string; reason: string }[] {
  return [
    { mark: run, reason: "Their saved runs begin in the same millisecond." },
    {
      mark: moves,
      reason: "Their simulations have the same seed, and the same actions at the same times.",
    },
    { mark: log, reason: `Their logs are the same, and hold the value ${value}.` },
  ].flatMap(({ mark, reason }) => (mark === null ? [] : [{ mark, reason }]));
}

/** The files and the report of one person may hold the same run. That person is added only once. */
function add<Key>(lists: Map<Key, string[]>, key: Key, folder: string): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [folder]);
  else if (list.at(-1) !== folder) list.push(folder);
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
