import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { colourVisionMatrices, contrast, distance, hue, parseHexColour } from "./colours.ts";

// Tests the colours of terms, for eyes that see all colours and for those that do not.

const kinds = ["dark", "light", "highContrast", "highContrastLight"] as const;

/** The editor's background in VS Code's default themes. */
const backgrounds = {
  dark: "#1f1f1f",
  light: "#ffffff",
  highContrast: "#000000",
  highContrastLight: "#ffffff",
};

/**
 * WCAG asks for a contrast of 4.5, and of 7 if the user has chosen high contrast (§1.4.3, §1.4.6).
 */
const minContrast = { dark: 4.5, light: 4.5, highContrast: 7, highContrastLight: 7 };

/**
 * The least distances in CIE L*a*b*, in which the eye just notices a difference of 2.3. `next` is
 * for terms that follow each other, which matter most.
 */
const minDistance = {
  dark: { next: 40, any: 25 },
  light: { next: 38, any: 24 },
  highContrast: { next: 45, any: 26 },
  highContrastLight: { next: 32, any: 20 },
};

const hex = v.pipe(v.string(), v.regex(/^#[0-9a-f]{6}$/));
const manifest = v.parse(
  v.object({
    contributes: v.object({
      colors: v.array(
        v.object({
          id: v.string(),
          description: v.pipe(v.string(), v.startsWith("%")),
          defaults: v.object({ dark: hex, light: hex, highContrast: hex, highContrastLight: hex }),
        }),
      ),
    }),
  }),
  JSON.parse(readFileSync(join(import.meta.dirname, "../../../../package.json"), "utf8")),
);
const colors = manifest.contributes.colors.filter(({ id }) => id.startsWith("raftLab.term"));

test("there are six, for six terms in a row", () => {
  assert.deepEqual(
    colors.map(({ id }) => id),
    [1, 2, 3, 4, 5, 6].map((term) => `raftLab.term${term}`),
  );
});

for (const kind of kinds) {
  const set = colors.map(({ defaults }) => defaults[kind]);

  test(`${kind}: a text on each can be read, and each on the editor`, () => {
    for (const colour of manifest.contributes.colors.map(({ defaults }) => defaults[kind])) {
      const ratio = contrast(colour, backgrounds[kind]);
      assert(ratio >= minContrast[kind], `${colour}: ${ratio.toFixed(2)}`);
    }
  });

  // Two shades of one colour can be far apart by the measure below, and a class still calls both "green".
  test(`${kind}: each has a hue of its own, and only one is green`, () => {
    const hues = set.map(hue).toSorted((one, other) => one - other);
    const gaps = hues.map((each, at) => (each - (hues.at(at - 1) ?? 0) + 360) % 360);
    assert(Math.min(...gaps) >= 24, `hues ${hues.map(Math.round).join(", ")}`);
    assert.equal(hues.filter((each) => each > 115 && each < 215).length, 1);
  });

  for (const [vision, matrix] of Object.entries(colourVisionMatrices)) {
    test(`${kind}: no two look alike, with ${vision} vision`, () => {
      for (const [at, one] of set.entries()) {
        for (const [to, other] of set.entries()) {
          if (to <= at) continue;
          const isNext = to - at === 1 || (at === 0 && to === set.length - 1);
          const min = minDistance[kind][isNext ? "next" : "any"];
          const far = distance(one, other, matrix);
          assert(far >= min, `${one} and ${other}: ${far.toFixed(1)}`);
        }
      }
    });
  }
}

test("the measure itself: black on white is 21 to 1, and blue and pink are alike to some", () => {
  assert.equal(Math.round(contrast("#000000", "#ffffff")), 21);
  // The colours of two neighbouring terms in RaftScope.
  const [blue, pink] = ["#8da0cb", "#e78ac3"];
  const { normal, protanopia } = colourVisionMatrices;
  assert(normal !== undefined && protanopia !== undefined);
  assert(distance(blue, pink, normal) > 30);
  assert(distance(blue, pink, protanopia) < 5);
});

test("term 1, which everybody sees first, is a clear blue or violet in every theme", () => {
  for (const kind of kinds) {
    const colour = colors[0]?.defaults[kind] ?? "#000000";
    const [red, green, blue] = parseHexColour(colour);
    assert(blue - Math.max(red, green) >= 64, `${kind}: ${colour}`);
  }
});
