import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { Checker, checks, findingLimit } from "../../../../src/rules/checks/index.ts";
import { book, type Finding } from "../../../../src/rules/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import { runSmallWorld } from "./small-world.ts";
import { n1, n2, n3, trace, type Line } from "./traces.ts";

function checked(...lines: readonly Line[]): Checker {
  const checker = new Checker(checks);
  for (const event of trace(...lines)) checker.take(event);
  return checker;
}

test("real nodes in rough weather give no findings", async () => {
  const runs = caseCount(60);
  let commits = 0;
  let elections = 0;
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 2 ** 31 - 1 }), (seed) => {
      const checker = new Checker(checks);
      runSmallWorld(seed, 2000, (event) => {
        checker.take(event);
        if (event.kind === "committed") commits++;
        if (event.kind === "roleChanged" && event.role === "leader") elections++;
      });
      assert.deepEqual(checker.findings, []);
    }),
    { numRuns: runs },
  );
  assert(commits > 2 * runs && elections > runs, `${commits} commits, ${elections} elections`);
});

test("one broken rule is one finding, however often it shows, and every time is counted", () => {
  const again = Array.from({ length: 10 }, () => n2.replicates("n3", 4));
  const checker = checked(n1.starts(), n1.leads(4), ...again);
  assert.equal(checker.findings.length, 1);
  assert.equal(checker.counts.get("election-safety"), 10);
});

test("of each check only the first findings are kept", () => {
  const terms = Array.from({ length: findingLimit + 20 }, (_, i) => i + 1);
  const lines = terms.flatMap((term) => [n1.grants("n2", term), n1.grants("n3", term)]);
  const checker = checked(n1.starts(), ...lines, n2.replicates("n3", 4), n3.replicates("n2", 4));
  const of = (id: string) => checker.findings.filter(({ code }) => code === id);
  assert.equal(of("one-vote-per-term").length, findingLimit);
  assert.equal(checker.counts.get("one-vote-per-term"), findingLimit + 20);
  assert.equal(of("election-safety").length, 1);
});

test("findings are handed over as they are made", () => {
  const heard: Finding[] = [];
  const checker = new Checker(checks, (finding) => heard.push(finding));
  const [first, second] = trace(n1.replicates("n2", 4), n2.replicates("n1", 4));
  assert(first !== undefined && second !== undefined);
  checker.take(first);
  assert.deepEqual(heard, []);
  checker.take(second);
  assert.deepEqual(heard, [
    {
      rule: "election-safety",
      code: "election-safety",
      section: "§5.2",
      certainty: "proved",
      text: "n1 and n2 both lead term 4.",
      at: second,
      because: [first],
    },
  ]);
  assert.deepEqual(checker.findings, heard);
});

test("the events that prove a finding are told once each, oldest first", () => {
  const events = trace(n1.starts(), n2.starts(), n3.starts());
  const [oldest, middle, newest] = events;
  assert(oldest !== undefined && middle !== undefined && newest !== undefined);
  const because = [middle, oldest, middle];
  const checker = new Checker([
    {
      id: "no-contradiction",
      needs: ["started"],
      watch: () => ({ started: (_event, found) => found({ about: "all", text: "no", because }) }),
    },
  ]);
  checker.take(newest);
  assert.deepEqual(
    checker.findings.map((finding) => finding.because),
    [[oldest, middle]],
  );
});

test("nothing is said of a node whose start, or part of whose log, the trace does not hold", () => {
  assert.deepEqual(checked(n1.leads(3), n1.truncates(2), n1.commits(7)).findings, []);
  assert.deepEqual(
    checked(n1.starts(), n1.appends(5, "1 1"), n1.commits(6), n1.applies(5, "1 1")).findings,
    [],
  );
});

test("a cluster that was compacted before the trace begins gives no findings (§7)", () => {
  const disk = { term: 1, log: "1", snapshot: { index: 5, term: 1 } };
  const writes = [n1, n2].flatMap((node) => [
    node.appends(7, "1:x"),
    node.saving(7, "1:x"),
    node.saved(1, 7, 1),
  ]);
  const checker = checked(
    n1.starts(disk),
    n2.starts(disk),
    n3.starts({ term: 1, log: "1 1 1" }),
    n1.isAsked("a", "x"),
    ...writes,
    n1.commits(7),
    n1.applies(6, "1 1:x"),
    n1.answersCommitted("a", 7, 1),
    // A node that lags behind takes a snapshot of what it has, and then gets a newer one from its
    // leader.
    n3.compacts(3, 1),
    n3.savingSnapshot(5, 1),
    n3.compacts(5, 1),
    n3.crashes(),
    n3.starts({ term: 1, snapshot: { index: 5, term: 1 } }),
  );
  assert.deepEqual(checker.findings, []);
});

test("every check has an id and a claim of its own, and says what goes wrong otherwise", () => {
  assert.equal(new Set(checks.map(({ id }) => id)).size, checks.length);
  assert.equal(new Set(checks.map(({ id }) => book[id].claim)).size, checks.length);
  assert.equal(new Set(checks.map(({ id }) => book[id].otherwise)).size, checks.length);
  for (const { id } of checks) {
    const { claim, otherwise, section } = book[id];
    assert.match(claim, /^[A-Z].*\.$/, id);
    assert.match(otherwise, /^[A-Z].{40,}\.$/, id);
    assert.match(section, /^(?:§\d(?:\.\d)*|Figure \d)$/, id);
  }
});

test("a check that needs more than the source tells of says so, and nothing else", () => {
  const recorded = new Set(["started", "roleChanged"] as const);
  const checker = new Checker(checks, undefined, recorded);
  const { verdicts } = checker;
  assert.deepEqual(
    [...verdicts.keys()],
    checks.map(({ id }) => id),
  );
  assert.deepEqual(verdicts.get("election-safety"), { kind: "holds" });
  assert.deepEqual(verdicts.get("one-vote-per-term"), { kind: "notJudged", missing: ["sent"] });
  assert.deepEqual(verdicts.get("terms-never-go-back"), {
    kind: "notJudged",
    missing: ["termChanged", "saved"],
  });
  // Now such events come after all. But others of their kind may be missing, so the check is still
  // not checked.
  for (const event of trace(n1.starts(), n1.grants("n2", 1), n1.grants("n3", 1))) {
    checker.take(event);
  }
  assert.deepEqual(checker.findings, []);
  assert.equal(checker.verdicts.get("one-vote-per-term")?.kind, "notJudged");
});

test("a check holds until it finds something, and is then broken by the first that it found", () => {
  const checker = new Checker(checks);
  const kinds = () => new Set([...checker.verdicts.values()].map(({ kind }) => kind));
  const events = trace(n1.starts(), n1.leads(1), n2.leads(1), n1.leads(2), n2.leads(2));
  for (const event of events.slice(0, 2)) checker.take(event);
  assert.equal(checker.verdicts.get("election-safety")?.kind, "holds");
  assert(!kinds().has("notJudged"), "a source that tells everything can be checked by all");
  for (const event of events.slice(2)) checker.take(event);
  const [finding] = checker.findings.filter(({ code }) => code === "election-safety");
  assert.deepEqual(checker.verdicts.get("election-safety"), { kind: "broken", finding });
  assert.equal(finding?.at, events[2]);
});

test("a node may obey an earlier leader even if the commit of the entry is forgotten", () => {
  const stays = checks.filter(({ id }) => id === "committed-stays");
  const checker = new Checker(stays, undefined, "everything", undefined, 2);
  const starts = [
    n1.starts({ term: 3, log: "1 1 1 1 3 3" }),
    n2.starts({ term: 2, log: "1 1 1 1" }),
  ];
  for (const event of trace(...starts, n1.commits(6), n2.truncates(2))) checker.take(event);
  assert.deepEqual(checker.findings, []);
});

test("in a long run a fault is found in new entries, and in those that are forgotten", () => {
  const log = "1:a 1:b 1:c 1:d 1:e 1:f";
  const checker = new Checker(checks, undefined, "everything", undefined, 2);
  const starts = [n1.starts({ term: 1, log }), n2.starts({ term: 1, log })];
  const commits = [1, 2, 3, 4, 5, 6].map((index) => n1.commits(index));
  const faults = [n2.truncates(6), n2.truncates(2)];
  for (const event of trace(...starts, ...commits, ...faults)) checker.take(event);
  const texts = checker.findings.flatMap(({ rule, text }) =>
    rule === "committed-stays" ? [text] : [],
  );
  assert.deepEqual(texts, [
    "n2 removed entry 6, which n1 had committed.",
    "n2 removed entry 2, which was committed long ago.",
  ]);
});
