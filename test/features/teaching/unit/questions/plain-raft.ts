// A second Raft for small clusters, which shares no code with src. It knows logs only as lists of terms,
// and finds its answers by trying everything that can happen. It uses none of the paper's theorems.

export type Terms = readonly number[];

/** Every choice of some of these things. */
export function subsetsOf<T>(things: readonly T[]): readonly (readonly T[])[] {
  return things.reduce<(readonly T[])[]>(
    (subsets, thing) => subsets.flatMap((subset) => [subset, [...subset, thing]]),
    [[]],
  );
}

/** §5.4.1 */
export function wouldVote(voter: Terms, candidate: Terms): boolean {
  const [own, other] = [voter.at(-1) ?? 0, candidate.at(-1) ?? 0];
  return own === other ? candidate.length >= voter.length : other > own;
}

/** Whether the candidate wins a new term if all nodes are up and hear it. */
function canWin(candidate: Terms, logs: readonly Terms[]): boolean {
  return 2 * logs.filter((log) => wouldVote(log, candidate)).length > logs.length;
}

/** Steps 2 to 4 of AppendEntries in Figure 2. Null if the follower refuses. */
export function appended(
  log: Terms,
  previous: { readonly index: number; readonly term: number },
  entries: Terms,
): Terms | null {
  if (previous.index > 0 && log[previous.index - 1] !== previous.term) return null;
  const after = [...log];
  for (const [offset, term] of entries.entries()) {
    const at = previous.index + offset;
    if (after[at] !== term) after.splice(at, Infinity, term);
  }
  return after;
}

const texts = new WeakMap<Terms, string>();
const heard = new Map<string, readonly Terms[]>();

function textOf(log: Terms): string {
  const text = texts.get(log) ?? log.join();
  texts.set(log, text);
  return text;
}

/** Every log that a follower can have after this leader has sent it none, some or all of its entries. */
export function possibleFollowerLogs(log: Terms, leader: Terms): readonly Terms[] {
  const pair = `${textOf(log)} ${textOf(leader)}`;
  const known = heard.get(pair);
  if (known !== undefined) return known;
  const reached = new Map([[textOf(log), log]]);
  for (const before of reached.values()) {
    for (const [index, term] of leader.entries()) {
      const after = appended(before, { index, term: leader[index - 1] ?? 0 }, [term]);
      if (after !== null) reached.set(textOf(after), after);
    }
  }
  const logs = [...reached.values()];
  heard.set(pair, logs);
  return logs;
}

function combinationsOf(choices: readonly (readonly Terms[])[]): readonly (readonly Terms[])[] {
  return choices.reduce<(readonly Terms[])[]>(
    (begun, logs) => begun.flatMap((others) => logs.map((log) => [...others, log])),
    [[]],
  );
}

/** Nodes are interchangeable, so the order of their logs does not matter. */
export function keyOf(logs: readonly Terms[]): string {
  return logs.map(textOf).toSorted().join(" ");
}

/**
 * All logs that three nodes can have together, within these limits. A node takes its terms in order, so
 * every run can be sorted by terms: the search lets one leader work after the other.
 */
export function possibleLogs(maxTerms: number, maxEntries: number): readonly (readonly Terms[])[] {
  const empty: readonly Terms[] = [[], [], []];
  const reached = new Map([[keyOf(empty), empty]]);
  for (let term = 1; term <= maxTerms; term++) {
    for (const logs of Array.from(reached.values())) {
      for (const [leader, before] of logs.entries()) {
        if (!canWin(before, logs)) continue;
        for (let own = before; own.length <= maxEntries; own = [...own, term]) {
          const choices = logs.map((log, node) =>
            node === leader ? [own] : possibleFollowerLogs(log, own),
          );
          for (const after of combinationsOf(choices)) reached.set(keyOf(after), after);
        }
      }
    }
  }
  return [...reached.values()];
}

/**
 * The logs that a later leader can have, after any chain of leaders that each overwrite what they like.
 * `leading` is the log of a node that leads already. The search adds no new entries: a node that gets one
 * has all of that leader's log, and only becomes harder to beat.
 */
export function laterLeaders(logs: readonly Terms[], leading: Terms | null): readonly Terms[] {
  const reached = new Map([[keyOf(logs), logs]]);
  // A leader that starts again from the middle of its own work reaches nothing new.
  const done = new Set<string>();
  const lead = (leader: Terms, before: readonly Terms[]): void => {
    if (done.has(`${textOf(leader)}: ${keyOf(before)}`)) return;
    for (const after of combinationsOf(before.map((log) => possibleFollowerLogs(log, leader)))) {
      reached.set(keyOf(after), after);
      done.add(`${textOf(leader)}: ${keyOf(after)}`);
    }
  };
  if (leading !== null) lead(leading, logs);
  const leaders = new Map<string, Terms>();
  for (const now of reached.values()) {
    for (const log of new Map(now.map((each) => [textOf(each), each])).values()) {
      if (!canWin(log, now)) continue;
      leaders.set(textOf(log), log);
      lead(log, now);
    }
  }
  return [...leaders.values()];
}
