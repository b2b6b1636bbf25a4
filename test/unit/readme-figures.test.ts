import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

// The README repeats only figures of bench/FIGURES.md. Almost any number occurs somewhere on that page, so each
// phrase of the README is tied to its row, and must name the release on which that row was measured.

const root = join(import.meta.dirname, "../..");
const readme = readFileSync(join(root, "README.md"), "utf8");
const figures = readFileSync(join(root, "bench/FIGURES.md"), "utf8");

interface Tie {
  /** Words in the question of exactly one row. */
  readonly row: string;
  /** The README's phrase, from the numbers in that row's question and in its figure. */
  readonly phrase: (question: readonly string[], figure: readonly string[]) => string;
}

const ties: readonly Tie[] = [
  {
    row: "random runs of our Raft",
    phrase: ([seeds], [findings]) =>
      `found ${findings === "0" ? "no" : findings} invariant violations in ${seeds} random runs`,
  },
  {
    row: "injected bugs caught",
    phrase: (_, [caught, planted]) => `catch ${caught} of ${planted} injected bugs`,
  },
  {
    row: "folders of node files",
    phrase: ([folders], [findings]) => `${findings} false positives in ${folders} folders`,
  },
];

/** The README's phrases with a number that nobody has measured: names, versions and limits. */
const unmeasured = [
  "MIT 6.5840",
  "127.0.0.1",
  "26 or newer",
  "x=1",
  "x=2",
  "node2.log",
  "three nodes",
  "1 to 9 nodes",
];

const releaseNumber = /\b0\.\d{1,2}\.\d\b/;
const digits = /\d+(?:[.,]\d+)*/g;
/** "One" is also an everyday word, so it counts only in a share. */
const numberWords =
  /\b(?:one in|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|[a-z]+teen|twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety|hundred|thousand|million|dozen|half|twice|none)\b/gi;

/** A sentence for each phrase or release that the README lacks, and for each number that no row explains. */
function mistakesIn(text: string, page: string): readonly string[] {
  const claims = ties.map((tie) => claimOf(tie, page));
  const claimsIn = (line: string) => claims.filter(({ phrase }) => wholeWords(phrase).test(line));
  const phrases = claims.map(({ phrase }) => phrase);
  // Quoted output has no figures. readme-examples.test.ts checks the output of the commands.
  const prose = text
    .replace(/^```(?:console|text)$[^]*?^```$/gm, "")
    .replace(/^\d\. /gm, "")
    .replace(/\]\([^()]*\)/g, "]");
  const lines = prose.split("\n");
  const withoutReleases = lines.map((line) =>
    claimsIn(line).length > 0 ? line.replace(releaseNumber, "") : line,
  );
  const rest = [...phrases, ...unmeasured].reduce(
    (left, phrase) => left.replace(wholeWords(phrase), ""),
    withoutReleases.join("\n"),
  );
  return [
    ...phrases
      .filter((phrase) => prose.search(wholeWords(phrase)) < 0)
      .map((phrase) => `the README must say "${phrase}"`),
    ...lines
      .flatMap((line) => claimsIn(line).filter(({ release }) => !line.includes(release)))
      .map(({ phrase, release }) => `"${phrase}" was measured on ${release}`),
    ...[...(rest.match(digits) ?? []), ...(rest.match(numberWords) ?? [])].map(
      (number) => `${number} is tied to no row`,
    ),
  ];
}

function wholeWords(phrase: string): RegExp {
  return new RegExp(`\\b${phrase.replaceAll(".", "\\.")}\\b`, "g");
}

/** The row's phrase and release. A row without a release has that of its section's "Measured on". */
function claimOf({ row, phrase }: Tie, page: string): { phrase: string; release: string } {
  const found = page.split("\n").filter((line) => line.split("|")[1]?.includes(row));
  assert.equal(found.length, 1, `exactly one row of FIGURES.md must have "${row}"`);
  const [line = ""] = found;
  const [, question = "", figure = ""] = line.split("|");
  const section = page.split("\n#").find((each) => each.includes(line)) ?? "";
  const [, method = ""] = section.split("Measured on ");
  const [release] = releaseNumber.exec(line) ?? releaseNumber.exec(method) ?? [];
  assert(release !== undefined, `the row with "${row}" has no release`);
  return { phrase: phrase(question.match(digits) ?? [], figure.match(digits) ?? []), release };
}

test("each figure of the README is that of its row in FIGURES.md", () => {
  assert.deepEqual(mistakesIn(readme, figures), []);
});

test("a planted older figure is found, although FIGURES.md has its numbers in another row", () => {
  const page = `${figures}\n| another question | 23 / 26 / 37 |\n`;
  for (const [now, older, number] of [
    [/\d+ of \d+ injected bugs/, "26 of 37 injected bugs", "37"],
    [/\d+ false positives/, "23 false positives", "23"],
  ] as const) {
    const mistakes = mistakesIn(readme.replace(now, older), page);
    assert(mistakes.includes(`${number} is tied to no row`), older);
  }
});

test("a planted further figure is found anywhere in the README, also in words", () => {
  assert.deepEqual(mistakesIn(`It is 23 times as fast in eight solutions.\n${readme}`, figures), [
    "23 is tied to no row",
    "eight is tied to no row",
  ]);
});

test("a figure that is labelled with the wrong release is found", () => {
  const relabelled = readme.replace(releaseNumber, "0.0.0");
  assert.match(mistakesIn(relabelled, figures).join(), /random runs" was measured on/);
});

test("a row with a new figure asks for the README's new phrase", () => {
  const page = figures.replace(/(?<question>injected bugs caught[^|]*\| )\d+/, "$<question>999");
  assert.match(mistakesIn(readme, page).join(), /must say "catch 999 of/);
});
