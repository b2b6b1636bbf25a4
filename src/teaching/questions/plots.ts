import type { Letter } from "../../sources/scenario/index.ts";
import type { Chance } from "../../sources/simulator/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { canSenderLead, drawTrio, electSender, longestLog, type Trio } from "./trio.ts";
import { agreedLength, isAsUpToDate, oneOf } from "./reachable.ts";
import type { Rehearsal } from "./rehearsal.ts";

/** How real nodes come to a request that waits for its receiver. */
export interface Plot {
  readonly kind: "RequestVote" | "AppendEntries";
  readonly trio: Trio;
  /** Plays the nodes, and returns the request. It draws no chance, so the proof can play it again. */
  readonly play: (rehearsal: Rehearsal) => Letter;
  /** Corrects a student who expects the opposite reply. */
  readonly correction: string;
}

/** Half of the requests are refused, each by exactly one rule of Figure 2. */
export function drawPlot(chance: Chance, say: Say): Plot {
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
  return oneOf(chance, [...votes, ...entries])(chance, say);
}

/** All three nodes begin in the same term, so that every vote of the receiver is given in the rehearsal. */
function drawVoters(chance: Chance, fits: (trio: Trio) => boolean): Trio {
  const trio = drawTrio(chance, { longest: 6 }, (each) => hasLaterTerms(each) && fits(each));
  return { ...trio, receiver: { ...trio.receiver, currentTerm: trio.sender.currentTerm } };
}

const hasLaterTerms = ({ sender, receiver }: Trio) =>
  [...sender.log, ...receiver.log].some((term) => term > 1);
const isSenderFit = ({ sender, receiver }: Trio) => isAsUpToDate(sender.log, receiver.log);
const isThirdFit = ({ third, receiver }: Trio) => isAsUpToDate(third.log, receiver.log);
const leadOfSender = ({ sender, receiver }: Trio) => sender.log.length - receiver.log.length;

/** The third node and the sender each start some elections. The receiver hears the third node first. */
function rivals(trio: Trio, elections: { readonly third: number; readonly sender: number }) {
  const { sender, receiver, third } = trio;
  const play = (rehearsal: Rehearsal): Letter => {
    for (let i = 0; i < elections.third; i++) rehearsal.play(`wake ${third.id}`);
    rehearsal.deliver(third.id, receiver.id);
    for (let i = 0; i < elections.sender; i++) rehearsal.play(`wake ${sender.id}`);
    return rehearsal.newest(sender.id, receiver.id);
  };
  return { kind: "RequestVote", trio, play } as const;
}

function staleVote(chance: Chance, say: Say): Plot {
  const trio = drawVoters(chance, (each) => isSenderFit(each) && !isThirdFit(each));
  return {
    ...rivals(trio, { third: 2, sender: 1 }),
    correction: say(
      "The terms are compared first. In an old term, even an up-to-date log wins no vote.",
    ),
  };
}

function spentVote(chance: Chance, say: Say): Plot {
  const trio = drawVoters(chance, (each) => isSenderFit(each) && isThirdFit(each));
  return {
    ...rivals(trio, { third: 1, sender: 1 }),
    correction: say(
      "An up-to-date log is not enough. A node never takes back its vote within a term.",
    ),
  };
}

function candidateBehind(chance: Chance, say: Say): Plot {
  const isLonger = chance.happens(0.5);
  const isNewerTerm = chance.happens(0.6);
  const trio = drawVoters(
    chance,
    (each) =>
      !isSenderFit(each) &&
      (!isLonger || leadOfSender(each) > 0) &&
      (isNewerTerm || !isThirdFit(each)),
  );
  return {
    ...rivals(trio, { third: 1, sender: isNewerTerm ? 2 : 1 }),
    correction: say(
      "A high term or a long log is not enough. The voter compares the last entries of the two logs.",
    ),
  };
}

function voteOfOlderTerm(chance: Chance, say: Say): Plot {
  const trio = drawVoters(chance, (each) => isSenderFit(each) && isThirdFit(each));
  return {
    ...rivals(trio, { third: 1, sender: 2 }),
    correction: say("A vote counts only in its term. In a newer term the node can vote again."),
  };
}

function repeatedVote(chance: Chance, say: Say): Plot {
  const trio = drawVoters(chance, isSenderFit);
  const { sender, receiver } = trio;
  return {
    kind: "RequestVote",
    trio,
    play: (rehearsal) => {
      rehearsal.play(`wake ${sender.id}`);
      return rehearsal.deliver(sender.id, receiver.id);
    },
    correction: say(
      "The node has voted, but for this very candidate. Its first reply may have been lost.",
    ),
  };
}

function shortCandidate(chance: Chance, say: Say): Plot {
  const isShorter = chance.happens(0.6);
  const trio = drawVoters(
    chance,
    (each) => isSenderFit(each) && !isThirdFit(each) && leadOfSender(each) <= (isShorter ? -1 : 0),
  );
  return {
    ...rivals(trio, { third: 1, sender: 1 }),
    correction: say(
      "The candidate's log need not be longer than the voter's, only at least as up-to-date.",
    ),
  };
}

/** The leader's log leaves room for its no-op and for this many commands. */
function drawLeader(chance: Chance, fits: (trio: Trio) => boolean, commands = 0): Trio {
  return drawTrio(chance, { longest: longestLog }, (trio) => {
    const hasRoom = trio.sender.log.length + 1 + commands <= longestLog;
    return hasRoom && hasLaterTerms(trio) && canSenderLead(trio) && fits(trio);
  });
}

function submit(rehearsal: Rehearsal, { sender }: Trio, commands: number): void {
  for (let i = 0; i < commands; i++) rehearsal.play(`submit 1 command to ${sender.id}`);
}

const agreedIn = ({ sender, receiver }: Trio) => agreedLength(sender.log, receiver.log);

/** The first request of a new leader. */
function firstRequest(chance: Chance, trio: Trio) {
  const isAsked = chance.happens(0.5);
  const play = (rehearsal: Rehearsal): Letter => {
    electSender(rehearsal, trio, isAsked);
    return rehearsal.newest(trio.sender.id, trio.receiver.id);
  };
  return { kind: "AppendEntries", trio, play } as const;
}

function staleLeader(chance: Chance, say: Say): Plot {
  const trio = drawLeader(chance, (each) => agreedIn(each) === each.sender.log.length);
  const first = firstRequest(chance, trio);
  return {
    ...first,
    play: (rehearsal) => {
      const request = first.play(rehearsal);
      rehearsal.play(`wake ${trio.third.id}`);
      rehearsal.deliver(trio.third.id, trio.receiver.id);
      return request;
    },
    correction: say("It is not enough that the logs match. The terms are compared first."),
  };
}

function missingEntry(chance: Chance, say: Say): Plot {
  const trio = drawLeader(chance, (each) => leadOfSender(each) > 0);
  return {
    ...firstRequest(chance, trio),
    correction: say(
      "A log never has a hole. The follower must have the entry before the new ones.",
    ),
  };
}

function conflictingEntry(chance: Chance, say: Say): Plot {
  const trio = drawLeader(
    chance,
    (each) => leadOfSender(each) <= 0 && agreedIn(each) < each.sender.log.length,
  );
  return {
    ...firstRequest(chance, trio),
    correction: say(
      "It is not enough to have an entry at prevLogIndex. Its term must be prevLogTerm.",
    ),
  };
}

/** The leader goes back until its request fits the receiver's log. Then it gets commands that the request lacks. */
function fittingRequest(chance: Chance, fits: (trio: Trio) => boolean) {
  const commands = chance.below(3);
  const trio = drawLeader(chance, fits, commands);
  const first = firstRequest(chance, trio);
  const { sender, receiver } = trio;
  const play = (rehearsal: Rehearsal): Letter => {
    let request = first.play(rehearsal);
    while (
      request.message.kind === "AppendEntries" &&
      request.message.prevLogIndex > agreedIn(trio)
    ) {
      rehearsal.deliver(sender.id, receiver.id);
      rehearsal.deliver(receiver.id, sender.id);
      request = rehearsal.newest(sender.id, receiver.id);
    }
    submit(rehearsal, trio, commands);
    return request;
  };
  return { ...first, play };
}

function newEntries(chance: Chance, say: Say): Plot {
  return {
    ...fittingRequest(chance, (each) => agreedIn(each) === each.receiver.log.length),
    correction: say(
      "The follower's log may lag behind the leader's. Only the entry at prevLogIndex must match.",
    ),
  };
}

function replacedEntries(chance: Chance, say: Say): Plot {
  return {
    ...fittingRequest(chance, (each) => agreedIn(each) < each.receiver.log.length),
    correction: say(
      "A conflict after prevLogIndex is no reason to refuse. The follower deletes such entries.",
    ),
  };
}

function delayedEntries(chance: Chance, say: Say): Plot {
  const [replicated, unsent] = [1 + chance.below(2), chance.below(3)];
  const trio = drawLeader(chance, () => true, replicated + unsent);
  const { sender, receiver } = trio;
  const first = firstRequest(chance, trio);
  return {
    ...first,
    play: (rehearsal) => {
      const request = first.play(rehearsal);
      submit(rehearsal, trio, replicated);
      rehearsal.play(`talk ${sender.id} ${receiver.id}`);
      submit(rehearsal, trio, unsent);
      return request;
    },
    correction: say(
      "A follower does not refuse entries that it has already. Only the entry at prevLogIndex must match.",
    ),
  };
}
