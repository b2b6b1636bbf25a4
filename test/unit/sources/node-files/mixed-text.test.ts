import assert from "node:assert/strict";
import { test } from "node:test";
import {
  accountsOf,
  captionsOf,
  findRootCauses,
  highlightsIn,
  logFooterOf,
} from "../../../../src/sources/node-files/index.ts";
import { identifyFile } from "../../../../src/sources/file-text/index.ts";
import { correctFoldersIn } from "../../../logs/check-change.ts";
import {
  changingCommands,
  pastedCluster,
  terminalCopy,
  type Typed,
} from "../../../logs/terminal-copy.ts";
import { caseCount } from "../../../support/case-count.ts";
import { lab, log, nodeOutput, one, problemLabels, three, two } from "./lab.ts";

const file = "terminal.log";

/** The rule and the line of each error and warning, with its severity. */
function findingsIn(text: string, severities = ["error", "warning"]): readonly string[] {
  const lines = text.split("\n");
  return lab({ [file]: text })
    .problems(file)
    .filter(({ severity }) => severities.includes(severity))
    .map(({ at, code, severity }) => `${code} ${severity} ${lines[at.range.start.line]}`)
    .toSorted();
}

function* pastedClusters(seeds: number) {
  const folders = correctFoldersIn("test/fixtures/own-clusters", "test/fixtures/raftos-sets");
  for (let seed = 1; seed <= caseCount(seeds); seed++) yield pastedCluster(seed, folders);
}

test("other commands around and between printed logs change no finding", () => {
  let count = 0;
  for (const { seed, prints, mixed, copy } of pastedClusters(120)) {
    const expected = findingsIn(copy(prints));
    assert.deepEqual(findingsIn(copy(mixed)), expected, `seed ${seed}`);
    count += expected.length;
  }
  assert.ok(count > 5);
});

test("a command that may have changed the files lowers a conflict across it to a warning, and hides none", () => {
  let count = 0;
  for (const { seed, random, prints, copy } of pastedClusters(60)) {
    const changed = prints.flatMap((print) => [random.pick(changingCommands) ?? print, print]);
    const expected = findingsIn(copy(prints)).map((each) =>
      each.replace("log-matching error", "log-matching warning"),
    );
    assert.deepEqual(findingsIn(copy(changed)), expected.toSorted(), `seed ${seed}`);
    count += expected.filter((each) => each.startsWith("log-matching")).length;
  }
  assert.ok(count > 0);
});

test("each line that is not blank is in exactly one tally of the account", () => {
  const outcomes = new Set<string>();
  for (const { seed, mixed, copy } of pastedClusters(90)) {
    const text = copy(mixed);
    const folder = lab({ [file]: text });
    if (folder.view().logs.length + (folder.analysis().groups?.parts.size ?? 0) === 0) continue;
    const account = accountsOf(folder.analysis()).get(file) ?? assert.fail(`seed ${seed}`);
    const counted = [...account.values()].reduce((sum, { count }) => sum + count, 0);
    assert.equal(
      counted,
      text.split("\n").filter((line) => line.trim() !== "").length,
      `seed ${seed}`,
    );
    for (const outcome of account.keys()) outcomes.add(outcome);
  }
  for (const outcome of [
    "compared",
    "alone",
    "event",
    "filtered",
    "nodeState",
    "otherText",
    "amongOutput",
  ])
    assert.ok(outcomes.has(outcome), outcome);
});

test("the printed output of each node is checked as that node's, and a second copy is no second leader", () => {
  const leads = (node: number, term: number): Typed => [
    `cat node${node}.log`,
    nodeOutput(`${term} candidate becomes candidate`, `${term} leader LEADER IS NOW NODE ${node}`),
  ];
  const causes = (...commands: readonly Typed[]) =>
    findRootCauses(
      lab({ [file]: terminalCopy("$ ", [...commands, [`cat ${one.log}`, log("1:1")]]) }),
    );
  assert.deepEqual(problemLabels(causes(leads(1, 1), leads(2, 2), leads(1, 1))), []);
  assert.deepEqual(
    causes(leads(1, 1), leads(2, 1)).map(({ code }) => code),
    ["election-safety"],
  );
});

const figure = terminalCopy("me@vm:~/lab$ ", [
  [`cat ${one.log}`, log("1:1 1:2")],
  [`cat ${two.log}`, log("1:1")],
  [`cat ${two.storage}`, '{"term": 3, "voted_for": null}'],
  [`cat ${three.log}`, log("1:1 1:2")],
]);

test("each printed log has a caption of its own", () => {
  const analysis = lab({ [file]: figure }).analysis();
  assert.deepEqual(
    captionsOf(file, analysis).map(({ line, text }) => `${line} ${text}`),
    [
      "1 8000 · entry 2 in 2 of 3 logs",
      "4 8001 · 1 entry behind 8000",
      "7 8002 · entry 2 in 2 of 3 logs",
    ],
  );
  assert.equal(logFooterOf(file, analysis), null);
});

test("a prompt is dimmed in each of our languages, a printed file has a heading, and only terms have colours", () => {
  const dimmed = (kind: "log" | "nodeOutput" | "labLog", text: string) => {
    const lines = text.split("\n");
    return highlightsIn({ file, kind, from: 0, lines }, lab({ [file]: text }).analysis()).flatMap(
      ({ line, spans }) =>
        spans.map(
          (span) => `${span.term ?? span.kind} ${lines[line]?.slice(span.start, span.end)}`,
        ),
    );
  };
  const ofFigure = dimmed("log", figure);
  const heading = ofFigure.indexOf(`node ${three.log}`);
  assert.deepEqual(ofFigure.slice(heading - 2, heading), [
    '3 "term": 3',
    "muted me@vm:~/lab$ cat ",
  ]);
  assert.deepEqual(dimmed("log", `LEADER => a:8001\n${figure}`).slice(0, 2), [
    "plain LEADER => ",
    "node a:8001",
  ]);
  for (const kind of ["nodeOutput", "labLog"] as const) {
    assert.deepEqual(dimmed(kind, "me@vm:~$ python3 node.py\nLEADER => Noneme@vm:~$ "), [
      "muted me@vm:~$ python3 node.py",
      "muted LEADER => None",
      "muted me@vm:~$ ",
    ]);
  }
});

test("one missing line makes one line red", () => {
  const [whole, lacking] = [log("1:1 1:2 1:3 1:4 1:5"), log("1:1 1:3 1:4 1:5")];
  const marks = (files: Record<string, string>) =>
    highlightsIn(
      { file: "n1.log", kind: "log", from: 0, lines: lacking.split("\n") },
      lab(files).analysis(),
    )
      .map(({ entry }) => entry?.mark)
      .join();
  assert.equal(
    marks({ "n1.log": lacking, "n2.log": whole, "n3.log": whole }),
    "plain,differs,plain,plain",
  );
  assert.equal(marks({ "n1.log": lacking, "n2.log": whole }), "plain,differs,plain,plain");
});

test("thousands of brackets that are never closed take no longer than their length", () => {
  for (const line of ["[1, 2,\n", '{"term": 1, "command": [\n', "{\n"]) {
    const start = process.cpuUsage();
    lab({ [file]: `${line.repeat(20_000)}$ cat n1.log\n${log("1:1")}` }).analysis();
    // The square of the length would take minutes.
    assert.ok(process.cpuUsage(start).user < 10_000_000, line);
  }
});

const [kept, changed] = [log("1:1 1:2 1:3"), log("1:1 1:9 1:3")];
const conflictsIn = (text: string): readonly string[] =>
  findingsIn(text).map((finding) => finding.split(" ", 2).join(" "));

test("cd tells the node of a printed log, and keeps two runs apart", () => {
  const conflict = ["log-matching error", "log-matching error"];
  for (const text of [
    `$ cd n1\n$ cat raft.log\n${kept}$ cd ../n2\n$ cat raft.log\n${changed}`,
    `$ cat n1/raft.log\n${kept}$ cd n2 && cat raft.log\n${changed}`,
    `$ cat data/n1/raft.log\n${kept}$ cd data/n2\n$ cat raft.log\n${changed}`,
    `me@vm:~/n1$ cat raft.log\n${kept}me@vm:~/n1$ cat ../n2/raft.log\n${changed}`,
    `me@node1:~$ cat raft.log\n${kept}me@node2:~$ cat raft.log\n${changed}`,
    `$ ssh node1 cat /var/raft.log\n${kept}$ ssh node2 cat /var/raft.log\n${changed}`,
    `me@vm:~/n1$ cat raft.log\n${kept}me@vm:~/n1$ cd ../n2\nme@vm:~/n2$ cat raft.log\n${changed}`,
  ])
    assert.deepEqual(conflictsIn(text), conflict, text);
  const after = (between: string) =>
    conflictsIn(`$ cd mon\n$ cat n1.log\n${kept}${between}$ cat n2.log\n${changed}`);
  assert.deepEqual(after("$ cd ../tue\n"), []);
  assert.equal(after("$ cd ../tue\nbash: cd: ../tue: No such file or directory\n").length, 2);
  assert.equal(after("$ cd ../tue\n$ cd ../mon\n").length, 2);
  // As on disk, these paths only suggest one cluster.
  for (const text of [
    `$ cat ${one.log}\n${kept}$ cd ../tue\n$ cat ${two.log}\n${changed}`,
    `$ cd n1\n$ cat node1.log\n${kept}$ cd ../n2\n$ cat node2.log\n${changed}`,
  ])
    assert.ok(
      lab({ [file]: text })
        .problems(file)
        .some(({ certainty }) => certainty === "likely"),
      text,
    );
});

test("a name that the terminal has wrapped keeps its port, and non-breaking spaces are spaces", () => {
  const text = `$ cat 127.0.0.1_8000\n.log\n${kept}$ cat 127.0.0.1_8001\n.log\n${changed}`;
  assert.match(lab({ [file]: text }).problems(file)[0]?.text ?? "", / on 127\.0\.0\.1_8001,/);
  const spaced = `$ cat n1.log\n${kept}$ cat n2.log\n${changed}`.replaceAll(" ", "\u00a0");
  assert.deepEqual(conflictsIn(spaced), ["log-matching error", "log-matching error"]);
});

test("a log that the terminal has wrapped is named, and a broken line is still an error", () => {
  const long = `{"term": 1, "command": {"key": "${"long value ".repeat(12)}"}}\n`.repeat(2);
  const wrapped = `$ cat n1.log\n${long.replaceAll(/.{60}/g, "$&\n")}$ `;
  assert.deepEqual(findingsIn(wrapped), []);
  const captions = captionsOf(file, lab({ [file]: wrapped }).analysis());
  assert.match(captions.map(({ text }) => text).join(), /the terminal has wrapped/);
  const broken = `$ cat n1.log\n${long}${long.replace(/.{60}/, "$&\n")}$ `;
  assert.deepEqual(conflictsIn(broken), ["malformed-line error"]);
});

test("the first lines of a log are not called behind", () => {
  const text = `$ cat n1.log\n${kept}$ head -1 n2.log\n${log("1:1")}`;
  const captions = captionsOf(file, lab({ [file]: text }).analysis());
  assert.equal(captions.at(-1)?.text, "n2 · same on n1");
});

test("only a command that deletes the files of both logs ends their run", () => {
  const conflictsAfter = (command: string, folder = "") =>
    conflictsIn(`$ cat ${folder}n1.log\n${kept}$ ${command}\n$ cat ${folder}n2.log\n${changed}`);
  for (const command of [
    "rm *.tmp",
    "rm n1.log",
    "rm n2*",
    "rm -r data/*",
    "rm package-lock.json",
    "git rm",
  ])
    assert.deepEqual(conflictsAfter(command), Array(2).fill("log-matching warning"), command);
  for (const command of [
    "rm *.log",
    "del /q *.*",
    "rm n1.log; rm ./n2.log",
    "rm n{1..3}.log && make",
    "Remove-Item n1.log, n2.log",
  ])
    assert.deepEqual(conflictsAfter(command), [], command);
  assert.deepEqual(conflictsAfter("sudo rm -rf data/", "data/"), []);
});

test("a pasted log that is alone is told what would help", () => {
  const adviceAfter = (command: string, text: string) => {
    const folder = lab({ [file]: `$ cat oak.log\n${kept}$ ${command} elm.log\n${text}` });
    const captions = captionsOf(file, folder.analysis()).map((caption) => caption.text);
    return `${folder.problems(file).at(-1)?.text} ${captions.join()}`;
  };
  assert.match(adviceAfter("cat", changed), /--one-cluster/);
  assert.doesNotMatch(adviceAfter("tail -1", log("1:3")), /--one-cluster|Compare with/);
});

test("of two excerpts of one log, the longer one is compared", () => {
  const entries = (...values: readonly (readonly [index: number, x: number])[]) =>
    values.map(([index, x]) => `{"index": ${index}, "term": 1, "command": {"x": ${x}}}\n`).join("");
  const text = `$ cat n1.log\n${entries([1, 1], [2, 2], [3, 3])}$ head -1 n2.log\n${entries([1, 1])}`;
  assert.equal(conflictsIn(`${text}$ tail -2 n2.log\n${entries([2, 2], [3, 9])}`).length, 2);
});

test("a log that was printed with line numbers is named as not checked", () => {
  const text = `$ cat -n n1.log\n${kept.replaceAll(/^(?=.)/gm, "     1\t")}`;
  assert.equal(identifyFile(file, text).kind, "log");
  const captions = captionsOf(file, lab({ [file]: text }).analysis());
  assert.match(captions[0]?.text ?? "", /^Not checked: entries among other output/);
});

test("a printed log may begin with a BOM", () => {
  const text = `$ cat n1.log\n\ufeff${log("1:1 1:2")}$ cat n2.log\n${log("1:1 1:2")}`;
  assert.deepEqual(lab({ "terminal.log": text }).problems("terminal.log"), []);
});
