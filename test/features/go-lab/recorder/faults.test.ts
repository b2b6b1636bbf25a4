/** Variants of the stand-in lab that hang or panic. The many other cases are unit tests. */
import assert from "node:assert/strict";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { findGo, recordTests } from "../../../../src/features/go-lab/index.ts";

const start = "func (rf *Raft) Start(command interface{}) (int, int, bool) {\n";

/** More variants, which we add at the beginning of Start. */
const variants = `	if broken == "returns-with-the-lock" {
		rf.mu.Lock()
		if command == 102 {
			return -1, 0, false
		}
		rf.mu.Unlock()
	}
	if broken == "slow" && command == 102 {
		rf.mu.Lock()
		time.Sleep(3500 * time.Millisecond)
		rf.mu.Unlock()
	}
	if broken == "panics-in-start" {
		_ = rf.log[len(rf.log)]
	}
`;

const endOfMake = "\tgo rf.tick()\n";

/**
 * The first node hangs before the others exist. Otherwise their calls would pile up at its lock, and the size of
 * the recording would depend on how soon the test is stopped.
 */
const crowd = `	if broken == "hangs-with-a-crowd" {
		// A goroutine that has not run yet has another stack, so the hang begins when all have run.
		var crowd sync.WaitGroup
		var descend func(depth int)
		descend = func(depth int) {
			if depth == 0 {
				crowd.Done()
				<-make(chan bool)
			}
			descend(depth - 1)
		}
		crowd.Add(200)
		for i := 0; i < 200; i++ {
			go descend(25)
		}
		crowd.Wait()
		rf.mu.Lock()
		rf.mu.Lock()
	}
`;

let [root, go] = ["", ""];

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  root = await mkdtemp(join(tmpdir(), "raft-lab-faults-"));
  await cp(join(import.meta.dirname, "lab"), root, { recursive: true });
  const path = join(root, "raft", "raft.go");
  const code = await readFile(path, "utf8");
  await writeFile(
    path,
    code.replace(start, start + variants).replace(endOfMake, crowd + endOfMake),
  );
});

after(() => rm(root, { recursive: true, force: true }));

async function record(variant: string, run: string, limit: { largestRecording?: number } = {}) {
  let output = "";
  const onOutput = (text: string) => void (output += text);
  const environment = { RAFT_BREAK: variant };
  const folder = join(root, "raft");
  const result = await recordTests({ folder, run, go, environment, onOutput, ...limit });
  const cause = result.diagnoses[0]?.cause;
  const lines = cause?.places.map(({ code }) => code);
  return { ...result, output, text: cause?.text.replaceAll(/:\d+/g, "") ?? "", lines };
}

// These tests mostly wait.
describe("faults of the program", { concurrency: true, timeout: 120_000 }, () => {
  test("a send on applyCh under the lock ends the test, with both lines and without a dump", async () => {
    const { text, lines, exitCode, output, tests } = await record(
      "applies-under-the-lock",
      "TestSnapshot2D",
    );
    assert.match(
      text,
      /^node \d hangs: apply \(raft\.go\) sends on applyCh with the lock held, while Snapshot \(raft\.go\) waits for it$/,
    );
    assert.deepEqual(lines, ["applyCh <- message", "rf.mu.Lock()"]);
    assert.deepEqual([exitCode, tests[0]?.outcome], [1, "failed"]);
    assert.doesNotMatch(output, /goroutine/);
    assert.match(output, /Raft Lab stopped it/);
  });

  test("a return without Unlock is named", async () => {
    const { text, lines, diagnoses } = await record("returns-with-the-lock", "TestBasicAgree2B");
    assert.match(text, /^node \d hangs: Start \(raft\.go\) takes the lock and returns at/);
    assert.equal(lines?.[0], "return -1, 0, false");
    // The line of the last Lock is recorded, and only one way from there keeps the lock.
    assert.equal(diagnoses[0]?.cause?.places[0]?.precision, "exact");
  });

  test("stacks that do not change are recorded once, so a hang does not fill the recording", async () => {
    // One look takes about 450 KB, and a hang is certain after five. The recorder compares its size with the
    // limit after each MB, so the third whole look would end the recording.
    const limit = { largestRecording: 500_000 };
    const { text, missing } = await record("hangs-with-a-crowd", "TestBasicAgree2B", limit);
    assert.match(text, /^node \d hangs: Make /);
    assert.deepEqual(missing, []);
  });

  test("a node that is slow with the lock held is neither ended nor reported", async () => {
    const { findings, output } = await record("slow", "TestBasicAgree2B");
    assert.doesNotMatch(output, /Raft Lab stopped it/);
    assert.deepEqual(
      findings.filter(({ certainty }) => certainty === "proved"),
      [],
    );
  });

  test("a read below the snapshot is named with both indexes", async () => {
    const { text, lines } = await record("reads-below-the-snapshot", "TestSnapshot2D");
    const [, read, snapshot, position] =
      /^node \d reads entry (\d+) in apply .* entries up to (\d+); .*\[(-\d+)\]/.exec(text) ??
      assert.fail(text);
    assert.equal(Number(read) - Number(snapshot), Number(position));
    assert.equal(Number(snapshot) % 10, 0);
    assert.deepEqual(lines, ["entry := rf.log[rf.lastApplied-rf.start]"]);
  });

  test("a panic in a call of the tester fails that test", async () => {
    const { text, lines, tests } = await record("panics-in-start", "TestBasicAgree2B");
    assert.match(text, /panics in Start \(raft\.go\) with "index out of range/);
    assert.deepEqual([lines, tests[0]?.outcome], [["_ = rf.log[len(rf.log)]"], "failed"]);
  });
});
