import assert from "node:assert/strict";
import { test } from "node:test";
import { findRootCauses, highlightsIn } from "../../../../src/sources/node-files/index.ts";
import { RandomGenerator } from "../../../../src/sources/simulator/index.ts";
import { fileKindOfName } from "../../../../src/sources/file-text/index.ts";
import { randomLineChange } from "../../../logs/change-line.ts";
import { correctFoldersIn } from "../../../logs/check-change.ts";
import { caseCount } from "../../../support/case-count.ts";
import { hoverText, lab, log, one, problemLabels } from "./lab.ts";

const [right, forged] = [log("1:1 2:2"), log("1:1 2:9")];
const python = (text: string) => text.replaceAll('"', "'");
const indexed = (index: number) => `{"index": ${index}, "term": 1, "command": "x"}\n`;
const threeParts = (heading: string) =>
  [right, right, forged]
    .map((text, at) => `${heading.replace("N", `${at + 1}`)}\n${text}`)
    .join("");

const threeHeadings = (entry: string) =>
  [1, 2, 3].map((node) => `==> n${node}.log <==\n${log(entry)}`).join("");

const cases: readonly (readonly [title: string, text: string, ...problems: string[]])[] = [
  [
    "more broken lines than entries",
    `${log("1:1")}oops\n{"term": "x"}\n`,
    "2 malformed-line error",
    "3 malformed-line error",
  ],
  [
    "a title, a remark and a broken entry",
    `My log\n${right}The end\n{"term": 2, "comand": 1}\n`,
    "5 malformed-line error",
  ],
  ["a comment and a prompt", `${log("1:1")}# n2 crashed\n${log("1:2").trim()}me@vm:~$ `],
  [
    "LEADER lines",
    `LEADER => None\nLEADER => a:1\n${log("7:1 2:2")}LEADER => None\n`,
    "4 term-decreases error",
  ],
  [
    "votes and commits",
    `{"term": 1, "votedFor": 2}\n${indexed(1)}{"commit": true, "index": 1, "term": 1}\n${indexed(2)}`,
  ],
  ["an entry without a command", `${indexed(1)}{"index": 2, "term": 1}\n${indexed(3)}`],
  [
    "a stray line between two indexes",
    `${indexed(1)}oops\n${indexed(2)}`,
    "2 malformed-line error",
  ],
  ["a comment in a gap", `${indexed(1)}# gone\n${indexed(3)}`, "3 index-gap error"],
  ["Python's form", python(log("2:None 1:(True,1)")), "2 term-decreases error"],
  ["one line in Python's form", right + python(log("2:3")), "3 malformed-line error"],
  ["the output of tail", threeParts("==> nodeN.log <=="), "9 log-matching warning"],
  ["titles that name nodes", threeParts("The log of node N:"), "9 log-matching warning"],
  ["titles that name runs", threeParts("Run N:")],
  ["a folder for each node", threeParts("me@vm:~/nodeN$ cat raft.log"), "9 log-matching error"],
  ["one file, printed three times", threeParts("$ cat node1.log")],
  ["a tail that lacks the first entry", `$ cat n1.log\n${right}$ tail -1 n2.log\n${log("2:2")}`],
  ["blank lines between logs", `${right}\n${right}`],
  ["joined files", `$ cat *.log\n${right}${right}`],
  [
    "a file that may have changed",
    `$ cat n1.log\n${right}$ make\n$ cat n2.log\n${forged}`,
    "3 log-matching warning",
    "7 log-matching warning",
  ],
  [
    "a command that only reads",
    `$ cat n1.log\n${right}$ ls -l | wc\n$ cat n2.log\n${forged}`,
    "3 log-matching error",
    "7 log-matching error",
  ],
  [
    "a command that does not exist",
    `$ cat n1.log\n${right}$ cta n2.log\nbash: cta: command not found\n$ cat n2.log\n${forged}`,
    "3 log-matching error",
    "8 log-matching error",
  ],
  [
    "three commands before their output",
    `% cat n1.log\ncat n2.log\ncat n3.log\n${right}${right}${forged}`,
    "9 log-matching warning",
  ],
  [
    "tail -f",
    `$ tail -f *.log\n${["1:1", "2:2"].map((entry) => threeHeadings(entry)).join("")}==> n1.log <==\n${log("2:3")}==> n2.log <==\n${log("2:4")}`,
    "15 log-matching warning",
    "17 log-matching warning",
  ],
  [
    "a head after the whole file",
    `${threeParts("$ cat nN.log")}$ head -1 n3.log\n${log("1:1")}`,
    "9 log-matching error",
  ],
  ["entries among events", `$ cat n1.log\n${right}$ ./node 2\n12:00:01 appends\n${log("2:2 1:1")}`],
  ["two runs", `$ cat n1.log\n${right}$ rm *.log\n$ cat n2.log\n${forged}`],
  [
    "a state that looks like an entry",
    `$ cat n1.log\n${right}$ cat n1.state_machine\n${log("1:1")}`,
    "5 state-not-from-log warning",
  ],
];

for (const [title, text, ...problems] of cases) {
  test(`a .log with ${title} has ${problems.join(", ") || "no problem"}`, () => {
    const folder = lab({ "pasted.log": text });
    assert.deepEqual(folder.checked, ["pasted.log"]);
    assert.deepEqual(problemLabels(findRootCauses(folder)), problems);
  });
}

test("notes may quote entries in any order, and a text beside a cluster causes no error", () => {
  const causes = (files: Record<string, string>) => problemLabels(findRootCauses(lab(files)));
  assert.deepEqual(causes({ "notes.txt": `${log("2:2")}came after\n${log("1:1")}` }), []);
  assert.deepEqual(causes({ [one.log]: right, "all.txt": right + right }), [
    "3 term-decreases warning",
  ]);
  assert.deepEqual(causes({ [one.log]: `# Mine\n${right}` }), ["1 malformed-line error"]);
});

test("the editor finds each part at its pasted lines, and dims the prompts", () => {
  const [file, text] = ["terminal.log", threeParts("$ cat nN.log")];
  const folder = lab({ [file]: text });
  assert.match(hoverText(folder, file, 5), /^Entry 1 of term 1.*Same entry on n1 and n3/s);
  assert.equal(hoverText(folder, file, 4), "nothing");
  assert.deepEqual(
    folder
      .allLocations(file, { line: 2, character: 0 })
      .map((at) => `${at.file}:${at.range.start.line}`),
    [`${file}:2`, `${file}:5`, `${file}:8`],
  );
  const shown = highlightsIn(
    { file, kind: "log", from: 6, lines: text.split("\n").slice(6) },
    folder.analysis(),
  );
  assert.deepEqual(
    shown.map(({ entry, spans }) => entry?.mark ?? spans.map(({ kind }) => kind).join()),
    ["muted,node", "plain", "differs"],
  );
});

const commands = [
  "(raft) me@laptop:~/Lab 4$ cat ",
  "[me@vm lab]$ cat ./",
  "me@Mac lab % cat ",
  "root@3f2a:/data# cat ",
  "me@vm ~/lab (main)> cat ",
  "➜  lab git:(main) ✗ cat ",
  "bash-5.1$ cat ",
  "me@PC MINGW64 ~/lab\n$ cat ",
  "PS C:\\Users\\me> Get-Content .\\",
  "C:\\lab>type ",
];

/** The rule, the severity and the underlined text of each cause. */
function conflictsIn(files: Record<string, string>): readonly string[] {
  return findRootCauses(lab(files))
    .map(({ at: { file, range }, code, severity }) => {
      const line = files[file]?.split("\n")[range.start.line];
      return `${code} ${severity} ${line?.slice(range.start.character, range.end.character)}`;
    })
    .toSorted();
}

test("real logs keep their conflicts among prompts, titles and blank lines, and get no others", () => {
  const folders = correctFoldersIn("test/fixtures/own-clusters", "test/fixtures/raftos-sets");
  let conflicts = 0;
  for (let seed = 1; seed <= caseCount(180); seed++) {
    const random = new RandomGenerator(seed);
    const pick = (...texts: readonly string[]) => random.pick(texts) ?? "";
    const logs = new Map(
      [...(random.pick(folders) ?? [])].filter(([file]) => fileKindOfName(file) === "log"),
    );
    const change = seed % 3 === 0 ? undefined : randomLineChange(logs, random);
    // Term 0 is malformed only in the files of raftos.
    if (change !== undefined && !change.text.includes('"term": 0'))
      logs.set(change.file, change.text);
    const command = pick(...commands);
    const title = pick("", "\n", "My logs\n\n", "# Lab 4\n");
    const parts = Array.from(logs, ([file, text]) => {
      const spaced = text.replace("\n", pick("\n", "\n\n"));
      return `${command}${file}\n${pick(spaced, spaced.trimEnd(), `${spaced}\n`)}`;
    });
    const expected = conflictsIn(Object.fromEntries(logs));
    const apart = Object.fromEntries(parts.map((part, at) => [`n${at}.log`, title + part]));
    assert.deepEqual(conflictsIn(apart), expected, `seed ${seed}, in a file each`);
    assert.deepEqual(
      conflictsIn({ "terminal.log": title + parts.join("") }),
      expected,
      `seed ${seed}`,
    );
    conflicts += expected.length;
  }
  assert.ok(conflicts > 0);
});

test("the hint about an empty .storage is at its command, and not at the line of another node", () => {
  const command = "cat n2.storage";
  const line = `{"term": 1, "voted_for": null}me@vm:~$ ${command}`;
  const text = `me@vm:~$ cat n1.log\n${log("1:1")}me@vm:~$ cat n1.storage\n${line}\nme@vm:~$ ls\n`;
  const [hint] = lab({ "paste.log": text }).problems("paste.log");
  assert.equal(hint?.code, "empty-file");
  const { start, end } = hint.at.range;
  assert.equal(line.slice(start.character, end.character), command);
});
