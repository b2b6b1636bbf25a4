import assert from "node:assert/strict";
import {
  questionKinds,
  type PartWithAnswer,
} from "../../../../../src/features/teaching/questions/index.ts";
import type { AnswerOption } from "../../../../../src/features/teaching/pages/practice/index.ts";
import { longTest } from "../../../../support/long-test.ts";
import { firstQuestions } from "./first-questions.ts";
import { answerOracles } from "./answer-oracle.ts";

const seeds = 1000;

type Guess = (options: readonly AnswerOption[]) => AnswerOption | undefined;

const byLength = (options: readonly AnswerOption[]) =>
  options.toSorted((one, other) => one.label.length - other.label.length);

/** Ways to answer without looking at the logs. */
const blindGuesses: Readonly<Record<string, Guess>> = {
  first: (options) => options[0],
  second: (options) => options[1],
  "last but one": (options) => options.at(-2),
  last: (options) => options.at(-1),
  shortest: (options) => byLength(options)[0],
  longest: (options) => byLength(options).at(-1),
};

/** How much more often than by chance a blind guess may be right. */
const maxAdvantage = 0.15;

for (const kind of questionKinds) {
  longTest(`${kind}: a plain search gives the same answer, and no other, for 1,000 seeds`, () => {
    for (const [seed, { board, parts }] of firstQuestions(kind, seeds).entries()) {
      const found = answerOracles[kind](board, parts).map((ids) => ids.toSorted());
      const stated = parts.map(({ right }) => right.toSorted());
      assert.deepEqual({ seed, right: stated }, { seed, right: found });
    }
  });

  longTest(`${kind}: the right answer can be picked, and no two options look alike`, () => {
    for (const { options, right, picks, mistakes } of firstQuestions(kind, seeds).flatMap(
      ({ parts }) => parts,
    )) {
      const ids = options.map(({ id }) => id);
      assert(ids.length > 1 && new Set(ids).size === ids.length);
      assert.equal(new Set(options.map(({ label }) => label)).size, ids.length);
      assert(right.length > 0 && right.every((id) => ids.includes(id)));
      assert(picks === "many" || right.length === 1);
      for (const { picked } of mistakes) assert.notDeepEqual(picked.toSorted(), right.toSorted());
    }
  });

  longTest(`${kind}: neither its position nor its length tells the right choice`, (context) => {
    for (const at of [0, 1]) {
      const parts = firstQuestions(kind, seeds).flatMap((question) => question.parts[at] ?? []);
      if (parts.length === 0) continue;
      const chance = meanOf(parts, ({ options }) => 1 / options.length);
      const shares = Object.entries(blindGuesses).map(([name, guess]) => {
        const isRight = ({ options, right }: PartWithAnswer) => right.join() === guess(options)?.id;
        return { name, share: meanOf(parts, (part) => Number(isRight(part))) };
      });
      const best = shares.reduce((one, other) => (other.share > one.share ? other : one));
      const line = `part ${at + 1}: "${best.name}" is right in ${percent(best.share)}, chance in ${percent(chance)}`;
      context.diagnostic(line);
      assert(best.share <= chance + maxAdvantage, line);
    }
  });
}

function meanOf(
  parts: readonly PartWithAnswer[],
  valueOf: (part: PartWithAnswer) => number,
): number {
  return parts.reduce((sum, part) => sum + valueOf(part), 0) / parts.length;
}

function percent(share: number): string {
  return `${Math.round(100 * share)} %`;
}
