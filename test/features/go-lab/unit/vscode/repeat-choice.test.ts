import assert from "node:assert/strict";
import { test } from "node:test";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const { parseRepeatInput, parseRepeatOptions } =
  await import("../../../../../src/features/go-lab/vscode/repeat-choice.ts");

test("a test is repeated for a number of runs, or for a number of minutes", () => {
  assert.equal(parseRepeatInput("200").repeat?.times, 200);
  assert.equal(parseRepeatInput("30 min").repeat?.millis, 30 * 60_000);
  assert.deepEqual(
    [parseRepeatInput("5m").label, parseRepeatInput("5 minutes").label],
    ["5 minutes", "5 minutes"],
  );
  const both = parseRepeatOptions({ times: 500, minutes: 10, atOnce: 3 });
  assert.deepEqual(both, { times: 500, millis: 600_000, atOnce: 3 });
});

test("a text that is neither a number of runs nor a time is refused", () => {
  for (const text of ["often", "-3", "0", "1.5", "10 hours", "9999999", "30 min or so"]) {
    assert.equal(parseRepeatInput(text).repeat, null, text);
  }
  for (const raw of [undefined, {}, { times: 0 }, { times: "9" }, { times: 3, atOnce: 0 }]) {
    assert.equal(parseRepeatOptions(raw), undefined, JSON.stringify(raw));
  }
});
