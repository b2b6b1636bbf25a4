import { formatLogLags, secondsTakenText, type LogLag } from "../report/index.ts";

/** The tests have an oracle for each kind, which compares it with the true run. */
export type StatusKind = keyof ReturnType<typeof statusTexts>;

/** What a step can say about the cluster and its files. A reason of the marking, or a finding, is quoted as it is. */
export function statusTexts() {
  return {
    noLeader: () => "No leader has been elected yet.",
    firstElection: () => "Waiting for the first election…",
    nextElection: () => "Waiting for the next election…",
    tooFewToElect: () => "Too few nodes are running to elect a leader.",
    noLeaderCrashed: () => "You have not crashed a leader yet.",
    stopped: () => "Your cluster has stopped. Start it again, and choose Continue.",
    noPartition: () => "You have not partitioned the network yet.",
    leaderAlone: () => "Another node must be running when the leader crashes.",
    noneRunning: () => "No node is running.",
    electionFailed: () =>
      "The election has failed, and so will the next ones. Now restart nodes until a majority is running.",
    electionWillFail: () =>
      "Too few nodes are running to elect a leader. Wait for an election to fail…",
    nothingSubmitted: () => "You have not submitted an entry yet.",
    noneOfYoursEverywhere: () => "None of your entries is on every node yet.",
    noneEverywhere: () => "No entry is on every node yet.",
    noneInMessages: () => "The messages do not show a submitted entry on every node yet.",
    fewNodes: (nodes: number) => `This lab needs at least ${nodes} nodes.`,
    fewEntries: (count: number, wanted: number) =>
      `Your entries on every node: ${count} of ${wanted}.`,
    downAndLacking: (node: string, index: number) =>
      `${node} is still down, so it lacks entry ${index}.`,
    lacking: (node: string, index: number) => `${node} does not have entry ${index} yet.`,
    allUp: () => "Every node is running. Crash one, so that it misses your next entry.",
    noneMissed: () => "No entry of yours has been committed while a node was down.",
    missed: () => "A crashed node has missed your entry, and has not caught up yet.",
    logsSeen: (count: number, wanted: number) => `You have looked at ${count} of ${wanted} logs.`,
    logsAgree: () => "The logs agree.",
    logsDiffer: () => "The logs differ, but in no way that Raft forbids.",
    checking: () => "Checking…",
    firstLeader: (node: string, term: number) =>
      `${node} became the first leader, in term ${term}.`,
    leaderCrashed: (node: string, term: number) => `${node} crashed as leader of term ${term}.`,
    successor: (node: string, term: number, millis: number) =>
      `${node} was elected in term ${term}, ${secondsTakenText(millis)} later.`,
    otherSize: (size: number) =>
      `The question is about three nodes. In your cluster of ${size}, the majority is ${Math.floor(size / 2) + 1}.`,
    tourChapters: (count: number, all: number) => `You have finished ${count} of ${all} chapters.`,
    tourOptional: () => "Your lab is complete: the tour is optional.",
    mustCrash: (count: number) =>
      count <= 1
        ? "One more node must crash: the leader."
        : `${count} more nodes must crash, including the leader.`,
    behind: (lags: readonly LogLag[]) => formatLogLags(lags),
  };
}
