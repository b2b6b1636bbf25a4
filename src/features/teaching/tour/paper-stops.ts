import { majorityOf, type NodeId } from "../../../raft/index.ts";
import {
  tourStopIds,
  type RecordedTour,
  type TourParticipants,
  type TourStopId,
} from "./record-paper-tour.ts";

/** One stop of the lesson in the paper's words, with its texts. */
export interface TourStop {
  readonly id: TourStopId;
  /** The number of events before this stop. */
  readonly seq: number;
  /** The text while the run moves to this stop: it says what to look at. */
  readonly watch: string;
  readonly title: string;
  /** Paragraphs. */
  readonly text: readonly string[];
  /** The section of the paper; empty if the stop is about the whole paper. */
  readonly section: string;
  /** The part of the panel to look at during the stop. */
  readonly focus: "ring" | "logTable" | "timeline" | null;
}

/** The stops of a recorded run, in order. */
export function paperTourStops(
  { seqs, participants, members }: RecordedTour,
  nameOf: (id: NodeId) => string,
  hasRealCluster = true,
): readonly TourStop[] {
  const size = members.length;
  const people: People = {
    ...participants,
    first: nameOf(participants.first),
    firstAsked: nameOf(participants.firstAsked),
    firstVoter: nameOf(participants.firstVoter),
    firstCopy: nameOf(participants.firstCopy),
    second: nameOf(participants.second),
    size,
    majority: majorityOf(size),
    hasRealCluster,
  };
  return tourStopIds.map((id) => ({ id, seq: seqs[id], ...pages[id](people) }));
}

/** The participants, with the names that the user sees in place of the ids. */
type People = TourParticipants & {
  readonly size: number;
  readonly majority: number;
  /** Whether the user can start nodes with sockets and files after the tour. */
  readonly hasRealCluster: boolean;
};

type Page = (people: People) => Omit<TourStop, "id" | "seq">;

/** The texts of each stop. Every sentence must be true in the recorded run: see test/features/teaching/unit/tour. */
const pages: Readonly<Record<TourStopId, Page>> = {
  start: ({ size }) => ({
    watch: "The nodes start.",
    title: `${size} nodes, and no leader yet`,
    text: [
      "Each circle is a node: a program that keeps a log. The goal is the same log on every node, even though any of them may crash. They all start as followers in term 0, with an empty log.",
      "The ring around a node is its election timeout. Each node picks the length at random, so two timeouts rarely run out at the same time.",
    ],
    section: "§5.1",
    focus: "ring",
  }),
  candidate: ({ first, firstAsked, firstTerm }) => ({
    watch: "Watch the rings run down.",
    title: `${first} starts an election`,
    text: [
      `${first} has not heard from a leader in time. It starts term ${firstTerm}, becomes a candidate (the diamond), votes for itself and asks the others for their votes. Each “vote?” is a RequestVote message.`,
      `The first request has just reached ${firstAsked}, which votes for ${first}. A node votes for at most one candidate per term, and saves its vote to disk before it replies.`,
    ],
    section: "§5.2",
    focus: "ring",
  }),
  votes: ({ first, firstVoter, size, majority }) => ({
    watch: "Each “yes” is a reply that grants the vote.",
    title: `${first} has 2 of the ${majority} votes it needs`,
    text: [
      `The vote from ${firstVoter} has arrived, and ${first} also has its own. There is one dot around the diamond for each node; a filled dot is a vote.`,
      `A candidate needs ${majority} votes to win: a majority of all ${size} nodes.`,
    ],
    section: "§5.2",
    focus: "ring",
  }),
  leader: ({ first, firstTerm, size, majority }) => ({
    watch: "One more vote is enough.",
    title: `${first} is the leader of term ${firstTerm}`,
    text: [
      `${first} has ${majority} of ${size} votes, including its own, so it becomes the leader: the square with the crown. It does not have to wait for the other replies.`,
      "Any two majorities share a node, and that node votes only once per term. So a term can never have two leaders.",
    ],
    section: "§5.2",
    focus: "ring",
  }),
  heartbeats: ({ first }) => ({
    watch: "The new leader announces itself right away.",
    title: "Heartbeats prevent new elections",
    text: [
      `The small dots are heartbeats from ${first}: AppendEntries messages without entries. Each one resets the election timeout of the follower that receives it. So nobody starts an election as long as heartbeats keep arriving.`,
      "The timeline shows the same events from left to right: a line for each node, and a stroke for each message. The double line is the leader.",
    ],
    section: "§5.2",
    focus: "timeline",
  }),
  copies: ({ first, firstCopy, entry, size }) => ({
    watch: "A client sends the leader a command: x=1.",
    title: `${first} replicates the entry`,
    text: [
      `${first} has appended the command to its log as entry ${entry}, and sent it to all followers. ${firstCopy} has received it, so 2 of ${size} nodes have it.`,
      "Each row is one node's log, and the term is shown above its entries. The entry is dashed because it is not committed yet: it could still be lost.",
    ],
    section: "§5.3",
    focus: "logTable",
  }),
  committed: ({ first, entry, majority, size }) => ({
    watch: "Each follower replies once it has saved the entry.",
    title: `Entry ${entry} is committed`,
    text: [
      `${first} now knows that ${majority} of ${size} nodes have stored the entry. That is a majority, and the entry is from the leader's own term, so it is committed and will never be lost. ${first} applies it, x becomes 1, and the client gets its reply.`,
      `Entry ${entry} is filled now, and ${first}'s commit index has reached it. The followers do not know yet that it is committed, so their state machines are still empty.`,
    ],
    section: "§5.3",
    focus: "logTable",
  }),
  known: ({ entry }) => ({
    watch: "The next heartbeats carry the news.",
    title: "The followers learn that it is committed",
    text: [
      `Every AppendEntries carries the leader's commit index. Every node has now applied entry ${entry}, so x is 1 in all state machines.`,
      "All nodes apply the same commands in the same order, so they all reach the same state.",
    ],
    section: "§5.3",
    focus: "logTable",
  }),
  crash: ({ first }) => ({
    watch: "Everything is quiet, until…",
    title: `${first} crashes`,
    text: [
      "The leader is down, and has lost everything that was not on its disk. Nobody tells the followers: they just stop hearing from it.",
      "Watch their rings. The heartbeats that were already sent still arrive. After that, nothing resets the timeouts.",
    ],
    section: "§5.2",
    focus: "ring",
  }),
  secondCandidate: ({ first, second, secondTerm }) => ({
    watch: "Which follower times out first?",
    title: `${second} is a candidate in term ${secondTerm}`,
    text: [
      `${second} starts term ${secondTerm} and asks for votes. Nodes and messages have the colour of their term, so you can watch the new term spread. The request to ${first} goes unanswered.`,
      "Each request carries the term and index of the candidate's last entry. A node votes no if its own log is more up-to-date. So only a candidate with every committed entry can win.",
    ],
    section: "§5.4.1",
    focus: "ring",
  }),
  secondLeader: ({ second, secondTerm, entry, size, majority }) => ({
    watch: `${size - 1} nodes are left. Are they enough?`,
    title: `${second} is the leader of term ${secondTerm}`,
    text: [
      `${majority} votes are a majority of ${size}: the crashed node still counts as a member. With ${size - majority + 1} of ${size} nodes down, no leader could be elected and no new entry could be committed.`,
      `Entry ${entry} was committed, so it is in ${second}'s log, as Raft guarantees.`,
    ],
    section: "§5.4",
    focus: "ring",
  }),
  goesOn: ({ first, second, secondEntry, size }) => ({
    watch: "Another client, another command: x=2.",
    title: "A majority is enough to keep working",
    text: [
      `Entry ${secondEntry}, x=2, is committed, and ${size - 1} of ${size} nodes have it. ${first} is still down, so its log ends earlier.`,
      `The entry before it is a no-op, an empty entry that ${second} appended when it was elected. A leader counts replicas only for entries from its own term. Committing the no-op also commits all earlier entries.`,
    ],
    section: "§5.4.2",
    focus: "logTable",
  }),
  returns: ({ first, firstTerm, secondTerm }) => ({
    watch: "What about the node that crashed?",
    title: `${first} comes back`,
    text: [
      `It reads its term, its vote and its log from disk, and restarts as a follower in term ${firstTerm}. It does not know yet that term ${secondTerm} has begun.`,
      "The next AppendEntries from the new leader brings it the new term and the entries that it missed.",
    ],
    section: "§5.5",
    focus: "ring",
  }),
  end: ({ first, hasRealCluster }) => ({
    watch: `${first} catches up.`,
    title: "That is the core of Raft",
    text: [
      "All logs match again. Each term has at most one leader. An entry from the leader's own term is committed once a majority has stored it, and so are all entries before it. For an older entry, a majority alone is not enough (Figure 8).",
      "Any two majorities share a node, and no node votes for a log that is less up-to-date than its own. So every later leader has every committed entry.",
      hasRealCluster
        ? "Next, start a cluster of your own, with real sockets and files. Find its leader, and crash it."
        : "Next, start a simulation of your own. Find its leader, and crash it.",
    ],
    section: "",
    focus: null,
  }),
};
