import assert from "node:assert/strict";
import { test } from "node:test";
import { longTest } from "../../support/long-test.ts";
import { measureFigure16 } from "../../../tools/paper/figure-16.ts";
import { checkClaims } from "../../../tools/paper/check-claims.ts";
import { renderPage, table } from "../../../tools/paper/page.ts";
import { renderFigure16 } from "../../../tools/paper/picture.ts";
import { assumedConditions } from "../../../tools/paper/variations.ts";

const series = { trials: 20, seed: 1 };

test("the columns of a table are as wide as their widest cell, and numbers stand at the right", () => {
  const expected = ["| name |    b |", "| ---- | ---: |", "| a    | 1 ms |"];
  assert.equal(table(["name", "b"], [["a", "1 ms"]]), expected.join("\n"));
});

longTest("page and picture tell every line of what was measured", () => {
  const figure = measureFigure16(series, assumedConditions);
  const page = renderPage(
    {
      series,
      figure,
      verdicts: checkClaims(figure),
      variations: [
        { name: "other disks", median155: 1, longest200: 22, mean24: 333, longest24: 44_444 },
      ],
      jitter: { trials: 3, times: [5000, 6000, 7000] },
      longestOf200: [510, 620],
    },
    "picture.svg",
  );
  const picture = renderFigure16(figure);
  for (const { name } of [...figure.upper, ...figure.lower]) {
    assert(page.includes(`| ${name} `), `the page has no ${name}`);
    assert(picture.includes(`>${name}</text>`), `the picture has no ${name}`);
  }
  for (const told of [
    "1 ms |",
    "22 ms |",
    "333 ms |",
    "44.4 s |",
    "6,000 ms",
    "510 ms to 620 ms",
  ]) {
    assert(page.includes(told), `the page does not tell ${told}`);
  }
  assert.equal(/undefined|NaN|Infinity/.exec(page + picture)?.[0], undefined);
});
