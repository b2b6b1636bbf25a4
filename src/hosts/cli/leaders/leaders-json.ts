import {
  leaderSummaryLines,
  leadsAtEnd,
  summarizeLeaders,
  type ClusterAccount,
  type Leadership,
} from "../../../sources/logs/index.ts";
import { shownJson } from "../../../sources/text/index.ts";

/** The result of `leaders` for other programs, as docs/formats.md describes it. It says no more than the text. */
export function leadersJson(accounts: readonly ClusterAccount[]): string {
  const answer = accounts.length === 0 ? [] : leaderSummaryLines(summarizeLeaders(accounts));
  return shownJson({ version: 1, answer, runs: accounts.map(runOf) });
}

function runOf(account: ClusterAccount) {
  const { title: name, history, guess } = account;
  if (guess === undefined) return knownRunOf(account);
  const wins = history.leaderships.length === 0 ? guess.quotes : [];
  return {
    name,
    format: "guessed",
    doubt: doubtOf(account),
    mayLackLeaders: true,
    leaders: history.leaderships.map(leaderOf),
    linesLikeWins: wins.map(({ file, line, text }) => ({ file, line: line + 1, text })),
  };
}

function knownRunOf(account: ClusterAccount) {
  const { title: name, history, endings, intervals } = account;
  return {
    name,
    format: "known",
    doubt: doubtOf(account),
    mayLackLeaders: history.isAtLeast.leaderships,
    leaders: history.leaderships.map((leadership, row) => ({
      ...leaderOf(leadership),
      wonAt: leadership.basis === "win" ? timeOf(leadership.from) : null,
      end: endings[row]?.kind ?? "unknown",
      leadsAtEnd: leadsAtEnd(leadership, endings[row] ?? null),
      guessed: leadership.isGuess,
    })),
    withoutLeader: intervals.map(({ from, millis, max, nodes, mayHaveHadLeader }) => ({
      from: timeOf(from),
      leastMillis: Math.floor(millis),
      mostMillis: max === null ? null : Math.ceil(max),
      onlyFor: mayHaveHadLeader ? nodes : null,
    })),
  };
}

function doubtOf({ doubts }: ClusterAccount): string | null {
  return doubts.length === 0 ? null : doubts.map(({ detail }) => detail).join(" ");
}

function leaderOf({ leader, term, file, line }: Leadership) {
  return { node: leader, term, file, line: line + 1 };
}

/** A line without a year or a date is read as one of an earlier time. That date must not be shown. */
const firstWithYear = Date.UTC(2002, 0);

function timeOf(time: number | null): string | null {
  return time === null || time < firstWithYear ? null : new Date(time).toISOString();
}
