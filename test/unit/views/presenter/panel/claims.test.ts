import assert from "node:assert/strict";
import { test } from "node:test";
import { lastIndex, termAt } from "../../../../../src/raft/index.ts";
import {
  forecastCluster,
  forecastEntry,
  forecastNode,
  type History,
  type Prediction,
} from "../../../../../src/run/history/index.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import {
  clusterNotes,
  createHeadline,
  headlineText,
} from "../../../../../src/views/panel/cluster/headline.ts";
import { labelledSides } from "../../../../../src/views/panel/cluster/partition.ts";
import type { PanelPicture } from "../../../../../src/views/panel/index.ts";
import { isEmptyCell, logTableModel } from "../../../../../src/views/panel/log-table/model.ts";
import { nodeBadge } from "../../../../../src/views/panel/ring/node-badge.ts";
import { entryNamesIn } from "../../../../../src/views/presenter/panel/entry-names.ts";
import {
  episodeRows,
  type EpisodeContext,
  type FormattedEpisode,
} from "../../../../../src/views/presenter/panel/episode-rows.ts";
import { textWithReason } from "../../../../../src/views/presenter/panel/row-reasons.ts";
import { runsFewerCases } from "../../../../support/case-count.ts";
import { badgeOracles } from "../../../../support/claims/badge-oracles.ts";
import { fateOracles, verdictOracles } from "../../../../support/claims/entry-oracles.ts";
import { forecastOracles } from "../../../../support/claims/forecast-oracles.ts";
import { headlineOracles } from "../../../../support/claims/headline-oracles.ts";
import {
  askOracle,
  newestLeaderAt,
  nodesIn,
  numbersIn,
  type Shown,
} from "../../../../support/claims/oracle.ts";
import { obstacleOracles, rowOracles } from "../../../../support/claims/row-oracles.ts";
import { longTest } from "../../../../support/long-test.ts";
import { SampleRun } from "../../../../support/sample-pictures.ts";
import { SimulatedTruth } from "../../../../support/simulated-truth.ts";
import { historyOf, simulateRun, type RunVariation } from "../../../run/history/runs.ts";
import { checkSentence, narratorOracles } from "../../../../support/claims/narrator-oracles.ts";
import { stepTexts } from "../../../../../src/views/wording/narrator/index.ts";

// Every claim of the panel has an oracle in test/support/claims. This test asks them about runs with random faults.

const format = { nameOf: (id: string) => id.replace("n", "node") };

const oracles = {
  forecast: forecastOracles,
  fate: fateOracles,
  verdict: verdictOracles,
  row: rowOracles,
  headline: headlineOracles,
  narrator: narratorOracles,
  badge: badgeOracles,
  node: { down: 0 },
  cell: { doomed: 0, "not doomed": 0 },
  title: { "no leader": 0, leads: 0, "no majority": 0 },
  reason: { stays: 0 },
  side: { majority: 0, minority: 0 },
};

/** Counts the tests of each kind of claim, and keeps one false example of each. */
class Tally {
  readonly counts = new Map(
    Object.entries(oracles).flatMap(([group, kinds]) =>
      Object.keys(kinds).map((kind) => [`${group} ${kind}`, 0]),
    ),
  );
  readonly falseClaims = new Map<string, string>();
  seed = 0;

  add(kind: string, isTrue: boolean | undefined, { now }: Shown, claim: unknown): void {
    if (isTrue === undefined) return;
    this.counts.set(kind, (this.counts.get(kind) ?? assert.fail(kind)) + 1);
    if (!isTrue && !this.falseClaims.has(kind))
      this.falseClaims.set(
        kind,
        `seed ${this.seed} at ${now.seq}, ${kind}: ${JSON.stringify(claim)}`,
      );
  }
}

/** A third of the runs change their members. Some have a user, or the extensions, or leave out the leader's first entry. */
function variationOf(seed: number): RunVariation {
  if (seed % 10 === 0 || seed % 10 === 2) return { changesMembers: true };
  if (seed % 20 === 7 || seed % 20 === 14)
    return { isByUser: true, changesMembers: seed % 20 === 14 };
  if (seed % 20 === 9) return { changesMembers: true, options: { extensions: bothExtensions } };
  if (seed % 20 === 19) return { options: { extensions: bothExtensions } };
  return seed % 20 === 13 ? { options: { ignoring: ["no-op-first"] } } : {};
}

const bothExtensions = { preVote: true, checkQuorum: true };

/** The newest and the oldest uncommitted entry of each log, and the last committed one. */
function entriesOf({ now }: Shown): readonly { readonly index: number; readonly term: number }[] {
  const entries = [...now.states.values()].flatMap(({ log }) =>
    [now.commitIndex, now.commitIndex + 1, lastIndex(log)].flatMap((index) => {
      const term = termAt(log, index);
      return index <= log.start || term === undefined ? [] : [{ index, term }];
    }),
  );
  return [...new Map(entries.map((each) => [`${each.index} ${each.term}`, each])).values()];
}

/** To play on takes long. So each kind is tested at most twice in a run, at random moments. */
function checkForecasts(truth: SimulatedTruth, history: History, tally: Tally): void {
  const random = new RandomGenerator(tally.seed);
  const chosen = new Map<string, { rank: number; prediction: Prediction; shown: Shown }[]>();
  for (const now of truth.moments.filter((_, at) => at % 7 === 6)) {
    const moment = history.moment(now.seq);
    const take = (predictions: readonly Prediction[], term?: number) => {
      for (const prediction of predictions) {
        const found = { rank: random.next(), prediction, shown: { truth, now, term } };
        const all = [...(chosen.get(prediction.kind) ?? []), found];
        const count = prediction.kind === "needsVotes" ? 20 : 1;
        chosen.set(
          prediction.kind,
          all.toSorted((one, other) => one.rank - other.rank).slice(0, count),
        );
      }
    };
    take([...forecastCluster(moment), ...now.members.flatMap((id) => forecastNode(id, moment))]);
    for (const { index, term } of random.happens(0.2) ? entriesOf({ truth, now }) : [])
      take(forecastEntry(history.entryStatus(index, moment, term), moment), term);
  }
  for (const { prediction, shown } of [...chosen.values()].flat())
    tally.add(
      `forecast ${prediction.kind}`,
      askOracle(forecastOracles, prediction, shown),
      shown,
      prediction,
    );
}

function checkEntries(shown: Shown, history: History, tally: Tally): void {
  const moment = history.moment(shown.now.seq);
  const beyond = Math.max(0, ...[...shown.now.logs.values()].map(lastIndex)) + 1;
  for (const { index, term } of [...entriesOf(shown), { index: beyond, term: 0 }]) {
    const { verdict, fate } = history.entryStatus(index, moment, term);
    const entry = { ...shown, index, term };
    tally.add(`verdict ${verdict.kind}`, askOracle(verdictOracles, verdict, entry), shown, [
      index,
      term,
      verdict,
    ]);
    if (fate !== null)
      tally.add(`fate ${fate.kind}`, askOracle(fateOracles, fate, entry), shown, [
        index,
        term,
        fate,
      ]);
  }
}

/** Returns the row of the last entry. `checked` has the rows whose truth does not depend on the moment shown. */
function checkRows(shown: Shown, history: History, checked: Set<string>, tally: Tally) {
  const { list, ...evidence } = history.episodesAt(shown.now.seq);
  const replacements = history.replacedBetween(0, shown.now.seq);
  const context = {
    ...evidence,
    history,
    format,
    replacements,
    entryName: entryNamesIn(list, evidence.view, format),
  };
  const rows = list.flatMap((episode) => episodeRows(episode, context));
  for (const row of rows) {
    const key = `${row.seq} ${row.entry?.text} ${row.text}`;
    if (checked.has(key)) continue;
    if (row.isOngoing !== true && !row.claims.includes("splitVote")) checked.add(key);
    assert.doesNotMatch(row.text, /essage \d|is added|node\d+ starts/);
    for (const claim of row.claims)
      tally.add(`row ${claim}`, rowOracles[claim]({ ...shown, row }), shown, [row.seq, row.text]);
  }
  for (const row of rows) checkReasonStays(row, shown, context, tally);
  return rows.filter(({ entry, section }) => entry !== undefined && section !== "§6");
}

/** The row of the last command. If the client has resent that, the headline may name either copy. */
function rowOfLastCommand(rows: readonly FormattedEpisode[], named: number | undefined) {
  const commandOf = (row?: FormattedEpisode) => row?.entry?.text.replace(/ \(term.*/, "");
  const row = rows.find(({ seq }) => seq === named);
  return commandOf(row) === commandOf(rows.at(-1)) ? row : rows.at(-1);
}

function isAnswerToCandidate(event: TraceEvent): boolean {
  return (
    event.kind === "voted" || (event.kind === "sent" && event.message.kind === "RequestVoteReply")
  );
}

/** Until the next vote or refusal, no row gives another reason for an election than its row gives now. */
function checkReasonStays(
  row: FormattedEpisode,
  shown: Shown,
  context: EpisodeContext,
  tally: Tally,
): void {
  const reasonOf = (each?: FormattedEpisode) =>
    each?.claims.find((claim) => claim in obstacleOracles);
  if (row.isOngoing !== true || reasonOf(row) === undefined) return;
  const { events } = shown.truth.run;
  const seq = events.slice(shown.now.seq).find(isAnswerToCandidate)?.seq ?? events.length;
  const { list, ...evidence } = context.history.episodesAt(seq);
  const later = list
    .filter(({ kind }) => kind === "elections")
    .flatMap((episode) => episodeRows(episode, { ...context, ...evidence }))
    .find((each) => each.seq === row.seq && !each.claims.includes("severalFailed"));
  if (reasonOf(later) !== undefined)
    tally.add("reason stays", reasonOf(later) === reasonOf(row), shown, [row.text, later?.text]);
}

/** Only a message that the user has touched gets a row. This takes one of each kind, by the events that follow. */
function checkReceipts(truth: SimulatedTruth, history: History, tally: Tally): void {
  const { events } = truth.run;
  const seen = new Set<string>();
  for (const event of events) {
    if (event.kind !== "received") continue;
    const next = events
      .slice(event.seq + 1, event.seq + 3)
      .filter(({ node }) => node === event.node);
    const replies = next.map((each) =>
      each.kind === "sent" && each.message.term > (history.journey(event.id)?.message.term ?? 0)
        ? "newer"
        : each.kind,
    );
    const key = [history.journey(event.id)?.message.kind, ...replies].join();
    if (seen.has(key)) continue;
    seen.add(key);
    const { text, claims } = textWithReason(event, history, format) ?? assert.fail();
    const seq = event.seq + 1;
    const shown = { truth, now: truth.at(seq), row: { text, seq, saidAt: seq, moments: [seq] } };
    for (const claim of claims) tally.add(`row ${claim}`, rowOracles[claim](shown), shown, text);
  }
}

function isOfAction(event: TraceEvent): boolean {
  return /^(\w*[rR]equested|timedOut|crashed|started)$/.test(event.kind);
}

/** Replaying a step is slow. So this takes a few of each kind, by the input and the events that follow it. */
function checkNarrator(truth: SimulatedTruth, history: History, tally: Tally): void {
  const { events } = truth.run;
  const counts = new Map<string, number>();
  for (const [at, now] of truth.moments.entries()) {
    const before = truth.moments[at - 1];
    const all = events.slice(before?.seq, now.seq);
    // A new node starts before the leader is asked to add it.
    const own = all[0]?.kind === "nodeAdded" ? all.slice(2) : all;
    const [input] = own;
    // Actions come in batches, and no moment lies between them.
    if (before === undefined || input?.node == null || own.slice(1).some(isOfAction)) continue;
    const message = input.kind === "received" ? history.journey(input.id)?.message : undefined;
    const [was, is] = [before.states.get(input.node), now.states.get(input.node)];
    const age = Math.sign((message?.term ?? 0) - (was?.currentTerm ?? 0));
    const key = [message?.kind, age, ...new Set(own.map(({ kind }) => kind))].join();
    counts.set(key, (counts.get(key) ?? 0) + 1);
    if ((counts.get(key) ?? 0) > 2 || was === undefined || is === undefined) continue;
    const step = history.stepBehind(input.seq + 1);
    for (const { text } of stepTexts(step, format)) {
      const verdicts = checkSentence(text, { truth, now, was, is, message });
      if (verdicts.length === 0)
        tally.falseClaims.set(text.replace(/\d+/g, "0"), `no oracle reads: ${text}`);
      for (const [kind, isTrue] of verdicts)
        tally.add(`narrator ${kind}`, isTrue, { truth, now }, text);
    }
  }
}

/** A node that is down shows no term and no entry that its disk lacks. */
function checkDownNodes({ nodes, logTable }: PanelPicture, shown: Shown, tally: Tally): void {
  const { truth, now } = shown;
  for (const { id, life, currentTerm, lastLogIndex, lastLogTerm } of nodes) {
    if (life === "running" || !now.logs.has(id)) continue;
    const restart = truth.run.events
      .slice(now.seq)
      .find(({ kind, node }) => kind === "started" && node === id);
    const cells = logTable.rows[id]?.length ?? 0;
    const isTrue =
      (restart?.kind !== "started" || currentTerm <= restart.saved.currentTerm) &&
      (lastLogIndex === 0 || truth.holders(now, lastLogIndex, lastLogTerm).includes(id)) &&
      (cells === 0 || logTable.first + cells - 1 <= lastLogIndex);
    tally.add("node down", isTrue, shown, [id, currentTerm, lastLogIndex]);
  }
}

/** An entry is doomed if another is committed at its index, or one of a newer term before it. */
function checkCells(picture: PanelPicture, shown: Shown, tally: Tally): void {
  const { truth, now } = shown;
  const { first, rows } = logTableModel(picture);
  for (const { node, cells } of rows)
    for (const [at, cell] of cells.entries()) {
      if (isEmptyCell(cell)) continue;
      const { term, isDoomed } = cell;
      const index = first + at;
      const committed = truth.committed.get(Math.min(index, now.commitIndex))?.term ?? 0;
      const isExcluded = index <= now.commitIndex ? committed !== term : committed > term;
      // Snapshots may have replaced every copy of the committed entry.
      const isHidden = [...now.logs.values()].some((log) => log.start > index);
      const isTrue = isDoomed === isExcluded || (isHidden && !isDoomed);
      tally.add(isDoomed ? "cell doomed" : "cell not doomed", isTrue, shown, [node.id, index]);
    }
}

function checkBadges(picture: PanelPicture, shown: Shown, tally: Tally): void {
  for (const node of picture.nodes) {
    const badge = nodeBadge(node, picture, undefined, picture.clock.time);
    if (badge === undefined) continue;
    const isTrue = askOracle(badgeOracles, badge, { ...shown, node: node.id });
    tally.add(`badge ${badge.kind}`, isTrue, shown, [node.id, badge]);
  }
}

function checkTitle(picture: PanelPicture, shown: Shown, tally: Tally): void {
  const { truth, now } = shown;
  const headline = createHeadline(picture);
  const text = headlineText(headline);
  assert(headline.notes.length <= 2 && !/\. \d/.test(text), text);
  const leader = newestLeaderAt(now);
  if (text.startsWith("No leader")) {
    const isDeposed = leader !== undefined && !truth.canCommit(now, leader.id);
    const hasNewerTerm = truth.run.events
      .slice(0, now.seq)
      .some((event) => event.kind === "termChanged" && event.term > (leader?.currentTerm ?? 0));
    const isTrue = leader === undefined || (isDeposed && hasNewerTerm);
    return tally.add("title no leader", isTrue, shown, text);
  }
  const isNamed =
    leader !== undefined &&
    nodesIn(text)[0] === leader.id &&
    numbersIn(text)[0] === leader.currentTerm;
  const isBlocked = headline.caveat !== undefined;
  const isTrue = isNamed && truth.canCommit(now, leader.id) !== isBlocked;
  tally.add(isBlocked ? "title no majority" : "title leads", isTrue, shown, text);
}

function checkSides(picture: PanelPicture, shown: Shown, tally: Tally): void {
  const { truth, now } = shown;
  for (const { nodes, label } of labelledSides(picture)) {
    const others = now.members.filter((id) => !nodes.includes(id));
    assert(nodes.every((one) => others.every((other) => now.cuts.has(`${one} ${other}`))));
    const up = nodes.filter((id) => now.states.has(id)).length;
    const [, side, count] = /^(majority|minority): (\d)/.exec(label) ?? [];
    if (side === undefined || truth.run.events.some(({ kind }) => kind === "membershipRequested"))
      continue;
    const unit = up === nodes.length ? `of ${now.members.length}` : "up";
    const isTrue =
      label.endsWith(`${count} ${unit}`) &&
      Number(count) === up &&
      up >= truth.majority === (side === "majority");
    tally.add(`side ${side}`, isTrue, shown, label);
  }
}

/** Tells the history what a client does if no node takes its command: one with a session waits, another gives up. */
function noteRefusal(event: TraceEvent, truth: SimulatedTruth, history: History): void {
  const submit = event.kind === "refused" ? truth.run.submits.get(event.action) : undefined;
  if (submit === undefined) return;
  const kind = submit.session === undefined ? "notStored" : "waiting";
  history.addClientNote({ kind, command: submit.command, time: event.time });
}

function checkRun(seed: number, tally: Tally): void {
  tally.seed = seed;
  const variation = variationOf(seed);
  const truth = new SimulatedTruth(seed, variation);
  const sample = new SampleRun(truth.run.first);
  const { history } = sample;
  for (const event of truth.run.events) {
    history.take(event);
    noteRefusal(event, truth, history);
  }
  checkForecasts(truth, history, tally);
  // A run that leaves out a rule has no rows, and no fates.
  if (variation.options?.ignoring !== undefined) return;
  checkReceipts(truth, history, tally);
  checkNarrator(truth, history, tally);
  const checked = new Set<string>();
  for (const now of truth.moments.filter((_, at) => at % 40 === 39)) {
    const shown = { truth, now };
    sample.session.seek(now.seq);
    const update = sample.update();
    assert(update.kind === "opened" && update.picture.entryTally !== null);
    const { picture } = update;
    checkEntries(shown, history, tally);
    const rows = checkRows(shown, history, checked, tally);
    const lastRow = rowOfLastCommand(rows, update.picture.entryTally.last?.row);
    checkTitle({ ...picture, event: null }, shown, tally);
    checkSides(picture, shown, tally);
    checkDownNodes(picture, shown, tally);
    checkBadges(picture, shown, tally);
    checkCells(picture, shown, tally);
    // A continued cluster has no last entry, and the run of another program has no tally.
    const { last: _, ...continued } = update.picture.entryTally;
    const notes = [picture.entryTally, continued, null].flatMap((entryTally) =>
      clusterNotes({ ...picture, entryTally }),
    );
    for (const { claim, text } of new Map(notes.map((note) => [note.text, note])).values())
      tally.add(
        `headline ${claim}`,
        headlineOracles[claim]({ ...shown, text, lastRow }),
        shown,
        text,
      );
  }
}

function tallyOf(seeds: Iterable<number>): Tally {
  const tally = new Tally();
  for (const seed of seeds) checkRun(seed, tally);
  return tally;
}

test("in two runs with random faults, every claim of the panel is true", () => {
  assert.deepEqual([...tallyOf([2, 5]).falseClaims.values()], []);
});

/**
 * Together, these have every kind of claim. With 37 and 1737, a term is won although its vote looks split. With 535,
 * deleted entries come back. With 49, a node that is being added completes a majority.
 */
const chosenSeeds = [
  0, 3, 4, 5, 7, 8, 9, 11, 13, 14, 26, 27, 34, 37, 46, 49, 68, 110, 221, 535, 634, 1271, 1737,
];

longTest("every kind of claim occurs in runs with random faults, and is always true", (context) => {
  const count = runsFewerCases ? 0 : Number(process.env["RAFT_LAB_SEEDS"] ?? 100);
  const { counts, falseClaims } = tallyOf(new Set([...chosenSeeds, ...Array(count).keys()]));
  if (!runsFewerCases) context.diagnostic([...counts].map((each) => each.join(" ")).join(", "));
  // Only a live cluster has sockets. cannot-connect.test.ts tests this claim.
  counts.delete("row noConnection");
  const untested = [...counts].flatMap(([kind, tests]) => (tests === 0 ? `never: ${kind}` : []));
  assert.deepEqual([...falseClaims.values(), ...untested], []);
});

test("a past moment, a branch and a history that forgets all have the episodes that were shown live", () => {
  const { events } = simulateRun(3, 100, true);
  const seq = events.length - 100;
  const [live, whole] = [historyOf(events.slice(0, seq)), historyOf(events)];
  for (const history of [whole, whole.fork(seq), historyOf(events, 600)]) {
    assert.deepEqual(history.episodesAt(seq).list, live.episodesAt(seq).list);
  }
});
