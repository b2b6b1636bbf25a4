import type { Translate } from "../../../views/wording/index.ts";
import { formatLogLags, secondsTakenText, type LogLag } from "../report/index.ts";

/** The tests have an oracle for each kind, which compares it with the true run. */
export type StatusKind = keyof ReturnType<typeof statusTexts>;

/** What a step can say about the cluster and its files. A reason of the marking, or a finding, is quoted as it is. */
export function statusTexts(t: Translate) {
  return {
    noLeader: () => t("No leader has been elected yet."),
    firstElection: () => t("Waiting for the first election…"),
    nextElection: () => t("Waiting for the next election…"),
    tooFewToElect: () => t("Too few nodes are running to elect a leader."),
    noLeaderCrashed: () => t("You have not crashed a leader yet."),
    stopped: () => t("Your cluster has stopped. Start it again, and choose Continue."),
    noPartition: () => t("You have not partitioned the network yet."),
    leaderAlone: () => t("Another node must be running when the leader crashes."),
    noneRunning: () => t("No node is running."),
    electionFailed: () =>
      t(
        "The election has failed, and so will the next ones. Now restart nodes until a majority is running.",
      ),
    electionWillFail: () =>
      t("Too few nodes are running to elect a leader. Wait for an election to fail…"),
    nothingSubmitted: () => t("You have not submitted an entry yet."),
    noneOfYoursEverywhere: () => t("None of your entries is on every node yet."),
    noneEverywhere: () => t("No entry is on every node yet."),
    noneInMessages: () => t("The messages do not show a submitted entry on every node yet."),
    fewNodes: (nodes: number) => t("This lab needs at least {0} nodes.", nodes),
    fewEntries: (count: number, wanted: number) =>
      t("Your entries on every node: {0} of {1}.", count, wanted),
    downAndLacking: (node: string, index: number) =>
      t("{0} is still down, so it lacks entry {1}.", node, index),
    lacking: (node: string, index: number) => t("{0} does not have entry {1} yet.", node, index),
    allUp: () => t("Every node is running. Crash one, so that it misses your next entry."),
    noneMissed: () => t("No entry of yours has been committed while a node was down."),
    missed: () => t("A crashed node has missed your entry, and has not caught up yet."),
    logsSeen: (count: number, wanted: number) =>
      t("You have looked at {0} of {1} logs.", count, wanted),
    filesAgree: () => t("The files agree."),
    logsDiffer: () => t("The logs differ, but in no way that Raft forbids."),
    checking: () => t("Checking…"),
    firstLeader: (node: string, term: number) =>
      t("{0} became the first leader, in term {1}.", node, term),
    leaderCrashed: (node: string, term: number) =>
      t("{0} crashed as leader of term {1}.", node, term),
    successor: (node: string, term: number, millis: number) =>
      t("{0} was elected in term {1}, {2} later.", node, term, secondsTakenText(millis)),
    otherSize: (size: number) =>
      t(
        "The question is about three nodes. In your cluster of {0}, the majority is {1}.",
        size,
        Math.floor(size / 2) + 1,
      ),
    tourChapters: (count: number, all: number) =>
      t("You have finished {0} of {1} chapters.", count, all),
    tourOptional: () => t("Your lab is complete: the tour is optional."),
    mustCrash: (count: number) =>
      count <= 1
        ? t("One more node must crash: the leader.")
        : t("{0} more nodes must crash, including the leader.", count),
    behind: (lags: readonly LogLag[]) => formatLogLags(lags, t),
  };
}
