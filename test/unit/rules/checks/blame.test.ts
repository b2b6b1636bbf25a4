import assert from "node:assert/strict";
import { test } from "node:test";
import { blameOmittedRule } from "../../../../src/rules/checks/blame.ts";

test("a finding names the rule that was left out, and still says what goes wrong", () => {
  assert.match(
    blameOmittedRule("committed-stays", new Set(["up-to-date-log"])) ?? "",
    /^The cause is the rule that was left out: “.+” \(§5\.4\.1\)\. The client was told/,
  );
});

test("a rule that cannot have caused a finding is not blamed for it", () => {
  assert.equal(blameOmittedRule("committed-stays", new Set()), undefined);
  assert.equal(
    blameOmittedRule("committed-stays", new Set(["random-timeouts", "repeated-once"])),
    undefined,
  );
  assert.equal(
    blameOmittedRule("election-safety", new Set(["no-op-first", "majority-elects"])),
    blameOmittedRule("election-safety", new Set(["majority-elects"])),
  );
});

test("if several rules may have caused a finding, it names all of them", () => {
  assert.match(
    blameOmittedRule("committed-stays", new Set(["up-to-date-log", "own-term-commits"])) ?? "",
    /^The cause is among the rules that were left out: .+§5\.4\.1.+§5\.4\.2/,
  );
});
