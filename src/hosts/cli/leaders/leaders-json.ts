import {
  answerLines,
  answerOf,
  type ClusterAccount,
  type Leadership,
} from "../../../sources/logs/index.ts";
import { shownJson } from "../../../sources/text/index.ts";

/** The answer of `leaders` for other programs, as docs/formats.md describes it. It says no more than the text. */
export function leadersJson(accounts: readonly ClusterAccount[]): string {
  const answer = accounts.length === 0 ? [] : answerLines(answerOf(accounts));
  return shownJson({ version: 1, answer, runs: accounts.map(runOf) });
}

function runOf(account: ClusterAccount) {
  const { title: name, history, guess } = account;
  if (guess === undefined) return knownRunOf(account);
  const wins = history.leaderships.length === 0 ? guess.quotes : [];
  return {
    name,
    format: "guessed",
    doubt: guess.doubt,
    mayLackLeaders: true,
    leaders: history.leaderships.map(leaderOf),
    linesLikeWins: wins.map(({ file, line, text }) => ({ file, line: line + 1, text })),
  };
}

function knownRunOf({ title: name, history, endings, spells, standsOut }: ClusterAccount) {
  return {
    name,
    format: "known",
    doubt: (history.isUncertain ? standsOut?.text : history.runDoubt) ?? null,
    mayLackLeaders: history.isAtLeast.leaderships,
    leaders: history.leaderships.map((leadership, row) => ({
      ...leaderOf(leadership),
      wonAt: leadership.basis === "win" ? timeOf(leadership.from) : null,
      end: endings[row]?.kind ?? "unknown",
    })),
    withoutLeader: spells.map(({ from, millis, most, nodes, mayHaveHadLeader }) => ({
      from: timeOf(from),
      leastMillis: Math.floor(millis),
      mostMillis: most === null ? null : Math.ceil(most),
      onlyFor: mayHaveHadLeader ? nodes : null,
    })),
  };
}

function leaderOf({ leader, term, file, line }: Leadership) {
  return { node: leader, term, file, line: line + 1 };
}

/** A line without a year or a date is read as one of an earlier time. That date must not be shown. */
const firstWithYear = Date.UTC(2002, 0);

function timeOf(time: number | null): string | null {
  return time === null || time < firstWithYear ? null : new Date(time).toISOString();
}
