import assert from "node:assert/strict";
import { test } from "node:test";
import type { Finding } from "../../../../../src/rules/index.ts";
import {
  ObservedChecker,
  type ClusterFact,
} from "../../../../../src/features/message-checks/observed/index.ts";
import type { ObservedCall } from "../../../../../src/features/message-checks/translation/calls.ts";
import { EntryInterner } from "../../../../../src/features/message-checks/translation/entry-interner.ts";
import type { ObservedFact } from "../../../../../src/features/message-checks/translation/facts.ts";
import { FaultFinder } from "../../../../../src/features/go-lab/faults/fault-finder.ts";
import { StackSource } from "../../../../../src/features/go-lab/faults/stack-source.ts";
import { longTest } from "../../../../support/long-test.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

/** A comment at the end of a line is the name by which the stacks below refer to it. */
const raft = `package raft

func (rf *Raft) lock(why string) {
	rf.mu.Lock() // wrapped
}

func (rf *Raft) GetState() (int, bool) {
	rf.lock("state") // state
	defer rf.mu.Unlock()
	return rf.term, rf.isLeader // read
}

func (rf *Raft) Kill() {
	rf.mu.Lock() // kill
	defer func() { rf.mu.Unlock() }()
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock() // snapshot
	if index < 0 {
		log.Fatalf("snapshot %d is before the log", index) // fatal
	} else if rf.termAt(index) == 0 { // lookup
		rf.GetState() // again
	}
	rf.mu.Unlock()
}

func (rf *Raft) CondInstallSnapshot() bool {
	return <-rf.answers // answer
}

func (rf *Raft) Start() {
	rf.commands <- 1 // command
}

func (rf *Raft) termAt(index int) int {
	return rf.log[index-rf.start].Term // index
}

func (rf *Raft) applier() {
	for {
		rf.mu.Lock()
		for _, each := range []int{1, 2} {
			rf.cond.Wait() // cond
			rf.applyCh <- ApplyMsg{Index: each} // apply
		}
		rf.deliver() // deliver
		rf.mu.Unlock()
	}
}

func (rf *Raft) deliver() {
	rf.mu.Unlock()
	rf.applyCh <- ApplyMsg{} // free
	rf.mu.Lock()
}

func (rf *Raft) ticker() { // ticker
	for { // ticking
		select {
		case <-rf.wake:
			rf.mu.Lock() // woken
			rf.mu.Unlock()
		default:
			rf.term++ // write
		}
		go func() {
			rf.mu.Lock()
			defer rf.mu.Unlock()
			rf.wake <- true // wake
			rf.peers[0].Call("Raft.RequestVote", 0, 0) // call
			time.Sleep(time.Second) // sleep
		}()
	}
}

func (rf *Raft) poll() {
	for !rf.killed() { // polling
		for peer := range rf.peers {
			rf.last = peer // peer
		}
	}
}

func (rf *Raft) spin() { // spin
	for { // rounds
		for time.Now().Before(rf.deadline) { // spinning
		}
		time.Sleep(time.Second)
	}
}

func (rf *Raft) await(index int) int {
	for rf.commitIndex < index { // awaiting
	}
	for range rf.peers {
	}
	return index // awaited
}

func (rf *Raft) idle() {
	for !rf.killed() {
		time.Sleep(time.Second)
	}
	for { // idling
	}
}

func (rf *Raft) campaign() {
	for {
		rf.mu.Lock()
		for !rf.isLeader { // campaigning
			rf.termAt(0) // asking
		}
		rf.mu.Unlock()
	}
}

func (kv *KVServer) Get() {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	kv.rf.GetState() // get
}

func Make(applyCh chan ApplyMsg) *Raft {
	applyCh <- ApplyMsg{} // make
}
`;

const leaky = `${raft}
func (rf *Raft) AppendEntries(args *Args) {
	rf.mu.Lock() // append
	if rf.killed() {
		return
	}
	switch {
	case args.Term > rf.term:
		break
	case args.Term < rf.term:
		return // leak
	}
	rf.mu.Unlock()
}
`;

const config = `package raft\n\nfunc (cfg *config) applier() {\n\tlog.Fatalf("apply error: %v", 1)\n}\n`;

const lines = leaky.split("\n");

/** A frame such as `GetState state`: the function, and the name of the line. */
function frame(call: string, node = 1): string {
  const [name = "", label] = call.split(" ");
  if (label === undefined) return `${name}(...)\n\t/go/src/other.go:1 +0x1`;
  const line = lines.findIndex((each) => each.endsWith(`// ${label}`)) + 1;
  const receiver = name.includes(".") || name === "Make" ? "" : `0xc00${node}000, 0x0?`;
  return `6.824/raft.(*Raft).${name}(${receiver})\n\t/home/lab/raft/raft.go:${line} +0x1d`;
}

function stack(id: number, state: string, calls: readonly string[], node = 1): string {
  return [`goroutine ${id} [${state}]:`, ...calls.map((call) => frame(call, node))].join("\n");
}

function locking(id: number, ...calls: readonly string[]): string {
  return stack(id, "semacquire, 2 minutes", ["sync.(*Mutex).Lock", ...calls]);
}

const tester = locking(1, "lock wrapped", "GetState state", "testing.tRunner");
const applying = stack(2, "chan send", ["applier apply"]);
const circle = [tester, applying, locking(3, "Snapshot snapshot")];

type Step = ObservedFact | string | readonly string[];

function dumps(count: number, stacks: readonly string[]): readonly Step[] {
  return Array.from({ length: count }, () => stacks);
}

/** A test with three nodes. A step is a fact, a piece of output, or the stacks of one dump. */
function checked(
  steps: readonly Step[],
  {
    source = raft,
    hasFailed = true,
    past = [] as readonly ClusterFact[],
    findings = [] as Finding[],
  } = {},
) {
  const files = parsedFiles([
    ["/lab/raft/raft.go", source],
    ["/lab/raft/config.go", config],
  ]);
  const finder = new FaultFinder(new StackSource(files));
  const head = { process: 1, micros: 0 };
  finder.take({ kind: "testBegan", name: "TestA", time: 0 });
  for (const node of [0, 1, 2]) {
    finder.see({ ...head, kind: "made", node, address: Number(`0xc00${node}000`), size: 256 });
  }
  for (const step of steps) {
    if (typeof step === "string") finder.read(step);
    else if ("kind" in step) finder.take(step);
    else finder.see({ ...head, kind: "stacks", text: step.join("\n\n") });
  }
  const { isHopeless } = finder;
  const faults = finder.end("TestA", { isLast: true, wasCutShort: true });
  const ended = { kind: "testEnded", time: 0, name: "TestA", text: "", complaints: [] } as const;
  const at = { seq: 0, time: 0, node: null, kind: "testBegan", name: "" } as const;
  const checker = new ObservedChecker(
    (each) => findings.push(each),
    () => undefined,
  );
  for (const fact of past) checker.take(fact, at);
  checker.take({ ...ended, hasFailed, faults }, at);
  const labelOf = (line: number) => lines[line - 1]?.split("// ")[1] ?? "";
  const texts = findings.map(({ text }) =>
    text.replaceAll(/raft\.go:(\d+)/g, (_, line) => `@${labelOf(Number(line))}`),
  );
  const clues = findings[0]?.clues?.map((clue) => (clue.kind === "line" ? labelOf(clue.line) : ""));
  return { isHopeless, texts, clues, certainty: findings[0]?.certainty };
}

const nothing = { isHopeless: false, texts: [], clues: undefined, certainty: undefined };

test("a send on applyCh under the lock is a deadlock if Snapshot waits for the lock", () => {
  assert.deepEqual(checked(dumps(5, circle)), {
    isHopeless: true,
    texts: [
      "node 1 hangs: applier (@apply) sends on applyCh with the lock held, while Snapshot (@snapshot) waits for it",
    ],
    clues: ["apply", "snapshot"],
    certainty: "proved",
  });
});

test("a holder is only probable if not every path to its line takes the lock", () => {
  const source = raft.replace(
    "for {\n\t\trf.mu.Lock()",
    "for {\n\t\tif rf.isBusy { rf.mu.Lock() }",
  );
  assert.deepEqual(checked(dumps(5, circle), { source }).texts, [
    "node 1 hangs: applier (@apply) sends on applyCh, probably with the lock held, while Snapshot (@snapshot) waits for it",
  ]);
});

test("a send on a full channel under the lock is a deadlock if its reader waits for the lock", () => {
  const stacks = [tester, stack(2, "chan send", ["ticker.func1 wake"]), locking(3, "ticker woken")];
  assert.deepEqual(checked(dumps(5, stacks)).texts, [
    "node 1 hangs: ticker (@wake) sends on wake with the lock held, while ticker (@woken) waits for it",
  ]);
});

test("a lock that is taken twice is named with the call that leads there", () => {
  const { texts, clues } = checked(
    dumps(5, [locking(3, "lock wrapped", "GetState state", "Snapshot again")]),
  );
  assert.deepEqual(texts, [
    "node 1 hangs: Snapshot (@again) holds the lock, and its call leads to GetState (@state), which takes the lock again",
  ]);
  assert.deepEqual(clues, ["again", "state"]);
});

test("the lock of the service is another lock, although its field has the same name", () => {
  const stacks = [locking(1, "lock wrapped", "GetState state", "Get get"), applying];
  assert.match(checked(dumps(22, stacks)).texts.join(), /applier \(@apply\) sends on applyCh/);
});

test("a lock that nobody holds is traced to the return without Unlock", () => {
  // Neither of these holds the lock, and the third one belongs to another node.
  const others = [
    stack(2, "sync.Cond.Wait", ["sync.(*Cond).Wait", "applier cond"]),
    stack(3, "chan send", ["deliver free", "applier deliver"]),
    stack(4, "chan send", ["applier apply"], 2),
  ];
  const { texts, clues, isHopeless } = checked(dumps(5, [tester, ...others]), { source: leaky });
  assert.deepEqual(texts, [
    "node 1 hangs: AppendEntries (@append) takes the lock and returns at @leak without Unlock, so GetState (@state) waits for a lock that nobody will release",
  ]);
  assert.deepEqual([clues, isHopeless], [["leak", "state"], true]);
});

test("of several returns without Unlock, the list comes after the wait", () => {
  const other =
    "func (rf *Raft) Vote() {\n\trf.mu.Lock()\n\tif rf.old {\n\t\treturn\n\t}\n\trf.mu.Unlock()\n}\n";
  assert.match(
    checked(dumps(5, [tester]), { source: leaky + other }).texts[0] ?? "",
    /^node 1 hangs: GetState \(@state\) waits for a lock that nobody will release; AppendEntries .* without Unlock, or Vote .* without Unlock$/,
  );
});

test("a function that takes the lock for its caller is not reported as keeping it", () => {
  const helper = `func (rf *Raft) enter() bool {
	rf.mu.Lock()
	if rf.old {
		rf.mu.Unlock()
		return false
	}
	return true
}
`;
  const textWith = (caller: string) => {
    const source = `${raft}${helper}func (rf *Raft) beat() {\n${caller}\n}\n`;
    return checked(dumps(30, [tester]), { source }).texts.join();
  };
  assert.match(textWith("if rf.enter() { rf.mu.Unlock() }"), /cannot tell which function/);
  assert.match(textWith("if rf.enter() { defer rf.mu.Unlock() }"), /cannot tell which function/);
  assert.match(textWith("rf.enter()"), /enter .* without Unlock/);
  assert.match(textWith("rf.mu.Unlock(); rf.enter(); rf.mu.Lock()"), /enter .* without Unlock/);
});

test("code that releases the lock on every path is not reported as keeping it", () => {
  const { texts, isHopeless } = checked(dumps(30, [tester]));
  assert.match(texts.join(), /cannot tell which function has taken it$/);
  assert.equal(isHopeless, false);
});

test("a wait under the lock ends the test only when the network can no longer be the cause", () => {
  const stacks = [
    tester,
    stack(2, "chan receive", ["labrpc.(*ClientEnd).Call", "ticker.func1 call"]),
  ];
  assert.deepEqual(checked(dumps(20, stacks), { hasFailed: false }), nothing);
  const { isHopeless, texts } = checked(dumps(22, stacks));
  assert.match(texts.join(), /ticker \(@call\) waits for the reply to a call with the lock held/);
  assert(isHopeless);
});

test("a wait under the lock is the likely cause if the tester fails the test for another reason", () => {
  const stacks = [
    locking(3, "Snapshot snapshot"),
    stack(2, "sleep", ["time.Sleep", "ticker.func1 sleep"]),
  ];
  const { isHopeless, texts, certainty } = checked(dumps(8, stacks));
  assert.match(
    texts.join(),
    /^node 1 does not respond for several seconds: ticker \(@sleep\) sleeps with/,
  );
  assert.deepEqual([isHopeless, certainty], [false, "likely"]);
  const endingAt = (time: number) =>
    checked([...dumps(8, stacks), [], { kind: "crashed", node: 0, time }]);
  assert.deepEqual([endingAt(1000).texts, endingAt(9000).texts], [texts, []]);
});

test("a node that waits for the CPU with the lock held is not reported", () => {
  assert.deepEqual(checked(dumps(20, [tester, stack(2, "runnable", ["applier apply"])])), nothing);
});

test("a Make that sends on applyCh before anybody reads it hangs the node that is made", () => {
  const { isHopeless, texts } = checked(
    dumps(5, [stack(1, "chan send", ["Make make", "testing.tRunner"])]),
  );
  assert.match(
    texts.join(),
    /^node 2 hangs: Make \(@make\) sends on applyCh, but the service reads/,
  );
  assert(isHopeless);
});

test("an event loop that sends on applyCh while the service waits for it hangs without a lock", () => {
  const starting = stack(1, "chan send", ["Start command", "testing.tRunner"]);
  const stacks = [
    starting,
    stack(2, "chan send", ["deliver free"]),
    stack(3, "chan receive", ["CondInstallSnapshot answer"]),
  ];
  const { isHopeless, clues } = checked(dumps(22, stacks));
  assert.deepEqual([isHopeless, clues], [true, ["free", "answer"]]);
  assert.equal(checked(dumps(5, [starting])).isHopeless, false);
  assert.deepEqual(checked(dumps(22, [starting])).texts, [
    "node 1 hangs: Start (@command) sends on commands, so the tester's call does not return",
  ]);
});

test("a call of the tester that loops for half a minute is a hang", () => {
  const looping = stack(1, "runnable", ["Start command", "testing.tRunner"]);
  assert.equal(checked(dumps(59, [looping])).isHopeless, false);
  assert.deepEqual(checked(dumps(60, [looping])).texts, [
    "node 1 hangs: Start (@command) keeps running, so the tester's call does not return",
  ]);
});

test("a loop that keeps the lock is placed at the loop, and not in the helper that it calls", () => {
  const stacks = [
    stack(1, "sync.Mutex.Lock", [
      "sync.(*Mutex).Lock",
      "lock wrapped",
      "GetState state",
      "testing.tRunner",
    ]),
    stack(7, "runnable", ["termAt index", "campaign asking"]),
  ];
  assert.equal(checked(dumps(60, stacks)).clues?.[0], "campaigning");
});

test("a node that goes on between the stack dumps does not hang", () => {
  const applied = { kind: "applied", node: 1, index: 1, command: "", time: 0 } as const;
  assert.deepEqual(checked(dumps(50, circle).flatMap((dump) => [dump, applied])), nothing);
  const changing = Array.from({ length: 50 }, (_, id) => [
    ...circle,
    locking(10 + id, "ticker woken"),
  ]);
  assert.deepEqual(checked(changing), nothing);
  assert.deepEqual(checked([...dumps(4, circle), []]), nothing);
});

longTest("a goroutine may wait at a lock for good while its node goes on calling", () => {
  const request = { kind: "RequestVote", term: 1, lastLogIndex: 0, lastLogTerm: 0 } as const;
  const call: ObservedCall = {
    from: 1,
    to: 0,
    method: "RequestVote",
    request,
    shown: request,
    sent: 0,
    barrier: null,
    values: {},
  };
  const waiting = [locking(3, "ticker woken")];
  const steps = dumps(99, waiting).flatMap((dump, at) => [
    dump,
    { kind: "called", call, time: at + 1 } as const,
  ]);
  assert.deepEqual(checked(steps, { source: leaky, hasFailed: false }), nothing);
  assert.equal(checked(steps, { source: leaky }).certainty, "likely");
  assert(checked(dumps(22, waiting), { source: leaky }).isHopeless);
});

test("a node that the tester has killed is not reported, unless Kill itself hangs", () => {
  const crashed = { kind: "crashed", node: 1, time: 0 } as const;
  assert.deepEqual(checked([crashed, ...dumps(99, circle.slice(1))]), nothing);
  const killing = [locking(1, "Kill kill", "testing.tRunner"), ...circle.slice(1)];
  assert(checked([crashed, ...dumps(5, killing)]).isHopeless);
});

test("a deadlock counts although the tester has killed its node afterwards", () => {
  const { isHopeless, certainty } = checked([
    ...dumps(5, circle.slice(1)),
    { kind: "crashed", node: 1, time: 0 },
    [],
  ]);
  assert.deepEqual([isHopeless, certainty], [false, "proved"]);
});

function panic(message: string): string {
  return `${message}\n\n${stack(7, "running", ["termAt index", "Snapshot lookup"])}\n\n`;
}

test("a panic is found in a flood of prints, and the caller of a short function comes first", () => {
  const flood = "node 2 says panic: no\n".repeat(10_000);
  const text = `no newline ${panic("panic: runtime error: index out of range [3] with length 2")}`;
  const { texts, clues } = checked([flood, text.slice(0, 90), text.slice(90), flood]);
  assert.deepEqual(texts, [
    'node 1 panics in termAt (@index), called by Snapshot (@lookup) with "index out of range [3] with length 2"',
  ]);
  assert.deepEqual(clues, ["lookup", "index"]);
});

test("a panic is followed through short helpers up to the first long function", () => {
  const calls = ["termAt index", "Snapshot lookup", "ticker write", "Make make"];
  const { clues } = checked([`panic: no such entry\n\n${stack(7, "running", calls)}\n\n`]);
  assert.deepEqual(clues, ["write", "lookup", "index"]);
});

test("a panic that the program has recovered from and printed is no fault", () => {
  const printed = stack(7, "running", ["runtime/debug.Stack", "panic", "termAt index"]);
  assert.deepEqual(checked([`recovered from panic: oh\n${printed}\n\n`]), nothing);
  assert.deepEqual(checked([panic("recovered from panic: oh"), "PASS\n"]), nothing);
});

test("a negative position is a read below the snapshot only if the node has a snapshot", () => {
  const output = panic("panic: runtime error: index out of range [-3]");
  assert.match(checked([output]).texts.join(), /^node 1 panics in termAt/);
  const snapshot = { size: 1, hash: 7 };
  const facts: readonly ObservedFact[] = [
    { kind: "snapshotTaken", node: 0, index: 20, snapshot, time: 0 },
    { kind: "snapshotSaved", node: 1, snapshot, time: 0 },
  ];
  assert.match(
    checked([...facts, output]).texts.join(),
    /^node 1 reads before .* has replaced the entries up to 20;/,
  );
});

test("a panic just after a restart from a snapshot names what the restart has lost", () => {
  const source = raft.replace("// make\n", "// make\n\trf.readPersist()\n\trf.start = 0\n");
  const reader = "func (rf *Raft) readPersist() {\n\trf.start = saved\n}\n";
  const snapshot = { size: 1, hash: 7 };
  const facts: readonly ObservedFact[] = [
    { kind: "snapshotTaken", node: 1, index: 20, snapshot, time: 0 },
    { kind: "snapshotSaved", node: 1, snapshot, time: 0 },
  ];
  const crashed = { kind: "crashed", node: 1, time: 0 } as const;
  const textOf = (message: string, before: readonly ObservedFact[], past: readonly ClusterFact[]) =>
    checked([...before, panic(`panic: ${message}`)], {
      source: source + reader,
      past,
    }).texts.join();
  const outside = "index out of range [25] with length 6";
  assert.match(
    textOf(outside, facts, [crashed]),
    /entry 20\. A guess from the source: the node has just restarted, and Make overwrites the restored start: /,
  );
  assert.doesNotMatch(textOf(outside, facts, []), /restarted/);
  assert.doesNotMatch(textOf(outside, [], [crashed]), /restarted/);
  assert.doesNotMatch(textOf("close of closed channel", facts, [crashed]), /restarted/);
});

test("a fatal error is a panic, and the timeout of the test is none", () => {
  assert.match(
    checked([panic("fatal error: concurrent map writes")]).texts.join(),
    /"concurrent map writes"/,
  );
  assert.deepEqual(checked([panic("panic: test timed out after 10m0s")]), nothing);
});

test("the student's log.Fatal is found by its text, and the tester's is not blamed on the student", () => {
  const own = "2026/01/02 10:00:00.123 snapshot -4 is before the log\nmore\nexit status 1\n";
  assert.deepEqual(checked([own]).texts, [
    'Snapshot (@fatal) ends the program with log.Fatal: "snapshot -4 is before the log"',
  ]);
  assert.deepEqual(checked(["2026/01/02 10:00:00 apply error: 1\nexit status 1\n"]), nothing);
});

test("two assertions that end the program in one line are different causes", () => {
  const source = raft.replace("snapshot %d is before the log", "an assertion has failed: %s");
  const reasonOf = (message: string) => {
    const findings: Finding[] = [];
    checked([`2026/01/02 10:00:00 an assertion has failed: ${message}\nexit status 1\n`], {
      source,
      findings,
    });
    return findings[0]?.parts?.reason;
  };
  assert.equal(reasonOf("term 3 is old"), reasonOf("term 12 is old"));
  assert.notEqual(reasonOf("term 3 is old"), reasonOf("the log is empty"));
});

function standstill(words: string, calls: readonly string[]): string {
  return `\nRaft Lab: ${words}.\n\n${stack(7, "runnable", calls)}\n\nexit status 2\n`;
}

test("a loop that never waits is named by its own line, and not by the helper that it calls", () => {
  const report = standstill("endless loop: it runs", ["termAt index", "ticker write", "Make make"]);
  const { texts, clues, certainty } = checked([report]);
  assert.deepEqual(texts, [
    "node 1 never waits: ticker (@ticking) keeps running without a sleep, a lock or a channel, so virtual time stands still",
  ]);
  assert.deepEqual([clues, certainty], [["ticking"], "likely"]);
});

test("an endless loop is found from an inner loop with a range, and from the line before it", () => {
  const cluesAt = (call: string) => checked([standstill("endless loop: it runs", [call])]).clues;
  assert.deepEqual(cluesAt("poll peer"), ["polling"]);
  assert.deepEqual(cluesAt("ticker ticker"), ["ticking"]);
  assert.deepEqual(cluesAt("termAt index"), ["index"]);
  assert.deepEqual(cluesAt("spin rounds"), ["spinning"]);
  assert.deepEqual(cluesAt("spin spin"), ["spinning"]);
});

test("an endless loop is found from a line after it, unless a caller is in a loop", () => {
  const cluesOf = (calls: string[]) => checked([standstill("endless loop: it runs", calls)]).clues;
  assert.deepEqual(cluesOf(["await awaited"]), ["awaiting"]);
  assert.deepEqual(cluesOf(["await awaited", "campaign asking"]), ["campaigning"]);
});

test("an empty loop is found although Go reports line 1 for it", () => {
  const report = standstill("endless loop: it runs", ["idle idling"]).replace(/go:\d+/, "go:1");
  for (const source of [raft, raft.replace("for { // idling", "for true { // idling")]) {
    assert.deepEqual(checked([report], { source }).clues, ["idling"]);
  }
});

test("a loop in the tester's code is not blamed on the student", () => {
  assert.deepEqual(checked([standstill("endless loop: it runs", ["testing.tRunner"])]), nothing);
});

test("a test that virtual time has ended was not ended by the student's last print", () => {
  const print = "2026/01/02 10:00:00 snapshot 4 is before the log\n";
  assert.deepEqual(checked([print, standstill("deadlock: it waits", ["ticker woken"])]), nothing);
});

test("a data race is reported once for each pair of lines, and the line without the lock comes first", () => {
  const race = (first: string, second: string) =>
    `==================\nWARNING: DATA RACE\n${first}\n\nPrevious ${second}\n\n` +
    `Goroutine 8 (running) created at:\n  ${frame("Make make")}\n==================\n`;
  const read = `read at 0x00c0001 by goroutine 8:\n  ${frame("GetState read")}`;
  const write = `write at 0x00c0001 by goroutine 9:\n  ${frame("runtime.mapassign")}\n  ${frame("ticker write")}`;
  const { texts, clues } = checked([race(read, write), race(write, read)]);
  assert.deepEqual(texts, [
    "data race: ticker (@write) writes a variable without the lock, while GetState (@read) reads it",
  ]);
  assert.deepEqual(clues, ["write", "read"]);
});

test("a save does not end a loop in a call of the tester, but a Start that returns does", () => {
  const looping = [stack(1, "runnable", ["Start command", "testing.tRunner"])];
  const between = (fact: ObservedFact) => dumps(60, looping).flatMap((dump) => [dump, fact]);
  const state = {
    numbers: [],
    log: [],
    entries: new EntryInterner(),
    hasPlaceholder: false,
    isCounted: true,
  };
  assert(checked(between({ kind: "saved", node: 1, state, time: 0 })).isHopeless);
  const started = { node: 1, index: 1, term: 1, isLeader: true, command: "", time: 0 };
  assert(!checked(between({ kind: "started", ...started })).isHopeless);
});
