import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import {
  answerLimits,
  nameKey,
  nextQuestionNumber,
  noAnswers,
  questionSeed,
  readAnswers,
  serializeAnswers,
  withAnswer,
  withLesson,
  withSolution,
  withStudentName,
  type PracticeAnswers,
} from "../../../../../src/features/teaching/answers/index.ts";
import { generateQuestion } from "../../../../../src/features/teaching/questions/index.ts";
import { longTest } from "../../../../support/long-test.ts";
import { cpuMillis } from "../../../../support/cpu-time.ts";

const stored = await readFile("test/fixtures/practice/raft-practice.json", "utf8");

function annasAnswers(): PracticeAnswers {
  let answers = withStudentName(noAnswers, "Ana Berg");
  const answer = (kind: "election" | "safe", ...picks: string[][]) => {
    const number = nextQuestionNumber(answers, kind);
    answers = withAnswer(answers, kind, { number, name: answers.name, picks });
  };
  answer("election", ["n1", "n3"], ["n2"]);
  answers = withStudentName(answers, " Anna \n Berg");
  answer("safe", ["3"]);
  answer("election", ["none"]);
  answers = withSolution(answers, "two-leaders", ["wake n1", "deliver n1 to n2 number 1"]);
  answers = withSolution(answers, "./own.raft", ['submit "x=1" to n1']);
  return withLesson(withLesson(answers, "first-election"), "first-election");
}

function read(content: string | Uint8Array) {
  const result = readAnswers(content);
  assert.equal(result.kind, "answers", JSON.stringify(result));
  return result;
}

function numbersIn({ questions }: PracticeAnswers, kind: string): readonly number[] {
  return questions.get(kind)?.map(({ number }) => number) ?? [];
}

test("a stored file of version 1 is read whole, and written again to the byte", () => {
  assert.deepEqual(read(stored), { kind: "answers", answers: annasAnswers(), problems: [] });
  assert.equal(serializeAnswers(annasAnswers()), stored);
  assert.deepEqual(read(serializeAnswers(noAnswers)).answers, noAnswers);
});

test("a byte order mark, other line ends, UTF-16 and a formatter change nothing", () => {
  const little = Buffer.from(`\ufeff${stored}`, "utf16le");
  for (const content of [
    `\ufeff${stored}`,
    Buffer.from(`\ufeff${stored.replaceAll("\n", "\r\n")}`),
    little,
    Buffer.from(little).swap16(),
    JSON.stringify(JSON.parse(stored)),
  ]) {
    assert.deepEqual(read(content), read(stored));
  }
});

longTest("a file that is cut off anywhere says so, and gives only entries that are whole", () => {
  const whole = annasAnswers();
  for (let end = 1; end < stored.trimEnd().length; end++) {
    const result = readAnswers(stored.slice(0, end));
    const [problem] = result.kind === "answers" ? result.problems : [result.problem];
    assert.match(problem ?? "", /^raft-practice\.json is cut off in line \d+\.$/, `at ${end}`);
    if (result.kind === "unreadable") continue;
    const { name, puzzles, questions } = result.answers;
    assert.ok(name === "" || name === whole.name, name);
    for (const [id, moves] of puzzles) assert.deepEqual(moves, whole.puzzles.get(id));
    for (const [kind, given] of questions) {
      assert.deepEqual(given, whole.questions.get(kind)?.slice(0, given.length));
    }
  }
  assert.deepEqual(
    read(stored.slice(0, stored.indexOf('"lessons"'))).answers.questions,
    whole.questions,
  );
});

test("one damaged entry does not cost the others", () => {
  for (const damaged of [
    '"number": "one", "picks": [["n1", "n3"]',
    '"number": 1, "picks": [["n1" "n3"]',
  ]) {
    const { answers, problems } = read(
      stored.replace('"number": 1, "picks": [["n1", "n3"]', damaged),
    );
    assert.deepEqual([numbersIn(answers, "election"), numbersIn(answers, "safe")], [[2], [1]]);
    assert.equal(
      problems.at(-1),
      "raft-practice.json has a damaged entry in line 15, which was left out.",
    );
  }
  const { answers } = read(stored.replace('"wake n1"', "7"));
  assert.deepEqual([...answers.puzzles.keys()], ["./own.raft"]);
});

longTest("thousands of damaged entries take no more time than a few", () => {
  const text = stored.replace('"first-election"', `${"\n".repeat(200_000)}${"1,".repeat(5_000)}$&`);
  const millis = cpuMillis(() => assert.deepEqual(read(text).answers, annasAnswers()));
  assert(millis < 2_000, `${millis} ms`);
});

test("both sides of a git conflict are read", () => {
  const ours = '      { "number": 1, "picks": [["3"]] }\n';
  const theirs = `${ours.trimEnd()},\n      { "number": 2, "picks": [["4"]] }\n`;
  const marked = `<<<<<<< HEAD\n${ours}||||||| base\n=======\n${theirs}>>>>>>> main\n`;
  const { answers, problems } = read(stored.replace(ours, marked));
  assert.deepEqual(numbersIn(answers, "safe"), [1, 2]);
  assert.deepEqual(problems, [
    "raft-practice.json contains git conflict markers. Both sides were read.",
  ]);
});

test("a file that cannot be read gets a sentence with the cause", () => {
  for (const [content, why] of [
    ["\0\0\0", "is empty"],
    ["[1]", "was not written by Raft Lab"],
    ["PK\u0003\u0004", "was not written by Raft Lab"],
    [
      stored.replace('"version": 1', '"version": 2'),
      "has version 2, which only a newer Raft Lab can read",
    ],
    [" ".repeat(answerLimits.fileBytes + 1), "is larger than 1 MB"],
    ["[".repeat(20_000), "has lists that are nested too deep"],
  ] as const) {
    assert.deepEqual(readAnswers(content), {
      kind: "unreadable",
      problem: `raft-practice.json ${why}.`,
    });
  }
});

test("without its name, an answer is left out and not marked against another question", () => {
  const { answers, problems } = read(stored.replace('"name": "Anna Berg",', ""));
  assert.deepEqual([numbersIn(answers, "election"), numbersIn(answers, "safe")], [[1], []]);
  assert.deepEqual(problems, [
    "raft-practice.json has lost the name from which its questions were made.",
  ]);
});

test("__proto__ is an id like any other, and a result in the file is ignored", () => {
  const text = stored.replace('"two-leaders"', '"__proto__"').replace('"safe"', '"constructor"');
  const { answers } = read(text.replace("{", '{ "won": true, "__proto__": { "name": "Eve" },'));
  assert.equal(answers.puzzles.get("__proto__")?.length, 2);
  assert.deepEqual(read(serializeAnswers(answers)), read(text));
});

test("a number has one answer, the first, under whatever names it is given", () => {
  const again = { number: 1, name: "Anna Berg", picks: [["n2"]] };
  assert.deepEqual(withAnswer(annasAnswers(), "election", again), annasAnswers());
  const twice = stored.replace('{ "number": 2,', `${JSON.stringify(again)}, { "number": 2,`);
  assert.deepEqual(read(twice), read(stored));
});

test("the answers of one kind stay within their limit, and the numbers go on", () => {
  let answers = noAnswers;
  for (let number = 1; number <= answerLimits.answers + 2; number++) {
    answers = withAnswer(answers, "safe", { number, name: "", picks: [["1"]] });
  }
  assert.deepEqual(numbersIn(answers, "safe").slice(-2), [199, 202]);
  const { answers: kept, problems } = read(
    serializeAnswers(answers).replace('{ "number": 202', '{ "number": 201, "picks": [] }, $&'),
  );
  assert.deepEqual(numbersIn(kept, "safe").slice(-2), [199, 201]);
  assert.match(problems.join(), /more than 200 answers of one kind/);
});

longTest("at the limit a wrong answer makes room, and a right one only if no other is left", () => {
  const answerTo = (number: number, isRight: boolean) => {
    const { parts } = generateQuestion("lost", questionSeed("", "lost", number));
    return { number, name: "", picks: isRight ? parts.map(({ right }) => right) : [["wrong"]] };
  };
  const numbers = Array.from({ length: answerLimits.answers }, (_, at) => at + 1);
  const given = numbers.map((number) => answerTo(number, number !== 7 && number !== 150));
  let answers: PracticeAnswers = { ...noAnswers, questions: new Map([["lost", given]]) };
  const dropped = [201, 202, 203].map((number) => {
    const before = numbersIn(answers, "lost") ?? [];
    answers = withAnswer(answers, "lost", answerTo(number, true));
    return before.filter((each) => !numbersIn(answers, "lost")?.includes(each));
  });
  assert.deepEqual(dropped, [[150], [7], [202]]);
  assert.equal(nextQuestionNumber(answers, "lost"), 204);
});

test("case, spacing, the encoding of accents and the order of words do not change a name", () => {
  for (const [one, other] of [
    ["Zoë van der Berg", "  BERG,  zoe\u0308 van\u00a0der\u200b "],
    ["Jörg Weiß", "JÖRG WEISS"],
    ["İlkay Işık", "ilkay IŞIK"],
    ["Seán O'Brien", "Seán O’Brien"],
    ["王伟", "王 伟"],
  ] as const) {
    assert.equal(nameKey(one), nameKey(other));
  }
  assert.notEqual(nameKey("Lena Berg"), nameKey("Nela Berg"));
});

test("a name, a kind and a number give the same seed for ever", () => {
  assert.deepEqual(
    [
      questionSeed("Anna Berg", "election", 1),
      questionSeed("berg anna", "election", 2),
      questionSeed("Anna Berg", "safe", 1),
      questionSeed("Zoë 王", "safe", 1),
      questionSeed("", "safe", 1),
    ],
    [961943020, 1475872269, 992328318, 279383711, 1362489531],
  );
});
