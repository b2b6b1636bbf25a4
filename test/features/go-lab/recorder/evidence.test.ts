/** What a failed test of the stand-in lab shows about its end. All runs in virtual time share one build. */
import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { BuildCache, findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import { changedLab, raftFileChanges } from "./changed-lab.ts";

const functions = `func (rf *Raft) insist(isSo bool) {
	if !isSo {
		log.Fatal("no")
	}
}

func (rf *Raft) dawdle() {
	rf.mu.Lock() // dawdling
	time.Sleep(time.Second)
	rf.mu.Unlock()
}

func (rf *Raft) forget(isEarly bool) {
	rf.mu.Lock()
	if isEarly {
		return
	}
	rf.mu.Unlock()
}

$&`;

const givingUp = `func TestGivingUp(t *testing.T) {
	c := makeCluster(t, 3, true, false)
	c.one(101)
	rf := c.nodes[1].(*Raft)
	if broken == "dawdles" {
		go rf.dawdle()
	}
	if broken == "forgets" {
		go rf.forget(true)
	}
	time.Sleep(600 * time.Millisecond)
	t.Fatalf("too many or few RPCs")
}

$&`;

const builds = new BuildCache();
let [go, root] = ["", ""];

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const insist = 'rf.insist(broken != "insists" || len(args.Entries) == 0)';
  const changes = raftFileChanges([
    ['\t"math/rand"\n', '\t"log"\n$&'],
    ["func (rf *Raft) tick() {", functions],
    ["\trf.role = follower\n\trf.wait()\n", `$&\t${insist}\n`],
  ]);
  root = await changedLab(
    [...changes, ["raft/test_test.go", "func TestBasicAgree2B", givingUp]],
    [],
  );
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

async function diagnosed(variant: string, { isVirtual = true, insight = "1" } = {}) {
  let schedule = "";
  const run = "TestGivingUp";
  const seed = { number: 1, faults: "own", isRace: false, identity: "abcd", test: run } as const;
  const environment = { RAFT_BREAK: variant, RAFTLAB_INSIGHT: insight };
  const onSchedule = (text: string) => void (schedule = text);
  const options = { folder: join(root, "raft"), run, go, environment, onSchedule };
  const { diagnoses, findings } = await (isVirtual
    ? recordTests({ ...options, seed }, builds)
    : recordTests(options));
  const { cause, evidence = [] } = diagnoses[0] ?? assert.fail("the test has no diagnosis");
  const facts = evidence.map(({ text, place }) => (place ? `${text} | ${place.code}` : text));
  return {
    errors: findings.filter(({ certainty }) => certainty === "proved"),
    text: cause?.text.replaceAll(/:\d+/g, "") ?? "",
    places: cause?.places.map(({ precision, code }) => `${precision} ${code}`),
    facts: facts.join("\n"),
    schedule,
  };
}

test("a correct Raft gets facts from before the shutdown and no error, and they do not change its run", async () => {
  const { errors, facts, schedule } = await diagnosed("");
  assert.deepEqual(errors, []);
  assert.match(facts, /^nodes 0, 1 and 2 wait for a signal \| rf\.applied\.Wait\(\)$/m);
  assert.match(facts, /^nodes 0, 1 and 2 sleep \| time\.Sleep\(heartbeat\)$/m);
  assert.match(
    facts,
    /^the last ApplyMsg of nodes 0, 1 and 2 had CommandIndex 1 and Command 101$/m,
  );
  assert.match(facts, /^Start last returned true on node \d, with index 1 and term \d /m);
  assert.match(facts, /^in the whole test, the nodes made \d+ calls of AppendEntries, /m);
  assert.match(facts, /^right after Make at 0\.0\d s, node \d had .*votedFor = -1; /m);
  const blind = await diagnosed("", { insight: "0" });
  assert.doesNotMatch(blind.facts, /sleep/);
  assert.notEqual(schedule, "");
  assert.equal(schedule, blind.schedule);
});

test("a lock that is only held at the end is a fact, and no error", async () => {
  const { errors, facts } = await diagnosed("dawdles");
  assert.deepEqual(errors, []);
  assert.match(facts, /^node 1 holds its lock, which it took 0\.\d\d s earlier \| .* dawdling$/m);
  assert.match(facts, /^\d+ goroutines of node 1 wait for a lock \| rf\.mu\.Lock\(\)$/m);
});

test("a lock that a function has left locked is named with its exact lines, also in real time", async () => {
  const { text, places } = await diagnosed("forgets", { isVirtual: false });
  assert.match(text, /^node 1 hangs: forget \(raft\.go\) takes the lock and returns at raft\.go /);
  assert.deepEqual(places, ["exact return", "exact rf.mu.Lock()"]);
});

test("log.Fatal is named with its callers and the request in hand, however short its text is", async () => {
  const { text, places } = await diagnosed("insists");
  assert.match(
    text,
    /^insist \(raft\.go\), called by AppendEntries \(raft\.go\), ends the program with log\.Fatal: "no"; node \d was handling AppendEntries \{Term: \d, .*Entries: 1 item.*\} from node \d$/,
  );
  assert.match(places?.join("\n") ?? "", /^exact log\.Fatal\("no"\)\nexact rf\.insist\(/);
});
