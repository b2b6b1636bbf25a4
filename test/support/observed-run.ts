import type { Entry, Message, NodeId } from "../../src/raft/index.ts";
import type {
  ClusterHappening,
  MessageId,
  NodeHappening,
  OriginalMessage,
  TraceEvent,
} from "../../src/trace/index.ts";

/** A message without its sender and its receiver. */
type Words<Kind extends Message> = Kind extends Message ? Omit<Kind, "from" | "to"> : never;

/** Makes the events that a recording of a student's program would have. */
export class ObservedRunBuilder {
  readonly events: TraceEvent[] = [];
  #time = 0;
  #messages = 0;

  /** Lets this much time pass. */
  wait(millis: number): void {
    this.#time += millis;
  }

  at(node: NodeId, ...happenings: readonly NodeHappening[]): void {
    for (const happening of happenings) this.events.push({ ...this.#stamp, node, ...happening });
  }

  cluster(happening: ClusterHappening): void {
    this.events.push({ ...this.#stamp, node: null, ...happening });
  }

  begin(name: string, size: number): readonly NodeId[] {
    const members = Array.from({ length: size }, (_, i) => `n${i}`);
    this.cluster({ kind: "testBegan", name });
    for (const node of members) this.at(node, { kind: "appeared", members });
    return members;
  }

  send(from: NodeId, to: NodeId, words: Words<Message>): MessageId {
    const message: Message = { ...words, from, to };
    const id = ++this.#messages;
    const original = originalOf(message);
    this.at(from, { kind: "sent", id, message, arrival: this.#time + 3, original });
    return id;
  }

  /** Sends a message that arrives 3 ms later. */
  tell(from: NodeId, to: NodeId, words: Words<Message>): void {
    const id = this.send(from, to, words);
    this.wait(3);
    this.at(to, { kind: "received", id });
  }

  lose(id: MessageId, reason: "cut" | "down" | "lost"): void {
    this.cluster({ kind: "dropped", id, reason });
  }

  /** The node stands for election in a term. It asks the voters, and they all vote for it. */
  elect(node: NodeId, term: number, voters: readonly NodeId[], log: readonly Entry[] = []): void {
    const [lastLogIndex, lastLogTerm] = [log.length, log.at(-1)?.term ?? 0];
    this.stand(node, term);
    for (const voter of voters) {
      this.tell(node, voter, { kind: "RequestVote", term, lastLogIndex, lastLogTerm });
      const vote = { kind: "voted", candidate: node, term } as const;
      this.at(voter, { kind: "termChanged", term }, vote);
    }
    for (const voter of voters) {
      this.tell(voter, node, { kind: "RequestVoteReply", term, voteGranted: true });
    }
    this.at(node, { kind: "roleChanged", role: "leader", term });
    this.at(node, { kind: "leaderKnown", leaderId: node });
  }

  stand(node: NodeId, term: number): void {
    this.at(node, { kind: "termChanged", term }, { kind: "voted", candidate: node, term });
    this.at(node, { kind: "roleChanged", role: "candidate", term });
  }

  /** The leader stores an entry and sends it to the followers, and they store it, too. */
  replicate(
    leader: NodeId,
    followers: readonly NodeId[],
    log: readonly Entry[],
    entry: Entry,
  ): readonly Entry[] {
    const [index, { term }] = [log.length + 1, entry];
    const stored: readonly NodeHappening[] = [
      { kind: "appended", first: index, entries: [entry] },
      { kind: "saved", currentTerm: term, index, term },
    ];
    this.at(leader, ...stored);
    for (const follower of followers) {
      this.tell(leader, follower, {
        kind: "AppendEntries",
        term,
        prevLogIndex: index - 1,
        prevLogTerm: log.at(-1)?.term ?? 0,
        entries: [entry],
        leaderCommit: index - 1,
      });
      this.at(follower, { kind: "leaderKnown", leaderId: leader }, ...stored);
      const outcome = { success: true, matchIndex: index } as const;
      this.tell(follower, leader, { kind: "AppendEntriesReply", term, outcome });
    }
    return [...log, entry];
  }

  commit(nodes: readonly NodeId[], log: readonly Entry[]): void {
    for (const node of nodes) {
      this.at(node, { kind: "committed", index: log.length });
      this.at(node, { kind: "applied", first: log.length, entries: log.slice(-1) });
    }
  }

  get #stamp(): { readonly seq: number; readonly time: number } {
    return { seq: this.events.length, time: this.#time };
  }
}

export function command(term: number, text: string): Entry {
  return { kind: "command", term, command: text };
}

/**
 * Two tests of a student's program. In the first, three nodes elect a leader. In the second, the leader of
 * five nodes is cut off after two entries. Of the other nodes, one crashes, one comes back, and one still
 * stands for election when the tester gives up.
 */
export function observedRun(): readonly TraceEvent[] {
  const observer = new ObservedRunBuilder();
  observer.begin("TestInitialElection3A", 3);
  observer.wait(180);
  observer.elect("n1", 1, ["n0", "n2"]);
  observer.wait(60);
  observer.cluster({ kind: "testEnded", outcome: "passed", text: "" });

  observer.wait(20);
  observer.begin("TestBackup3B", 5);
  observer.wait(210);
  observer.elect("n0", 1, ["n1", "n2", "n3"]);
  const all = ["n0", "n1", "n2", "n3", "n4"];
  observer.at("n4", { kind: "termChanged", term: 1 });
  let log = observer.replicate("n0", all.slice(1), [], command(1, "101"));
  observer.commit(all, log);
  observer.wait(40);
  log = observer.replicate("n0", ["n1"], log, command(1, "102"));
  for (const other of all.slice(1)) {
    observer.cluster({ kind: "linkCut", from: "n0", to: other, action: "tester" });
    observer.cluster({ kind: "linkCut", from: other, to: "n0", action: "tester" });
  }
  const heartbeat = { kind: "AppendEntries", term: 1, entries: [], leaderCommit: 1 } as const;
  const lost = observer.send("n0", "n2", { ...heartbeat, prevLogIndex: 1, prevLogTerm: 1 });
  observer.lose(lost, "cut");
  observer.wait(30);
  observer.at("n4", { kind: "crashed", unsaved: 0, action: null });
  observer.wait(90);
  observer.at("n4", { kind: "appeared", members: all });
  observer.at("n3", { kind: "crashed", unsaved: 0, action: null });
  observer.wait(120);
  observer.stand("n2", 2);
  const asks = { kind: "RequestVote", term: 2, lastLogIndex: 1, lastLogTerm: 1 } as const;
  observer.tell("n2", "n1", asks);
  observer.at("n1", { kind: "termChanged", term: 2 });
  observer.tell("n1", "n2", { kind: "RequestVoteReply", term: 2, voteGranted: false });
  observer.tell("n2", "n4", asks);
  observer.at("n4", { kind: "termChanged", term: 2 });
  observer.at("n4", { kind: "voted", candidate: "n2", term: 2 });
  observer.tell("n4", "n2", { kind: "RequestVoteReply", term: 2, voteGranted: true });
  observer.send("n2", "n3", asks);
  const text = "one(102) failed to reach agreement";
  observer.cluster({ kind: "testEnded", outcome: "failed", text });
  return observer.events;
}

/** The fields of the message, with names that a student may have given to them. */
function originalOf(message: Message): OriginalMessage {
  const { kind, from, term } = message;
  const method = `Raft.${kind.replace(/Reply$/, "")}`;
  if (kind === "RequestVote") {
    const fields = [
      ["CandidateTerm", `${term}`],
      ["Candidate", from.slice(1)],
      ["LastIndex", `${message.lastLogIndex}`],
    ] as const;
    return { method, fields };
  }
  if (kind === "RequestVoteReply") {
    return {
      method,
      fields: [
        ["Term", `${term}`],
        ["Voted", `${message.voteGranted}`],
      ],
    };
  }
  return { method, fields: [["Term", `${term}`]] };
}
