import assert from "node:assert/strict";
import { formatTimeouts, measureFigure16, type Figure16 } from "../../../tools/paper/figure-16.ts";
import { checkClaims } from "../../../tools/paper/check-claims.ts";
import { measure, type TrialResults } from "../../../tools/paper/measure.ts";
import { assumedConditions } from "../../../tools/paper/variations.ts";
import { caseCount } from "../../support/case-count.ts";
import { longTest } from "../../support/long-test.ts";

// A fifth of the trials of `npm run trial -- paper`.
const series = { trials: caseCount(200), seed: 1 };

longTest("what the paper says of Figure 16 holds of this core", () => {
  assert.deepEqual(
    broken(measureFigure16(series, assumedConditions)),
    [],
    "see npm run trial -- paper",
  );
});

longTest("with timeouts that are all the same, what the paper says does not hold", () => {
  const figure = measureFigure16({ trials: 20, seed: 1 }, assumedConditions);
  const sameTimeouts = measure({ min: 150, max: 150 }, { trials: 20, seed: 1 }, assumedConditions);
  const found = broken(withLine(figure, 150, 155, sameTimeouts));
  assert(found.includes("median155"), `only ${found.join(", ")}`);
});

longTest("a time without leader that is too short to be true does not hold either", () => {
  const figure = measureFigure16({ trials: 20, seed: 1 }, assumedConditions);
  const tooEarly = { trials: 2, times: [149 / 2, 171] };
  assert(broken(withLine(figure, 150, 300, tooEarly)).includes("shortest"));
});

function broken(figure: Figure16): readonly string[] {
  return checkClaims(figure).flatMap(({ name, holds }) => (holds ? [] : [name]));
}

/** The figure with other results for one of its lines. */
function withLine(figure: Figure16, min: number, max: number, measured: TrialResults): Figure16 {
  const replaced = (lines: Figure16["upper"]): Figure16["upper"] =>
    lines.map((line) =>
      line.name === formatTimeouts({ min, max }) ? { ...line, ...measured } : line,
    );
  return { upper: replaced(figure.upper), lower: replaced(figure.lower) };
}
