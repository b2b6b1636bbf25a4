/** Records our correct Raft while it writes its messages and its log in the ways of other students. */
import assert from "node:assert/strict";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { BuildCache, findGo, recordTests } from "../../../../src/features/go-lab/index.ts";

const builds = new BuildCache();
let [root, folder, go] = ["", "", ""];

before(async () => {
  const found = await findGo();
  assert(found !== undefined, "there is no Go on this machine");
  root = await mkdtemp(join(tmpdir(), "raft-lab-styles-"));
  [folder, go] = [join(root, "raft"), found.path];
  await cp(join(import.meta.dirname, "lab"), root, { recursive: true });
  await cp(join(import.meta.dirname, "styles.go"), join(folder, "styles.go"));
  let text = await readFile(join(folder, "raft.go"), "utf8");
  for (const [original, styled] of [
    ["rf.peers[i].Call(", "rf.call(i, "],
    ["[]Entry{{}}", "emptyLog()"],
    ["e.Encode(rf.log)", "e.Encode(savedLog(rf.log))"],
  ] as const) {
    assert(text.includes(original), original);
    text = text.replaceAll(original, styled);
  }
  await writeFile(join(folder, "raft.go"), text);
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

/** The codes of the findings, and what the result says that it could not check. */
async function record(style: string, run: string, broken = "") {
  const environment = { RAFT_STYLE: style, RAFT_BREAK: broken };
  const recorded = await recordTests({ folder, run, go, environment }, builds);
  assert(recorded.messages > 0);
  const findings = recorded.findings.map(({ code, text }) => `${code}: ${text}`).join("\n");
  return { findings, missing: recorded.missing.join("\n") };
}

const agreeing = "^TestRejoin2B$";

// The tests mostly wait, so several run at once.
describe("conventions", { concurrency: 3 }, () => {
  for (const style of [
    "placeholder-has-term",
    "heartbeat-has-minus-1",
    "counts-from-0",
    "one-command",
  ]) {
    test(`a Raft in the style ${style} is understood, and has a finding only if it has a bug`, async () => {
      assert.deepEqual(await record(style, agreeing), { findings: "", missing: "" });
      const { findings } = await record(style, "^TestBasicAgree2B$", "entries-are-saved");
      assert.match(findings, /entries-are-saved: node \d says that it holds entry 1 /);
    });
  }

  test("a log with unused slots has no finding, and the result says what was not checked", async () => {
    const { findings, missing } = await record("allocated-log", agreeing);
    assert.equal(findings, "");
    assert.match(missing, /^The saved log has 100 places/);
  });

  test("an AppendEntries with only a term has no finding, and the result names what it lacks", async () => {
    const { findings, missing } = await record("only-a-term", "^TestInitialElection2A$");
    assert.equal(findings, "");
    assert.match(
      missing,
      /^The request of AppendNothing has no field that looks like prevLogIndex/,
    );
  });

  test("calls with unknown names are not checked until the student's file names them", async () => {
    const unknown = await record("own-names", "^TestBasicAgree2B$");
    assert.equal(unknown.findings, "");
    assert.match(unknown.missing, /calls of Sync were not checked.* raft-conventions\.jsonc/);
    const request = {
      term: "A",
      prevLogIndex: "B",
      prevLogTerm: "C",
      leaderCommit: "D",
      entries: "E",
    };
    const corrections = JSON.stringify({ methods: { Sync: { request } } });
    await writeFile(join(folder, "raft-conventions.jsonc"), corrections);
    const named = await record("own-names", "^TestBasicAgree2B$", "entries-are-saved");
    assert.match(named.findings, /entries-are-saved/);
    assert.equal(named.missing, "");
  });
});
