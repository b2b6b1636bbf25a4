import assert from "node:assert/strict";
import { test } from "node:test";
import { emptyLog, lastIndex, majorityOf, slice, termAt } from "../../../../../src/raft/index.ts";
import { linkName } from "../../../../../src/trace/index.ts";
import { createHeadline, headlineText } from "../../../../../src/views/panel/cluster/headline.ts";
import type { EpisodeRow, PanelPicture } from "../../../../../src/views/panel/index.ts";
import { inEnglish } from "../../../../../src/views/wording/sentences/index.ts";
import { runsFewerCases } from "../../../../support/case-count.ts";
import { SampleRun } from "../../../../support/sample-pictures.ts";
import { historyOf, simulateRun, type Checkpoint, type Run } from "../../../run/history/runs.ts";
import { longTest } from "../../../../support/long-test.ts";

// Holds what the rows and the headline say against the states of the simulator's own nodes.

/** Each map has the first moment at which its key was true. */
function truthOf({ stops, simulator, events }: Run) {
  const [commits, wins, votes] = [
    new Map<string, number>(),
    new Map<string, number>(),
    new Map<string, number>(),
  ];
  for (const { seq, states } of stops.toReversed()) {
    for (const [id, { log, commitIndex, role, currentTerm, votedFor }] of states) {
      for (const [at, { kind, term }] of slice(log, 1, commitIndex).entries()) {
        if (kind === "command") commits.set(`${log.start + at + 1} ${term}`, seq);
      }
      if (role.kind === "leader") wins.set(`${currentTerm} ${id}`, seq);
      if (votedFor !== null) votes.set(`${currentTerm} ${votedFor} ${id}`, seq);
    }
  }
  const ids = simulator.members.map(({ id }) => id);
  return { commits, wins, votes, events, stops, ids, majority: majorityOf(ids.length) };
}

type Truth = ReturnType<typeof truthOf>;

function countUpTo(facts: ReadonlyMap<string, number>, seq: number, prefix = ""): number {
  return [...facts].filter(([key, since]) => since <= seq && key.startsWith(prefix)).length;
}

const checked = new Set<string>();

/** If the text makes the claim, the claim must be true. It gets the numbers in the text. */
function check(text: string, claim: RegExp, isTrue: (...numbers: number[]) => boolean): void {
  const found = claim.exec(text);
  if (found === null) return;
  checked.add(claim.source);
  assert(isTrue(...found.slice(1).map(Number)), `${claim}: ${text}`);
}

/** Whether a node can talk with a majority if only these nodes are up. */
function reachesMajority(
  node: string,
  up: readonly string[],
  picture: PanelPicture,
  { majority }: Truth,
): boolean {
  const dead = new Set(
    picture.cutLinks.flatMap(({ from, to }) => [linkName(from, to), linkName(to, from)]),
  );
  return (
    up.filter((other) => other === node || !dead.has(linkName(node, other))).length >= majority
  );
}

function checkRow(
  row: EpisodeRow,
  picture: PanelPicture,
  { seq, states }: Checkpoint,
  truth: Truth,
): void {
  const { commits, wins, votes, events, stops, ids, majority } = truth;
  const { text, entry } = row;
  const event = events[row.seq - 1] ?? assert.fail();
  check(
    text,
    /node(\d) wins term (\d+) with (\d) votes/,
    (node, term, count) =>
      countUpTo(wins, seq, `${term} n${node}`) === 1 &&
      countUpTo(votes, row.saidAt, `${term} n${node}`) >= count &&
      count === majority,
  );
  check(text, /fails? to win term (\d+)/, (term) => {
    // A candidate that crashes before it has saved its term can stand in that term again.
    const next = events
      .slice(row.seq)
      .find(({ kind, node }) => kind === "roleChanged" && node === event.node);
    return next?.kind !== "roleChanged" || next.role !== "leader" || next.term !== term;
  });
  check(text, /term (\d+): split vote/, (term) => {
    const counts = ids.map((id) => countUpTo(votes, seq, `${term} ${id}`));
    return counts.filter((count) => count > 0).length > 1 && countUpTo(wins, seq, `${term} `) === 0;
  });
  check(text, /for votes .*: no majority is up/, () => states.size < majority);
  check(text, /node(\d) restarts, and catches up to index (\d+)/, (node, index) =>
    stops.some(
      (stop) =>
        row.seq <= stop.seq &&
        stop.seq <= seq &&
        lastIndex(stop.states.get(`n${node}`)?.log ?? emptyLog) >= index,
    ),
  );
  if (entry === undefined) return;
  assert(event.kind === "appended");
  const keyAt = (offset: number) => `${event.first + offset} ${entry.term}`;
  const isCommitted = (offset: number) => (commits.get(keyAt(offset)) ?? Infinity) <= seq;
  const holders = [...states]
    .filter(([, { log }]) => termAt(log, event.first) === entry.term)
    .map(([id]) => id);
  assert.equal(entry.isCommitted, isCommitted(0), text);
  check(text, /and (\d+) more are committed/, isCommitted);
  check(text, /committed, and now on all nodes/, () =>
    [...states].every(([id, { log }]) => holders.includes(id) || log.start >= event.first),
  );
  check(text, /is lost/, () => holders.length === 0 && !commits.has(keyAt(0)));
  check(text, /needs (\d) more/, (count) => holders.length + count <= majority);
  const newestTerm = Math.max(...[...states.values()].map(({ currentTerm }) => currentTerm));
  const canCommit = (id: string) =>
    states.get(id)?.role.kind === "leader" &&
    states.get(id)?.currentTerm === newestTerm &&
    reachesMajority(id, [...states.keys()], picture, truth);
  check(text, /is stuck/, () => !holders.some(canCommit));
}

function checkHeadline(picture: PanelPicture, { seq, states }: Checkpoint, truth: Truth): void {
  const text = headlineText(createHeadline(picture, inEnglish), inEnglish);
  const survives = (crashes: number, up = [...states.keys()]): boolean =>
    up.some((id) => reachesMajority(id, up, picture, truth)) &&
    (crashes === 0 ||
      up.every((id) =>
        survives(
          crashes - 1,
          up.filter((other) => other !== id),
        ),
      ));
  check(
    text,
    /node(\d) leads term (\d+)/,
    (node, term) =>
      states.get(`n${node}`)?.role.kind === "leader" && truth.wins.has(`${term} n${node}`),
  );
  // The value of `y` is the turn in which the entry was submitted.
  check(text, /y="(\d+)" is committed/, (turn) => {
    const indexOf = (key: string) => Number.parseInt(key);
    const keys = [...truth.commits].filter(([, since]) => since <= seq).map(([key]) => key);
    const newest = keys.toSorted((one, other) => indexOf(one) - indexOf(other)).at(-1);
    return truth.events.some(
      (event) =>
        event.kind === "appended" &&
        event.entries.some(
          (entry, at) =>
            `${event.first + at} ${entry.term}` === newest &&
            entry.kind === "command" &&
            entry.command.includes(`"y": "${turn}"`),
        ),
    );
  });
  assert.doesNotMatch(text, /\. \d/);
  check(text, /can survive (\d)/, (crashes) => survives(crashes));
  check(text, /crash can stop all commits/, () => survives(0) && !survives(1));
  check(text, /nothing can be committed|none can be elected/, () => !survives(0));
  const uncommitted = new Set(
    [...states.values()]
      .flatMap(({ log }) =>
        slice(log, 1).flatMap(({ kind, term }, at) =>
          kind === "command" ? [`${log.start + at + 1} ${term}`] : [],
        ),
      )
      .filter((key) => (truth.commits.get(key) ?? Infinity) > seq),
  );
  const { waiting, stuck } = picture.entryTally ?? assert.fail();
  if (states.size === truth.ids.length) assert.equal(waiting + stuck, uncommitted.size, text);
}

longTest("under random faults, the rows and the headline are true at past moments", () => {
  // With seed 37, a term is won after its vote had looked split.
  for (const seed of runsFewerCases ? [1, 2, 3, 4, 5, 6, 7, 37] : Array(100).keys()) {
    const run = simulateRun(seed, 100, seed % 4 > 1);
    const [truth, sample] = [truthOf(run), new SampleRun(run.simulator.members)];
    for (const event of run.events) sample.history.take(event);
    for (const stop of run.stops.filter((_, at) => at % 40 === 39)) {
      sample.session.seek(stop.seq);
      const update = sample.update();
      assert(update.kind === "opened");
      const { picture } = update;
      assert.doesNotThrow(() => {
        checkHeadline(picture, stop, truth);
        for (const row of picture.episodes ?? [])
          if (row.seq <= stop.seq) checkRow(row, picture, stop, truth);
      }, `seed ${seed}, moment ${stop.seq}`);
    }
  }
  assert.equal(checked.size, 15, `only these claims were made: ${[...checked].join("; ")}`);
});

test("a past moment, a branch and a history that forgets all have the episodes that were shown live", () => {
  const { events } = simulateRun(3, 100, true);
  const seq = events.length - 100;
  const [live, whole] = [historyOf(events.slice(0, seq)), historyOf(events)];
  for (const history of [whole, whole.fork(seq), historyOf(events, 600)]) {
    assert.deepEqual(history.episodesAt(seq).list, live.episodesAt(seq).list);
  }
});
