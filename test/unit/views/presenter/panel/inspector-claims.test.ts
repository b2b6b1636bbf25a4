import assert from "node:assert/strict";
import { lastIndex, termAt } from "../../../../../src/raft/index.ts";
import { forecastEntry, type History } from "../../../../../src/run/history/index.ts";
import { selectionDetail } from "../../../../../src/views/presenter/panel/selection-detail.ts";
import {
  clientResponseText,
  forecastTexts,
} from "../../../../../src/views/wording/sentences/index.ts";
import {
  isDoomed,
  isSafe,
  presentLogs,
  wouldVote,
  wouldWin,
} from "../../../../support/election-search.ts";
import { longTest } from "../../../../support/long-test.ts";
import {
  fuzzClaims,
  isMajority,
  leadsTerm,
  votersOf,
  type CheckClaim,
  type SimulatedTruth,
  type TrueMoment,
} from "../../../../support/simulated-truth.ts";
import { historyOf } from "../../../run/history/runs.ts";

// Compares the words of the inspector and of the answers to clients with the simulator's own nodes, with a search of
// the possible elections, and with the rest of the run. claims.test.ts has an oracle for each kind of claim.

interface Context {
  readonly truth: SimulatedTruth;
  readonly check: CheckClaim;
  readonly now: TrueMoment;
  readonly history: History;
}

const format = { nameOf: (id: string) => id.replace("n", "node") };

/** The numbers of the nodes that a text names. */
function nodesIn(text: string): readonly number[] {
  return Array.from(text.matchAll(/node(\d)/g), ([, number]) => Number(number));
}

function detailOf(
  selection: Parameters<typeof selectionDetail>[0],
  { truth, now, history }: Context,
) {
  const { members } = truth.run.simulator;
  return selectionDetail(selection, history.moment(now.seq), {
    history,
    format,
    members,
    variable: null,
  });
}

function checkEntry(index: number, term: number, context: Context): void {
  const { truth, check, now, history } = context;
  const detail = detailOf({ kind: "entry", index, term }, context);
  if (detail?.kind !== "entry") return;
  const moment = history.moment(now.seq);
  const forecast = forecastTexts(
    forecastEntry(history.entryStatus(index, moment, term), moment),
    format,
  );
  const isCommitted = truth.isCommitted(now, index, term);
  const knows = (node: number) => (now.states.get(`n${node}`)?.commitIndex ?? 0) >= index;
  for (const { text } of [...detail.why, ...forecast]) {
    const named = nodesIn(text);
    check(text, /^Entry \d+ of term (\d+) is/, (said) => said === term);
    check(text, /^It is committed:|it is permanent/, () => isCommitted);
    check(text, /is not committed|leader (?:can|to) commit it/, () => !isCommitted);
    check(text, /^Nodes that know/, () => isCommitted && named.every(knows));
    check(
      text,
      /^No running node knows/,
      () => isCommitted && truth.ids.every((_, at) => !knows(at + 1)),
    );
    check(text, /^Not known yet to/, () => !named.some(knows));
    check(text, /the stale leader, node(\d)/, (node) => !truth.canCommit(now, `n${node}`));
    check(text, /^It is safe/, () => isSafe(index, term, now, truth));
    check(text, /^Every future leader/, () => isSafe(index, term, now, truth));
    check(
      text,
      /can never be committed, because entry (\d+) of term (\d+)/,
      (other, ofTerm) => isDoomed(index, term, now, truth) && truth.isCommitted(now, other, ofTerm),
    );
    check(text, /could win an election without it/, () => {
      const logs = presentLogs(now, truth);
      return named.every(
        (node) => logs[node - 1]?.[index - 1] !== term && wouldWin(logs[node - 1], logs),
      );
    });
    check(text, /replace it|will be replaced/, () => !isSafe(index, term, now, truth));
    check(
      text,
      /node(\d), has .*(\d) of the (\d) copies it needs/,
      (node, count, needed) => count < needed && now.states.get(`n${node}`)?.currentTerm === term,
    );
  }
}

function checkNode(node: number, context: Context): void {
  const { truth, check, now } = context;
  const id = `n${node}`;
  const detail = detailOf({ kind: "node", node: id }, context);
  const logs = presentLogs(now, truth);
  const own = logs[node - 1];
  const voters = logs.flatMap((log, at) => (wouldVote(log, own) ? [at + 1] : []));
  for (const text of (detail?.kind === "node" ? detail.electability : undefined)?.split(". ") ??
    []) {
    const named = nodesIn(text);
    const hasSameLastTerm = (other: number) => logs[other - 1]?.at(-1) === own?.at(-1);
    check(text, /could be elected/, () => wouldWin(own, logs) && named.join() === voters.join());
    check(text, /could be elected/, () =>
      named.every((each) => text.includes(`node${each} (down)`) !== now.states.has(`n${each}`)),
    );
    check(text, /cannot be elected/, () => !wouldWin(own, logs) && named.join() === voters.join());
    check(text, /a newer last term/, () =>
      named.every((each) => !voters.includes(each) && !hasSameLastTerm(each)),
    );
    check(text, /more entries/, () =>
      named.every((each) => !voters.includes(each) && hasSameLastTerm(each)),
    );
  }
}

function checkRole(node: number, context: Context): void {
  const { truth, check, now } = context;
  const id = `n${node}`;
  const detail = detailOf({ kind: "node", node: id }, context);
  const state = now.states.get(id);
  const whyRole = (detail?.kind === "node" && detail.whyRole) || [];
  assert.equal(whyRole.length, state === undefined ? 0 : 2);
  if (state === undefined) return;
  const { role, currentTerm } = state;
  const past = truth.moments.filter(({ seq }) => seq <= now.seq);
  const at = past.findLastIndex(({ states }) => states.get(id)?.role.kind !== role.kind);
  const [was, is] = [past[at]?.states.get(id), past[at + 1]?.states.get(id)];
  const isRestarted = truth.run.events
    .slice(past[at]?.seq, now.seq)
    .some((event) => event.kind === "started" && event.node === id);
  const hasWon = (other: number, term: number) =>
    truth.leaders.some((each) => each.id === `n${other}` && each.currentTerm === term);
  const isVoter = votersOf(now.configurations.get(id)).includes(id);
  for (const { text } of whyRole) {
    check(text, /is the leader: it has won term (\d+)/, (term) => leadsTerm(now, node, term));
    check(text, /^It still leads/, () => role.kind === "leader" && is?.currentTerm === currentTerm);
    check(
      text,
      /is a candidate: .* term (\d+)/,
      (term) => role.kind === "candidate" && term === currentTerm,
    );
    check(
      text,
      /has not counted a majority/,
      () => role.kind === "candidate" && !isMajority(now.configurations.get(id), [...role.votes]),
    );
    check(text, /is a follower/, () => role.kind === "follower");
    check(text, /every node starts as one/, () => isRestarted);
    check(
      text,
      /learnt that node(\d) had won term (\d+)/,
      (other, term) => !isRestarted && hasWon(other, term) && is?.currentTerm === term,
    );
    check(
      text,
      /learnt of the newer term (\d+)/,
      (term) => !isRestarted && is?.currentTerm === term && (was?.currentTerm ?? term) < term,
    );
    check(text, /^It stays one until/, () => role.kind === "follower" && isVoter);
  }
}

function checkRestarts(context: Omit<Context, "now">): void {
  const { truth, check } = context;
  for (const event of truth.run.events) {
    if (event.kind !== "started") continue;
    const now = truth.at(event.seq + 1);
    const card = detailOf({ kind: "restart", seq: event.seq + 1 }, { ...context, now });
    const was = truth.moments.findLast(({ seq }) => seq <= event.seq)?.lastStates.get(event.node);
    assert.equal(card !== null, was !== undefined);
    if (card?.kind !== "restart" || was === undefined) continue;
    const { currentTerm, votedFor, log, snapshot } = event.saved;
    for (const { text } of card.why) {
      check(text, /begins with its snapshot/, () => snapshot != null);
      check(text, /begins empty/, () => snapshot == null);
    }
    const lost = card.lost.map((field) => `lost ${field.join(" ")}`);
    for (const text of [...card.kept.map((field) => field.join(" ")), lost.join(", ")]) {
      check(text, /^currentTerm (\d+)$/, (term) => term === currentTerm);
      check(text, /^votedFor node(\d)$/, (node) => `n${node}` === votedFor);
      check(text, /^votedFor none$/, () => votedFor === null);
      check(text, /^log up to (\d+)/, (index) => index === lastIndex(log));
      check(text, /lost role leader → follower/, () => was.role.kind === "leader");
      check(text, /^lost commitIndex/, () => was.role.kind === "follower");
      check(
        text,
        /lost commitIndex (\d+) → (\d+)/,
        (old, index) => old === was.commitIndex && index === (snapshot?.index ?? 0),
      );
      check(
        text,
        /lost log up to (\d+) .* → up to (\d+)/,
        (old, index) => old === lastIndex(was.log) && index === lastIndex(log),
      );
    }
  }
}

function checkAnswers(truth: SimulatedTruth, check: CheckClaim): void {
  for (const event of truth.run.events) {
    if (event.kind !== "answered") continue;
    const text = clientResponseText(event.answer, format);
    const then = () => truth.at(event.seq + 1);
    check(text, /^Entry (\d+) of term (\d+) is committed/, (index, term) =>
      truth.isCommitted(then(), index, term),
    );
    check(
      text,
      /another leader's entry (\d+) was committed/,
      (index) => index <= then().commitIndex,
    );
    check(text, /read as of entry (\d+)/, (index) => index <= then().commitIndex);
  }
}

longTest(
  "under random faults and restarts of all nodes, the inspector, the forecasts and the answers are true",
  () => {
    fuzzClaims([0, 1, 2, 3, 4, 5, 6, 12, 13], (truth, check) => {
      const history = historyOf(truth.run.events);
      checkAnswers(truth, check);
      checkRestarts({ truth, check, history });
      for (const now of truth.moments.filter((_, at) => at % 25 === 24)) {
        const context = { truth, check, now, history };
        const seen = new Set<string>();
        for (const { log } of now.states.values()) {
          for (const index of [now.commitIndex, now.commitIndex + 1, lastIndex(log)]) {
            const term = termAt(log, index);
            if (index <= log.start || term === undefined || seen.has(`${index} ${term}`)) continue;
            seen.add(`${index} ${term}`);
            checkEntry(index, term, context);
          }
        }
        for (let node = 1; node <= truth.ids.length; node++) {
          checkNode(node, context);
          checkRole(node, context);
        }
      }
    });
  },
);
