import assert from "node:assert/strict";
import { test } from "node:test";
import { FloodDetector } from "../../../../../src/features/go-lab/recording/flood-detector.ts";

/** The first text about 50,000 requests that are `pause` microseconds apart. */
function floodIn(pause: number, applyEvery = Infinity): string | undefined {
  const watch = new FloodDetector();
  for (let requests = 1; requests <= 50_000; requests++) {
    const kind = requests % applyEvery === 0 ? "applied" : "call";
    const text = watch.take({ kind, micros: requests * pause }, requests);
    if (text !== undefined) return text;
  }
  return undefined;
}

test("many requests are a flood only if they come fast and nothing is applied", () => {
  assert.match(
    floodIn(90) ?? "",
    /^The nodes sent 20,000 requests within 2 s, .* only up to there/,
  );
  assert.equal(floodIn(1000), undefined);
  assert.equal(floodIn(90, 5000), undefined);
});
