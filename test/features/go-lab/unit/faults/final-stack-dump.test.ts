import assert from "node:assert/strict";
import { test } from "node:test";
import { FinalStackDump } from "../../../../../src/features/go-lab/faults/final-stack-dump.ts";
import { StackSource } from "../../../../../src/features/go-lab/faults/stack-source.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

/** A comment at the end of a line is the name by which the stacks below refer to it. */
const raft = `package raft

func (rf *Raft) begin(isEarly bool) {
	rf.mu.Lock() // begin
	if isEarly {
		return // early
	}
	rf.mu.Unlock()
}

func (rf *Raft) GetState() {
	rf.mu.Lock() // state
	rf.mu.Unlock()
}

func (rf *Raft) ticker() {
	for {
		rf.begin(true) // beginning
		rf.elect() // electing
		time.Sleep(time.Second) // sleep
	}
}

func (rf *Raft) elect() {
	votes := make(chan bool)
	go func() {
		rf.peers[0].Call("Raft.RequestVote", 0, 0) // call
		votes <- true
		rf.committed <- true
	}()
	for {
		<-votes // votes
	}
}

func (rf *Raft) applier() {
	for {
		rf.next() // next
	}
}

func (rf *Raft) next() {
	<-rf.committed // idle
}
`;

const [file, lines] = ["/lab/raft/raft.go", raft.split("\n")];
const labelOf = (line: number) => lines[line - 1]?.split("// ")[1];

/** A frame such as `GetState state`: the function, and the name of the line. */
function frame(call: string) {
  const [name = "", label] = call.split(" ");
  if (label === undefined) return { name, file: "/go/src/other.go", line: 1, receiver: undefined };
  const line = lines.findIndex((each) => each.endsWith(`// ${label}`)) + 1;
  return { name: `lab/raft.(*Raft).${name}`, file, line, receiver: undefined };
}

function stack(state: string, ...calls: readonly string[]): string {
  const frames = calls.map(frame).map(({ name, file: path, line }) => {
    return `${name}(${/Raft\)\.\w+$/.test(name) ? "0x100" : ""})\n\t${path}:${line} +0x1`;
  });
  return [`goroutine 1 [${state}]:`, ...frames].join("\n");
}

/** Node 1 has these goroutines. If `taken` has frames, its lock is held. */
function looked(
  stacks: readonly string[],
  { taken = [] as readonly string[], heldFor = 900, silentFor = 900, isRunning = true } = {},
) {
  const locks = [{ address: 0x100, heldFor, callers: taken.map(frame) }];
  const text = stacks.join("\n\n");
  const life = { node: 1, isRunning, silentFor };
  const record = { kind: "stacks", process: 1, micros: 0, text, locks } as const;
  const lives = { at: (address: number) => (address === 0x100 ? life : undefined), newest: life };
  return new FinalStackDump({ record, lives }, new StackSource(parsedFiles([[file, raft]])));
}

const waiter = stack("semacquire", "sync.(*Mutex).Lock", "GetState state");
const taken = ["begin begin", "ticker beginning"];
const calling = stack("select", "lab/labrpc.(*ClientEnd).Call", "elect.func1 call");

test("a lock is left locked if its function has returned long ago, and the node stands still", () => {
  const blockage = looked([waiter], { taken }).leftLock?.blockage;
  assert(blockage?.kind === "left");
  assert.deepEqual(
    blockage.leaks.map(({ left }) => labelOf(left.line)),
    ["early"],
  );
});

test("a lock is not left locked if it may still be released, or its node is gone", () => {
  const caller = stack("sleep", "time.Sleep", "ticker sleep");
  assert.equal(looked([waiter, caller], { taken }).leftLock, undefined);
  for (const excuse of [{ heldFor: 20 }, { silentFor: 20 }, { isRunning: false }]) {
    assert.equal(looked([waiter], { taken, ...excuse }).leftLock, undefined);
  }
  // Another function could leave it locked, but that one has not taken it.
  assert.equal(looked([waiter], { taken: ["GetState state"] }).leftLock, undefined);
});

test("a loop waits for its calls, but neither a goroutine that collects votes nor an idle applier does", () => {
  const waits = (...stacks: readonly string[]) =>
    looked(stacks).callWaits.map(({ at }) => labelOf(at.line));
  const ticker = stack("chan receive", "elect votes", "ticker electing");
  assert.deepEqual(waits(ticker, calling), ["votes"]);
  assert.deepEqual(waits(ticker), []);
  assert.deepEqual(waits(stack("chan receive", "elect votes"), calling), []);
  assert.deepEqual(waits(stack("chan receive", "next idle", "applier next"), calling), []);
});

test("goroutines are grouped by their line, and the idle ones come last", () => {
  const idle = stack("chan receive", "next idle", "applier next");
  const stacks = [idle, ...Array.from({ length: 40 }, () => calling), waiter, waiter];
  assert.deepEqual(
    looked(stacks).facts.map(({ text, at }) => `${text} @${labelOf(at?.line ?? 0)}`),
    [
      "2 goroutines of node 1 wait for a lock @state",
      "40 goroutines wait for the reply to a call @call",
      "node 1 waits to receive from committed @idle",
    ],
  );
  assert.deepEqual(looked([idle], { isRunning: false }).facts, []);
});
