/** Runs a small Raft of three nodes in virtual time, right or with a bug, and lists its calls in the paper's words. */
import { RandomGenerator } from "../../../../src/sources/simulator/index.ts";
import type { Body, PaperEntry } from "../../message-checks/support/disguise.ts";

/** Each bug is named after the rule that it breaks. */
export const messageBugs = [
  "one-vote-per-term",
  "vote-for-up-to-date-log",
  "old-terms-are-refused",
  "leader-elected-by-quorum",
  "quorum-holds-committed",
] as const;

export type MessageBug = (typeof messageBugs)[number];

export interface PaperCall {
  readonly from: number;
  readonly to: number;
  readonly method: "RequestVote" | "AppendEntries";
  readonly args: Body;
  /** The sender's entry at prevLogIndex. */
  readonly previous: PaperEntry;
}

/** A call is sent; then it is lost, or answered; then its reply is lost, or returns. */
export type CallStep = { readonly time: number; readonly call: PaperCall } & (
  | { readonly kind: "sent" | "lost" | "replyLost" | "returned" }
  | { readonly kind: "answered"; readonly reply: Body }
);

const placeholder: PaperEntry = { Term: 0, Command: null };

class Node {
  term = 0;
  vote: number | undefined;
  role: "follower" | "candidate" | "leader" = "follower";
  log = [placeholder];
  commit = 0;
  next = [1, 1, 1];
  match = [0, 0, 0];
  due = 0;

  see(term: number): void {
    if (term > this.term) [this.term, this.vote, this.role] = [term, undefined, "follower"];
  }

  termAt(index: number): number {
    return this.log[index]?.Term ?? -1;
  }
}

/** After a calm second, one node after the other is cut off for a second, the leader every other time. */
export function messageRun(seed: number, bug?: MessageBug): readonly CallStep[] {
  const random = new RandomGenerator(seed);
  const nodes = [new Node(), new Node(), new Node()];
  const steps: CallStep[] = [];
  const agenda = new Map<number, (() => void)[]>();
  let [time, cut, commands] = [0, -1, 0];
  const wind = (node: Node) => (node.due = time + 300 + random.below(300));

  function travel(call: PaperCall, lost: "lost" | "replyLost", arrive: () => void): void {
    const isLost = [call.from, call.to].includes(cut) || (time > 1000 && random.happens(0.03));
    if (isLost) return void steps.push({ time, call, kind: lost });
    const arrival = time + 1 + random.below(12);
    agenda.set(arrival, [...(agenda.get(arrival) ?? []), arrive]);
  }

  function send(call: PaperCall, handle: () => boolean, onMessage: (isYes: boolean) => void): void {
    const [caller, callee] = [nodes[call.from] ?? new Node(), nodes[call.to] ?? new Node()];
    steps.push({ time, call, kind: "sent" });
    travel(call, "lost", () => {
      callee.see(Number(call.args["Term"]));
      const [isYes, Term] = [handle(), callee.term];
      const reply = { Term, [call.method === "RequestVote" ? "VoteGranted" : "Success"]: isYes };
      steps.push({ time, call, kind: "answered", reply });
      travel(call, "replyLost", () => {
        steps.push({ time, call, kind: "returned" });
        caller.see(Term);
        if (caller.term === call.args["Term"]) onMessage(isYes);
      });
    });
  }

  function askForVote(node: Node, from: number, voter: Node, to: number): void {
    const last = node.log.length - 1;
    const args = {
      Term: node.term,
      CandidateId: from,
      LastLogIndex: last,
      LastLogTerm: node.termAt(last),
    };
    const handle = () => {
      const own = voter.log.length - 1;
      const isUpToDate = (args.LastLogTerm - voter.termAt(own) || last - own) >= 0;
      const isYes =
        args.Term === voter.term &&
        ((voter.vote ?? from) === from || bug === "one-vote-per-term") &&
        (isUpToDate || bug === "vote-for-up-to-date-log");
      if (isYes) [voter.vote, voter.due] = [from, wind(voter)];
      return isYes;
    };
    send({ from, to, method: "RequestVote", args, previous: placeholder }, handle, (isYes) => {
      if (node.role !== "candidate" || !(isYes || bug === "leader-elected-by-quorum")) return;
      [node.role, node.due, node.match] = ["leader", time, [0, 0, 0]];
      node.next = nodes.map(() => node.log.length);
    });
  }

  function replicate(node: Node, from: number, follower: Node, to: number): void {
    const prev = Math.min(node.next[to] ?? 1, node.log.length) - 1;
    const [previous = placeholder, ...entries] = node.log.slice(prev);
    const position = { PrevLogIndex: prev, PrevLogTerm: previous.Term, LeaderCommit: node.commit };
    const Entries = entries.map(({ Term, Command }) => ({ Term, Command }));
    const args = { Term: node.term, LeaderId: from, ...position, Entries };
    const end = prev + entries.length;
    const handle = () => {
      if (args.Term < follower.term && bug !== "old-terms-are-refused") return false;
      [follower.role, follower.due] = ["follower", wind(follower)];
      if (follower.termAt(prev) !== previous.Term) return false;
      if (entries.some(({ Term }, at) => follower.termAt(prev + 1 + at) !== Term))
        follower.log = [...follower.log.slice(0, prev + 1), ...entries];
      follower.commit = Math.max(follower.commit, Math.min(position.LeaderCommit, end));
      return true;
    };
    send({ from, to, method: "AppendEntries", args, previous }, handle, (isYes) => {
      if (node.role !== "leader") return;
      if (isYes) node.match[to] = Math.max(node.match[to] ?? 0, end);
      node.next[to] = 1 + (isYes ? (node.match[to] ?? 0) : Math.max(0, prev - 4));
      if (isYes && node.termAt(end) === node.term) node.commit = Math.max(node.commit, end);
    });
  }

  function wake(node: Node, me: number): void {
    if (node.role === "leader") {
      node.due = time + 80;
      if (bug === "quorum-holds-committed") node.commit = node.log.length - 1;
      if (random.happens(0.5)) node.log = [...node.log, { Term: node.term, Command: ++commands }];
    } else
      [node.term, node.vote, node.role, node.due] = [node.term + 1, me, "candidate", wind(node)];
    const act = node.role === "leader" ? replicate : askForVote;
    for (const [to, other] of nodes.entries()) if (to !== me) act(node, me, other, to);
  }

  for (const node of nodes) wind(node);
  for (; time < 7000; time++) {
    if (time % 2000 === 0) cut = -1;
    if (time % 2000 === 1000) {
      const leader = nodes.findIndex(({ role }) => role === "leader");
      cut = (leader + (time % 4000 === 1000 ? 0 : 1)) % 3;
    }
    for (const arrive of agenda.get(time) ?? []) arrive();
    for (const [me, node] of nodes.entries()) if (time >= node.due) wake(node, me);
  }
  return steps;
}
