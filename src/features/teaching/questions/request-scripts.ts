import type { MessageEnvelope } from "../../../sources/scenario/index.ts";
import type { RandomGenerator } from "../../../sources/simulator/index.ts";
import {
  canSenderLead,
  electSender,
  generateRequestNodes,
  maxQuestionLogLength,
  type RequestNodes,
} from "./request-nodes.ts";
import { commonPrefixLength, isAsUpToDate, pickRandom } from "./reachable-states.ts";
import type { QuestionGame } from "./question-game.ts";

/** How real nodes come to a request that waits for its receiver. */
export interface RequestScript {
  readonly kind: "RequestVote" | "AppendEntries";
  readonly nodes: RequestNodes;
  /** Plays the nodes, and returns the request. It uses no randomness, so the proof can play it again. */
  readonly play: (game: QuestionGame) => MessageEnvelope;
  /** Corrects a student who expects the opposite reply. */
  readonly correction: string;
}

/** Half of the requests are refused, each by exactly one rule of Figure 2. */
export function generateRequestScript(random: RandomGenerator): RequestScript {
  const votes = [
    staleVote,
    spentVote,
    candidateBehind,
    voteOfOlderTerm,
    repeatedVote,
    shortCandidate,
  ];
  const entries = [
    staleLeader,
    missingEntry,
    conflictingEntry,
    newEntries,
    replacedEntries,
    delayedEntries,
  ];
  return pickRandom(random, [...votes, ...entries])(random);
}

/** All three nodes begin in the same term, so that every vote of the receiver is given in the game. */
function generateVoters(
  random: RandomGenerator,
  fits: (nodes: RequestNodes) => boolean,
): RequestNodes {
  const nodes = generateRequestNodes(
    random,
    { maxLogLength: 6 },
    (each) => hasLaterTerms(each) && fits(each),
  );
  return { ...nodes, receiver: { ...nodes.receiver, currentTerm: nodes.sender.currentTerm } };
}

const hasLaterTerms = ({ sender, receiver }: RequestNodes) =>
  [...sender.log, ...receiver.log].some((term) => term > 1);
const isSenderFit = ({ sender, receiver }: RequestNodes) => isAsUpToDate(sender.log, receiver.log);
const isThirdFit = ({ third, receiver }: RequestNodes) => isAsUpToDate(third.log, receiver.log);
const leadOfSender = ({ sender, receiver }: RequestNodes) =>
  sender.log.length - receiver.log.length;

/** The third node and the sender each start some elections. The receiver hears the third node first. */
function rivals(
  nodes: RequestNodes,
  elections: { readonly third: number; readonly sender: number },
) {
  const { sender, receiver, third } = nodes;
  const play = (game: QuestionGame): MessageEnvelope => {
    for (let i = 0; i < elections.third; i++) game.play(`wake ${third.id}`);
    game.deliver(third.id, receiver.id);
    for (let i = 0; i < elections.sender; i++) game.play(`wake ${sender.id}`);
    return game.newest(sender.id, receiver.id);
  };
  return { kind: "RequestVote", nodes, play } as const;
}

function staleVote(random: RandomGenerator): RequestScript {
  const nodes = generateVoters(random, (each) => isSenderFit(each) && !isThirdFit(each));
  return {
    ...rivals(nodes, { third: 2, sender: 1 }),
    correction:
      "The terms are compared first. In an old term, even an up-to-date log wins no vote.",
  };
}

function spentVote(random: RandomGenerator): RequestScript {
  const nodes = generateVoters(random, (each) => isSenderFit(each) && isThirdFit(each));
  return {
    ...rivals(nodes, { third: 1, sender: 1 }),
    correction: "An up-to-date log is not enough. A node never takes back its vote within a term.",
  };
}

function candidateBehind(random: RandomGenerator): RequestScript {
  const isLonger = random.happens(0.5);
  const isNewerTerm = random.happens(0.6);
  const nodes = generateVoters(
    random,
    (each) =>
      !isSenderFit(each) &&
      (!isLonger || leadOfSender(each) > 0) &&
      (isNewerTerm || !isThirdFit(each)),
  );
  return {
    ...rivals(nodes, { third: 1, sender: isNewerTerm ? 2 : 1 }),
    correction:
      "A high term or a long log is not enough. The voter compares the last entries of the two logs.",
  };
}

function voteOfOlderTerm(random: RandomGenerator): RequestScript {
  const nodes = generateVoters(random, (each) => isSenderFit(each) && isThirdFit(each));
  return {
    ...rivals(nodes, { third: 1, sender: 2 }),
    correction: "A vote counts only in its term. In a newer term the node can vote again.",
  };
}

function repeatedVote(random: RandomGenerator): RequestScript {
  const nodes = generateVoters(random, isSenderFit);
  const { sender, receiver } = nodes;
  return {
    kind: "RequestVote",
    nodes,
    play: (game) => {
      game.play(`wake ${sender.id}`);
      return game.deliver(sender.id, receiver.id);
    },
    correction:
      "The node has voted, but for this very candidate. Its first reply may have been lost.",
  };
}

function shortCandidate(random: RandomGenerator): RequestScript {
  const isShorter = random.happens(0.6);
  const nodes = generateVoters(
    random,
    (each) => isSenderFit(each) && !isThirdFit(each) && leadOfSender(each) <= (isShorter ? -1 : 0),
  );
  return {
    ...rivals(nodes, { third: 1, sender: 1 }),
    correction:
      "The candidate's log need not be longer than the voter's, only at least as up-to-date.",
  };
}

/** The leader's log leaves room for its no-op and for this many commands. */
function generateLeader(
  random: RandomGenerator,
  fits: (nodes: RequestNodes) => boolean,
  commands = 0,
): RequestNodes {
  return generateRequestNodes(random, { maxLogLength: maxQuestionLogLength }, (nodes) => {
    const hasRoom = nodes.sender.log.length + 1 + commands <= maxQuestionLogLength;
    return hasRoom && hasLaterTerms(nodes) && canSenderLead(nodes) && fits(nodes);
  });
}

function submit(game: QuestionGame, { sender }: RequestNodes, commands: number): void {
  for (let i = 0; i < commands; i++) game.play(`submit 1 command to ${sender.id}`);
}

const agreedIn = ({ sender, receiver }: RequestNodes) =>
  commonPrefixLength(sender.log, receiver.log);

/** The first request of a new leader. */
function firstRequest(random: RandomGenerator, nodes: RequestNodes) {
  const isAsked = random.happens(0.5);
  const play = (game: QuestionGame): MessageEnvelope => {
    electSender(game, nodes, isAsked);
    return game.newest(nodes.sender.id, nodes.receiver.id);
  };
  return { kind: "AppendEntries", nodes, play } as const;
}

function staleLeader(random: RandomGenerator): RequestScript {
  const nodes = generateLeader(random, (each) => agreedIn(each) === each.sender.log.length);
  const first = firstRequest(random, nodes);
  return {
    ...first,
    play: (game) => {
      const request = first.play(game);
      game.play(`wake ${nodes.third.id}`);
      game.deliver(nodes.third.id, nodes.receiver.id);
      return request;
    },
    correction: "It is not enough that the logs match. The terms are compared first.",
  };
}

function missingEntry(random: RandomGenerator): RequestScript {
  const nodes = generateLeader(random, (each) => leadOfSender(each) > 0);
  return {
    ...firstRequest(random, nodes),
    correction: "A log never has a hole. The follower must have the entry before the new ones.",
  };
}

function conflictingEntry(random: RandomGenerator): RequestScript {
  const nodes = generateLeader(
    random,
    (each) => leadOfSender(each) <= 0 && agreedIn(each) < each.sender.log.length,
  );
  return {
    ...firstRequest(random, nodes),
    correction: "It is not enough to have an entry at prevLogIndex. Its term must be prevLogTerm.",
  };
}

/** The leader goes back until its request fits the receiver's log. Then it gets commands that the request lacks. */
function fittingRequest(random: RandomGenerator, fits: (nodes: RequestNodes) => boolean) {
  const commands = random.below(3);
  const nodes = generateLeader(random, fits, commands);
  const first = firstRequest(random, nodes);
  const { sender, receiver } = nodes;
  const play = (game: QuestionGame): MessageEnvelope => {
    let request = first.play(game);
    while (
      request.message.kind === "AppendEntries" &&
      request.message.prevLogIndex > agreedIn(nodes)
    ) {
      game.deliver(sender.id, receiver.id);
      game.deliver(receiver.id, sender.id);
      request = game.newest(sender.id, receiver.id);
    }
    submit(game, nodes, commands);
    return request;
  };
  return { ...first, play };
}

function newEntries(random: RandomGenerator): RequestScript {
  return {
    ...fittingRequest(random, (each) => agreedIn(each) === each.receiver.log.length),
    correction:
      "The follower's log may lag behind the leader's. Only the entry at prevLogIndex must match.",
  };
}

function replacedEntries(random: RandomGenerator): RequestScript {
  return {
    ...fittingRequest(random, (each) => agreedIn(each) < each.receiver.log.length),
    correction:
      "A conflict after prevLogIndex is no reason to refuse. The follower deletes such entries.",
  };
}

function delayedEntries(random: RandomGenerator): RequestScript {
  const [replicated, unsent] = [1 + random.below(2), random.below(3)];
  const nodes = generateLeader(random, () => true, replicated + unsent);
  const { sender, receiver } = nodes;
  const first = firstRequest(random, nodes);
  return {
    ...first,
    play: (game) => {
      const request = first.play(game);
      submit(game, nodes, replicated);
      game.play(`talk ${sender.id} ${receiver.id}`);
      submit(game, nodes, unsent);
      return request;
    },
    correction:
      "A follower does not refuse entries that it has already. Only the entry at prevLogIndex must match.",
  };
}
