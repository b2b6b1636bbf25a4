import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Checker, checks, type Check, type EventKind } from "../../../../src/rules/checks/index.ts";
import { faultProfiles, runSeed } from "../../../../tools/fuzz/index.ts";
import { parseScenario, runScenario } from "../../../../src/sources/scenario/index.ts";
import {
  decodeTrace,
  encodeEvent,
  traceHeader,
} from "../../../../src/sources/saved/codec/codec.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { caseCount } from "../../../support/case-count.ts";

// A source may record only some kinds of events. The kinds that a check names in `needs` must be
// enough for it.

const scenarios = join(import.meta.dirname, "../../../../scenarios");
const broken = readdirSync(scenarios).filter((name) => name.startsWith("without-"));

interface MinimalEventChecker {
  readonly checker: Checker;
  readonly take: (event: TraceEvent) => void;
}

/** A checker with this check only. It gets only the events that the check needs. */
function poorly(check: Check): MinimalEventChecker {
  const recorded: ReadonlySet<EventKind> = new Set(check.needs);
  const checker = new Checker([check], undefined, recorded);
  return {
    checker,
    take: (event) => {
      if (recorded.has(event.kind)) checker.take(event);
    },
  };
}

for (const profile of faultProfiles) {
  test(`told of no more than it needs, no check gives a false positive (${profile})`, () => {
    for (let seed = 1; seed <= caseCount(8); seed++) {
      const all = checks.map(poorly);
      runSeed(seed, (event) => all.forEach(({ take }) => take(event)), { profile, checks: [] });
      const found = all.flatMap(({ checker }) => checker.findings);
      assert.deepEqual(
        found.map(({ code, text }) => `${code}: ${text}`),
        [],
        `repeat with: npm run seeds -- 1 --seed ${seed} --profile ${profile}`,
      );
    }
  });
}

test("told of no more than it needs, a check finds what scenarios show of it", () => {
  const shown = new Set<string>();
  for (const name of broken) {
    const parsed = parseScenario(readFileSync(join(scenarios, name), "utf8"));
    assert(parsed.kind === "scenario");
    const { breaks } = parsed.scenario;
    const watched = checks.filter(({ id }) => breaks.includes(id)).map(poorly);
    runScenario(parsed.scenario, (event) => watched.forEach(({ take }) => take(event)));
    for (const { checker } of watched) {
      for (const [id, { kind }] of checker.verdicts) {
        assert.equal(kind, "broken", `${id} in ${name}`);
        shown.add(id);
      }
    }
  }
  assert(shown.size > 10, `only ${shown.size} checks`);
});

test("a trace that was written down and read again is checked as it was when it happened", () => {
  const live = new Checker(checks);
  const lines = [traceHeader];
  const listener = (event: TraceEvent) => {
    live.take(event);
    lines.push(encodeEvent(event));
  };
  runSeed(1, listener, { checks: [], ignoring: ["one-vote-per-term"] });
  const { events, problems } = decodeTrace(lines.join("\n"));
  assert.deepEqual(problems, []);
  const stored = new Checker(checks);
  for (const event of events) stored.take(event);
  assert(live.findings.length > 0);
  assert.deepEqual(stored.findings, live.findings);
});
