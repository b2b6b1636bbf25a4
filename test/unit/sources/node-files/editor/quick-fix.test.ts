import assert from "node:assert/strict";
import { test } from "node:test";
import { resultOf } from "../../../../../src/cluster/index.ts";
import { quickFixesAt } from "../../../../../src/sources/node-files/index.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { lab, log, one } from "../lab.ts";

/** The fixes for the first problem of `n3.log`, each with the text of the file afterwards. */
function fixesIn(own: string, neighbours: string) {
  const folder = lab({ "n1.log": neighbours, "n2.log": neighbours, "n3.log": own });
  const [problem] = folder.problems("n3.log");
  const offsetOf = ({ line, character }: { line: number; character: number }) =>
    own.split("\n", line).reduce((sum, { length }) => sum + length + 1, character);
  const found =
    problem && resultOf(quickFixesAt("n3.log", problem.at.range.start, folder.analysis()));
  const fixes = (found ?? []).map(({ title, edits }) => {
    let text = own;
    for (const { range, newText } of edits.toSorted(
      (a, b) => offsetOf(b.range.start) - offsetOf(a.range.start),
    ))
      text = text.slice(0, offsetOf(range.start)) + newText + text.slice(offsetOf(range.end));
    return { title, text };
  });
  return { fixes, message: problem?.text };
}

/** The fix for the second line of a log, beside two right ones, and the first message about that log. */
function fixOf(line: string) {
  const { fixes, message } = fixesIn(`${log("1:1")}${line}\n`, log("1:1 1:2 1:3"));
  const [fix] = fixes.map(({ title, text }) => ({ title, text: text.split("\n")[1] }));
  return { fix, message };
}

const text = log("1:2").trim();

for (const [line, title] of [
  [text.slice(0, -1), "Add the missing }"],
  [text.slice(1), "Add the missing {"],
  [`${text}}`, "Remove the extra }"],
  [`${text},`, "Remove the comma"],
  [text.replace(",", ""), "Add the missing comma"],
  [text.replace("2", "2,"), "Remove the extra comma"],
  [text.replaceAll('"', "'"), "Use double quotes"],
  [text.replace('"term"', "“term”"), "Use double quotes"],
  [text.replace("term", "trem"), 'Change "trem" to "term"'],
  [text.replace("command", "comand"), 'Change "comand" to "command"'],
  [text.replace('"term"', "trem"), "Correct the syntax of this entry"],
] as const) {
  test(`${line} gets the repair: ${title}`, () => {
    assert.deepEqual(fixOf(line), {
      fix: { title, text },
      message: `Line 2 is not a valid entry. ${title}.`,
    });
  });
}

test("in a log of raftos, a term in quotes gets a repair", () => {
  const folder = lab({ [one.log]: `${text.replace("1", '"1"')}\n` });
  const [fix] = resultOf(quickFixesAt(one.log, { line: 0, character: 9 }, folder.analysis()));
  assert.deepEqual(
    [fix?.title, fix?.edits[0]?.newText],
    ["Remove the quotes around the number", text],
  );
});

test("a changed entry can take that of its neighbours, and keeps its other fields", () => {
  assert.deepEqual(fixOf('{"term": 1, "command": {"x": 99}, "time": 5}').fix, {
    title: "Use the entry of n1 and n2",
    text: '{"term": 1, "command": {"x": 2}, "time": 5}',
  });
});

test("a broken line can take the entry of its neighbours, if it stands in the place of that entry", () => {
  const broken = '{"term": 1, "command": {"x": abc}}\n';
  const whole = log("1:1 1:2 1:3");
  assert.deepEqual(fixesIn(log("1:1") + broken + log("1:3"), whole).fixes.at(-1), {
    title: "Use the entry of n1 and n2",
    text: whole,
  });
  assert.deepEqual(fixesIn(log("1:1") + broken + log("1:2"), whole).fixes, []);
});

test("no fix invents a value, or overwrites the entry after a missing one", () => {
  for (const line of ['{"term": 1, "command": {"y":', "not: json", log("1:3").trim()])
    assert.equal(fixOf(line).fix, undefined, line);
});

test("a torn last line can be deleted, or take the entry of the neighbours that begins with it", () => {
  const titles = (neighbours: string) =>
    fixesIn(`${log("1:1")}{"term": 1, "command": {"x": 12`, neighbours).fixes;
  assert.deepEqual(titles(log("1:1 1:1250")), [
    { title: "Use the entry of n1 and n2", text: log("1:1 1:1250").trim() },
    { title: "Delete line 2", text: log("1:1") },
  ]);
  assert.deepEqual(titles(log("1:1 1:7")), [{ title: "Delete line 2", text: log("1:1") }]);
});

test("an element of an indented array takes only the neighbours' term and command", () => {
  const arrayOf = (x: number, time: number) =>
    JSON.stringify(
      [1, x, 3].map((value, at) => ({ index: at + 1, term: 1, command: { x: value }, time })),
      null,
      2,
    );
  const [fix] = fixesIn(arrayOf(9, 5), arrayOf(2, 6)).fixes;
  assert.deepEqual(JSON.parse(fix?.text ?? ""), JSON.parse(arrayOf(2, 5)));
});

const values = [
  "1250",
  "true",
  "null",
  '"Alice Smith"',
  '"C:\\\\Users\\\\ann"',
  '"it\'s \\"so\\""',
  "[1, 2]",
  '{"a": [3], "b": {}}',
];

/** Cuts a line, drops or doubles a sign, adds one, or writes it as another program would. */
function damaged(line: string, random: RandomGenerator): string {
  const at = 1 + random.below(line.length - 1);
  const signs = Array.from(line.matchAll(/[{}[\]",:\\]/g), ({ index }) => index);
  const sign = random.pick(signs) ?? 0;
  const damages = [
    line.slice(0, at),
    line.slice(0, sign) + line.slice(sign + 1),
    line.slice(0, sign + 1) + line.slice(sign),
    line.slice(0, at) + (random.pick(["{", "}", "[", "]", '"', ",", ":"]) ?? "") + line.slice(at),
    line.replaceAll("\\\\", "\\"),
    line.replace("true", random.pick(["TRUE", "True"]) ?? ""),
    line.replace(/"(term|command|x)"/g, random.pick(["'$1'", "“$1”", "$1"]) ?? ""),
  ];
  return random.pick(damages) ?? line;
}

function isJson(line: string): boolean {
  try {
    return JSON.parse(line) !== undefined;
  } catch {
    return false;
  }
}

test("after any damage, a fix gives back the entry's values, or its title says what it takes or deletes", () => {
  const counts = { repairs: 0, takes: 0, deletes: 0 };
  for (let seed = 1; seed <= caseCount(3_000); seed++) {
    const random = new RandomGenerator(seed);
    const line = `{"term": 1, "command": {"x": ${random.pick(values)}, "y": ${random.pick(values)}}}`;
    const broken = damaged(line, random);
    // Nobody can tell that such a line was damaged.
    if (isJson(broken)) continue;
    const [before, after] = [log("1:0"), random.pick(["", "\n", `\n${log("1:9")}`]) ?? ""];
    const neighbours = random.pick([before, `${before}${line}\n`]) ?? "";
    for (const { title, text: afterFix } of fixesIn(before + broken + after, neighbours).fixes) {
      const fixed = afterFix.split("\n")[1] ?? "";
      if (title === "Delete line 2") assert.equal(afterFix, before);
      else
        assert.deepEqual(JSON.parse(fixed), JSON.parse(line), `seed ${seed}: ${title}: ${broken}`);
      counts[
        title.startsWith("Delete")
          ? "deletes"
          : title.startsWith("Use the entry")
            ? "takes"
            : "repairs"
      ]++;
    }
  }
  assert.ok(
    Object.values(counts).every((count) => count > 10),
    JSON.stringify(counts),
  );
});

test("an indented command stays indented", () => {
  const stored = (x: number) =>
    JSON.stringify(
      [1, x, 3].map((value, at) => ({ index: at + 1, term: 1, command: { x: value } })),
      null,
      2,
    );
  assert.deepEqual(fixesIn(stored(9), stored(2)).fixes, [
    { title: "Use the entry of n1 and n2", text: stored(2) },
  ]);
});
