import assert from "node:assert/strict";
import { test } from "node:test";
import { replayNotice } from "../../../../../src/features/go-lab/search/replay-notice.ts";

/** A run with checkpoints such as `0:a 104:b`: the milliseconds, and one digit for the fingerprint. */
function run(checkpoints: string, hasFailed = true) {
  const lines = checkpoints.split(" ").map((each) => {
    const [time, digit = ""] = each.split(":");
    return `${time} ${digit.repeat(16)}\n`;
  });
  return { hasFailed, schedule: lines.join("") };
}

const failed = run("0:a 104:b 200:c 1250:d");

test("a run with the same checkpoints is the same run", () => {
  assert.deepEqual(replayNotice(failed, failed), {
    about: "sameRun",
    text: "This is the same run as the one that failed.",
  });
});

test("another run differs between the last equal checkpoint and the next one", () => {
  const { about, text } = replayNotice(failed, run("0:a 104:b 200:c 317:e 400:f"));
  assert.equal(about, "otherRun");
  assert.match(text, /^This run first differs from the one that failed between 0\.2 and 0\.32 s\./);
  assert.match(replayNotice(failed, run("0:e")).text, / at its very beginning\./);
});

test("a run that ends sooner or later is another run", () => {
  assert.match(replayNotice(failed, run("0:a 104:b")).text, /between 0\.1 and 0\.2 s/);
  assert.match(replayNotice(run("0:a 104:b"), failed).text, /between 0\.1 and 0\.2 s/);
});

test("the same turns with another result are not called the same run", () => {
  const { about, text } = replayNotice(failed, { ...failed, hasFailed: false });
  assert.equal(about, "otherRun");
  assert.match(text, /same order .* but the result differs/);
});

test("runs without checkpoints are never called the same", () => {
  const empty = { hasFailed: true, schedule: "damaged" };
  for (const before of [undefined, empty])
    assert.equal(replayNotice(before, empty).about, "firstRun");
  assert.equal(replayNotice(failed, empty).about, "firstRun");
});
