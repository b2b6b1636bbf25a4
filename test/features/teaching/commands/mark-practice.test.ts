import assert from "node:assert/strict";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";
import {
  serializeAnswers,
  withAnswer,
  withStudentName,
} from "../../../../src/features/teaching/answers/index.ts";
import { typedIn } from "../../../../src/features/teaching/report/index.ts";
import { embedAttachments } from "../../../../src/features/teaching/report/node/embed-attachments.ts";
import {
  folderWith,
  fullMarks,
  prefixed,
  reportWith,
  zipWith,
  type Contents,
} from "../support/class-fixtures.ts";
import {
  answersFileText,
  answersOf,
  customMoves,
  customPuzzle,
  ourMoves,
  practiceTask,
  withElectionAnswers,
} from "../support/practice-class.ts";
import { ReportFile } from "../../../../src/features/teaching/report/node/report-file.ts";
import { encodings } from "../../../support/encodings.ts";

async function run(...args: readonly string[]) {
  let [out, err] = ["", ""];
  const code = await runCommandLine(args, {
    out: (text) => (out += text),
    err: (text) => (err += text),
    version: () => Promise.reject(new Error("not asked for")),
  });
  return { code, out, err };
}

const file = "raft-practice.json";

function inFolders(texts: Contents): Contents {
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [`${name}/${file}`, text]));
}

const table = `submission  practice   points
Anna Berg      ✓          8/8
Ben Ode        ✓          8/8
Cem Aydin      ✓          8/8
Dora Fink      ½          4/8
    ./puzzles/own.raft: No moves were handed in.
    election: 2 right of 5 answered; the task asks for 3.
Emil Haas      ✗          0/8
    two-leaders: The moves do not reach the goal.
    ./puzzles/own.raft: No moves were handed in.
    election: 0 right of 2 answered; the task asks for 3.
Finn Jung      ½          6/8
    two-leaders: The moves do not reach the goal.
Gus Klein      ½          3/8
    two-leaders: The moves do not reach the goal.
    ./puzzles/own.raft: Move 1, “submit "x=1" to n1”, cannot be made: the puzzle
    does not offer this move.
Hana Lind      ½          5/8
    ./puzzles/own.raft: Move 2, “crash n3”, cannot be made: the puzzle does not
    offer this move.
Ida Moser      ½          5/8
    election: 0 right of 3 answered; the task asks for 3.
Jon Novak      ✓          8/8
    The name in raft-practice.json is "Pia Voss". The same name is in the
    answers of Pia Voss.
Kai Oster      ½          6/8
    election: 1 right of 1 answered; the task asks for 3.
Lea Pohl       ½          5/8
    ./puzzles/own.raft: The moves do not reach the goal.
Mia Roth       ½          7/8
    election: 2 right of 2 answered; the task asks for 3.
    raft-practice.json is cut off in line 23.
Nils Sand             by hand
    raft-practice.json has version 2, which only a newer Raft Lab can read.
Ole Thal              by hand
    To be marked by hand: Raft Lab finds no raft-practice.json that it can read,
    only notes.txt.
Pia Voss       ✓          8/8
    The same name is in the answers of Jon Novak. (Pia Voss.zip)
Quinn Wolf     ✓          8/8
Rita Zorn             by hand
    To be marked by hand: Raft Lab finds no raft-practice.json that it can read,
    only Rita Zorn.pdf. (Rita Zorn.pdf)
Sven Adler     ✓          8/8
    Some answers were given under "Tom Bauer".

19 submissions: 7 with full marks, 9 with less, 3 to be marked by hand.
`;

test("a class with right, wrong, edited and damaged files gets what its moves and answers reach", async (t) => {
  const cutOff = answersFileText("Mia Roth");
  const renamed = withStudentName(answersOf("Cme Aydin", { results: "++" }), "Cem Aydın");
  const folder = await folderWith(t, {
    ...practiceTask(),
    ...inFolders({
      "Anna Berg": answersFileText("Anna Berg"),
      "Ben Ode": Buffer.from(
        `\ufeff${answersFileText("ODE, ben").replaceAll("\n", "\r\n")}`,
        "utf16le",
      ),
      "Cem Aydin": serializeAnswers(withElectionAnswers(renamed, "+")),
      "Dora Fink": answersFileText("Dora Fink", { own: [], results: "-+--+" }),
      "Emil Haas": answersFileText("Emil Haas", { ours: [], own: [], results: "--" })
        .replace('"puzzles": {}', '"won": true, "points": 8, "puzzles": { "two-leaders": [] }')
        .replaceAll('"picks"', '"right": true, "picks"'),
      "Finn Jung": answersFileText("Finn Jung", { ours: ourMoves.slice(0, -1) }),
      "Gus Klein": answersFileText("Gus Klein", { ours: customMoves, own: ['submit "x=1" to n1'] }),
      "Hana Lind": answersFileText("Hana Lind", {
        own: ["wake n1", "crash n3", ...customMoves.slice(1)],
      }),
      "Ida Moser": answersFileText("Anna Berg").replace("Anna Berg", "Ida Moser"),
      "Jon Novak": answersFileText("Pia Voss"),
      "Kai Oster": answersFileText("Kai Oster", { results: "+" }).replace(
        /\{ "number".*/,
        "$&, $&, $&",
      ),
      "Lea Pohl": answersFileText("Lea Pohl", { own: ["wake n1"] }),
      "Mia Roth": cutOff.slice(0, cutOff.indexOf('{ "number": 3') + 20),
      "Sven Adler": serializeAnswers(withStudentName(answersOf("Tom Bauer"), "Sven Adler")),
      "Nils Sand": answersFileText("Nils Sand").replace('"version": 1', '"version": 2'),
    }),
    "Lea Pohl/puzzles/own.raft": customPuzzle.replace("role leader", "role candidate"),
    "Lea Pohl/lab.jsonc": '{ "practice": { "puzzles": { "./puzzles/own.raft": 8 } } }',
    "Ole Thal/notes.txt": "I forgot.",
    "Pia Voss.zip": zipWith({ [`lab/${file}`]: answersFileText("Pia Voss") }),
    "Quinn Wolf.html": await reportWith({ [file]: answersFileText("Quinn Wolf") }),
    "Rita Zorn.pdf": "%PDF",
  });
  const { code, out } = await run("mark", folder);
  assert.equal(out, table);
  assert.equal(code, 1);
});

test("the cluster and the practice each earn their points without the other, in every form", async (t) => {
  const folder = await folderWith(t, {
    ...practiceTask({ leader: 2, rules: 2 }),
    ...prefixed("Anna/", fullMarks),
    ...prefixed("Ben/", fullMarks),
    ...inFolders({
      Anna: answersFileText("Anna"),
      Cem: answersFileText("Cem", { own: [] }),
      Dora: answersFileText("Dora"),
    }),
    "Dora/report.pdf": "%PDF",
  });
  const written = (name: string) => readFile(join(folder, name), "utf8");
  const outs = ["m.csv", "m.json", "m.md"].flatMap((name) => ["--out", join(folder, name)]);
  const { out } = await run("mark", folder, ...outs);
  assert.equal(
    out,
    `submission  leader  rules  practice   points
Anna          ✓       ✓       ✓        12/12
Ben           ✓       ✓       –         4/12
    The submission has no raft-practice.json.
Cem           –       –       ½         5/12
    The submission has no node files, such as 127.0.0.1_8000.log. It contains
    raft-practice.json.
    ./puzzles/own.raft: No moves were handed in.
Dora                          ✓      by hand
    To be marked by hand: Raft Lab finds no run or node files that it can read,
    only report.pdf.
    The practice earns 8 of 8 points.

4 submissions: 1 with full marks, 2 with less, 1 to be marked by hand.
`,
  );
  const rows = (await written("m.csv")).split("\r\n").map((row) => row.split(",", 9).join());
  assert.deepEqual(rows.slice(0, -1), [
    "\ufeffsubmission,folder,points,of,leader,rules,puzzle two-leaders,puzzle ./puzzles/own.raft,questions election",
    "Anna,Anna,12,12,2,2,2,3,3",
    "Ben,Ben,4,12,2,2,0,0,0",
    "Cem,Cem,5,12,0,0,2,0,3",
    "Dora,Dora,,12,,,2,3,3",
  ]);
  assert.match(
    await written("m.md"),
    /^\| Cem \| – \| – \| ½ \| 5\/12 \|.*No moves were handed in/m,
  );
  const [, ben, cem] = JSON.parse(await written("m.json")).submissions;
  assert.equal(ben.requirements[2].verdict, "notJudged");
  assert.deepEqual(cem.requirements[2].practice.items[1], {
    kind: "puzzle",
    id: "./puzzles/own.raft",
    verdict: "missed",
    points: 0,
    most: 3,
    reason: "No moves were handed in.",
  });

  const task = ["--task", join(folder, "lab.jsonc"), "--out", join(folder, "results.json")];
  const single = await run("mark", "--single", join(folder, "Cem"), ...task);
  assert.match(single.out, /^✓ Questions election: 3 right of 3 answered\. \(3 of 3\)$/m);
  const { tests, output } = JSON.parse(await written("results.json"));
  assert.deepEqual(
    tests.slice(2).map((each: Record<string, unknown>) => [each["name"], each["score"]]),
    [
      ["Puzzle two-leaders", 2],
      ["Puzzle ./puzzles/own.raft", 0],
      ["Questions election", 3],
    ],
  );
  assert.equal(output, 'The name in raft-practice.json is "Cem".');
});

/** Each row of the table as `name points`, without the lines below it. */
function pointsIn(out: string): readonly string[] {
  return out.split("\n").flatMap((line) => {
    const cells = line.split(/ {2,}/);
    return /^\S.*(?:\/\d+|by hand)$/.test(line) ? `${cells[0]} ${cells.at(-1)}` : [];
  });
}

test("a report with only practice earns its points, unless a person must look for the cluster", async (t) => {
  const report = (name: string) => reportWith({ [file]: answersFileText(name) });
  const originals = { files: new Map(), run: () => Promise.resolve(null), hasOtherLogs: false };
  const ofLongRun = await embedAttachments({ ...originals, answers: answersFileText("Cem") });
  const folder = await folderWith(t, {
    ...practiceTask({ leader: 2 }),
    "Anna.html": await report("Anna"),
    "Ben/lab-report.html": await report("Ben"),
    "Ben/cluster.pdf": "%PDF",
    "Cem.html": ofLongRun.elements.join(""),
    "Dora.html": await reportWith({ [file]: answersFileText("Dora"), "run.rafttrace": "torn" }),
  });
  const { out } = await run("mark", folder);
  assert.deepEqual(pointsIn(out), ["Anna 8/10", "Ben by hand", "Cem by hand", "Dora by hand"]);
  assert.match(out, /There is only practice, and no cluster, in Anna\.html\./);
});

test("answers are found by their content, under any name and without a folder", async (t) => {
  const folder = await folderWith(t, {
    ...practiceTask(),
    "Anna/week6.json": answersFileText("Anna"),
    "Anna/package.json": '{ "version": "1.0.0", "name": "puzzles" }',
    [`Ben/${file}.txt`]: answersFileText("Ben"),
    "Cem.json": answersFileText("Cem"),
    "Cem.pdf": "%PDF",
    "raft-practice (1).json": answersFileText("Dora", { own: [] }),
    "last year.json": '{ "task": { "practice": { "puzzles": [] } } }',
  });
  const { out } = await run("mark", folder);
  assert.deepEqual(pointsIn(out), ["Anna 8/8", "Ben 8/8", "Cem 8/8", "Dora 5/8"]);
  assert.match(out, /Not part of any submission: last year\.json\./);
  assert.doesNotMatch(out, /not written by/);
});

test("a teacher who has forgotten the task is told that the practice was not marked", async (t) => {
  const folder = await folderWith(t, {
    "Anna.html": await reportWith({ [file]: answersFileText("Anna") }),
    "Ben/notes.txt": "I forgot.",
  });
  const { out } = await run("mark", folder);
  const unwrapped = out.replaceAll(/\s+/g, " ");
  assert.equal(unwrapped.split("contains practice, but the task asks for none").length, 2);
  assert.match(out, /This folder has no lab\.jsonc/);
});

test("answers under another student's name are remarked, even if the names share a word", async (t) => {
  const under = (before: string, now: string) =>
    serializeAnswers(withStudentName(answersOf(before), now));
  const folder = await folderWith(t, {
    ...practiceTask(),
    ...inFolders({
      "Anna Holm": under("Anna Berg", "Anna Holm"),
      "Ben Ode": under("Ben", "Ben Ode"),
      "Cem Roth": under("Cem Rith", "Cem Roth"),
    }),
  });
  const { out } = await run("mark", folder);
  assert.deepEqual(out.match(/Some answers .*/g), ['Some answers were given under "Anna Berg".']);
});

test("of several files the best counts, and they do not add up", async (t) => {
  const folder = await folderWith(t, {
    ...practiceTask(),
    [`Anna/${file}`]: answersFileText("Anna", { ours: [], results: "" }),
    "Anna/raft-practice (1).json": "",
    [`Ben/${file}`]: answersFileText("Ben", {}),
    "Anna/lab-report.html": await reportWith({ [file]: answersFileText("Anna", { own: [] }) }),
  });
  assert.match(
    (await run("mark", folder)).out,
    /^Anna +½ +5\/8\n.*\n +raft-practice\.json is empty/m,
  );
});

test("a teacher's puzzle that is missing or has a mistake stops the marking with its line", async (t) => {
  const folder = await folderWith(t, {
    ...practiceTask(),
    [`Anna/${file}`]: answersFileText("Anna"),
  });
  const path = join(folder, "puzzles/own.raft");
  for (const [text, why] of [
    [customPuzzle.replace("allow", "alow"), /has a mistake .*in line 4 \(/],
    [
      "title A lesson\nshows Nothing.\nnodes 3\nrun 1 s\nexpect role follower on n1\n",
      /has no goal/,
    ],
    [customPuzzle.replace("role leader", "role follower"), /line 5 \(.*won before the first move/],
    [`${customPuzzle}solution\nwake n2\n`, /has a solution that does not win/],
    [null, /is missing/],
  ] as const) {
    await (text === null ? rm(path) : writeFile(path, text));
    const { code, out, err } = await run("mark", folder);
    assert.deepEqual([code, out], [2, ""]);
    assert.match(err, /lab\.jsonc:5: The puzzle \.\/puzzles\/own\.raft /);
    assert.match(err, why);
  }
});

test("a report does not call a part of a question wrong that the student has not answered", async (t) => {
  const answers = answersOf("Anna Berg", { results: "" });
  const given = { number: 1, name: answers.name, picks: [["n1"]] };
  const folder = await folderWith(t, {
    [file]: serializeAnswers(withAnswer(answers, "election", given)),
  });
  const out = join(folder, "r.html");
  await run("report", join(folder, file), "--out", out);
  const results = (await readFile(out, "utf8")).match(/<td>(?:right|wrong|not answered)<\/td>/g);
  assert.deepEqual(results?.slice(1), ["<td>not answered</td>"]);
});

test("a report shows the practice in words, and can be marked alone", async (t) => {
  const text = answersFileText("Anna Berg", { ours: [], results: "+-" });
  const folder = await folderWith(t, {
    ...practiceTask(),
    [file]: text,
    ...prefixed("lab/", fullMarks),
    [`lab/${file}`]: text,
  });
  const [out, task] = [join(folder, "r.html"), ["--task", join(folder, "lab.jsonc")]];
  const points = async () =>
    /\d of 8 points/.exec((await run("mark", "--single", out, ...task)).out)?.[0];
  assert.equal((await run("report", join(folder, file), "--out", out, ...task)).code, 0);
  const html = await readFile(out, "utf8");
  assert.match(html, /This puzzle is not solved yet\./);
  assert.match(
    html,
    /Goal: Make n1 the leader\.<\/p>\n<ol>(?:<li>[^<]+<\/li>){3}<\/ol>\n<p>The 3 moves reach the goal/,
  );
  assert.match(html, /1 right of 2 answered.*<td>right<\/td>.*<td>wrong<\/td>/s);
  assert.equal(typedIn(html)?.name, "Anna Berg");
  assert.equal(await points(), "4 of 8 points");

  // Without a task, a report that is written again still carries the file.
  assert.equal((await run("report", out, "--out", out, "--title", "Lab 4", "--force")).code, 0);
  assert.equal(await points(), "4 of 8 points");
  const withNodes = await run("report", join(folder, "lab"), "--out", out, "--force");
  assert.doesNotMatch(withNodes.out, /is kept as/);
  assert.match(
    await readFile(out, "utf8"),
    /<h2>The leaders<.*<h2>Puzzles and practice questions</s,
  );
  assert.equal(await points(), "4 of 8 points");

  await writeFile(join(folder, file), answersFileText("Anna Berg", { results: "" }));
  const withLess = await run("report", join(folder, file), "--out", out, "--force");
  assert.match(withLess.out, /is kept as .*r\.html\.bak/);
});

test("answers in Windows-1252 are marked by hand, under any name", async (t) => {
  const bytes = encodings["Windows-1252"](answersFileText("Jörg Weiß"));
  const folder = await folderWith(t, {
    ...practiceTask(),
    [`a/${file}`]: bytes,
    "b.zip": zipWith({ "renamed.txt": bytes }),
  });
  const said = (await run("mark", folder)).out.replace(/\s+/g, " ");
  assert.equal(said.match(/Save it as UTF-8/g)?.length, 2, said);
  assert.match(said, /2 to be marked by hand/);
});

test("a report in Windows-1252 keeps its points, but is neither rewritten nor copied with lost letters", async (t) => {
  const folder = await folderWith(t, {
    ...practiceTask(),
    [`a/${file}`]: answersFileText("Jörg Weiß"),
  });
  const [answers, page] = [join(folder, "a", file), join(folder, "c.html")];
  await run("report", answers, "--out", page, "--name", "Jörg “Jo” Weiß");
  const bytes = encodings["Windows-1252"](await readFile(page, "utf8"));
  await writeFile(page, bytes);
  for (const [source, out] of [
    [answers, page],
    [page, join(folder, "d.html")],
  ] as const) {
    assert.match((await run("report", source, "--out", out, "--force")).err, /Save it as UTF-8/);
  }
  const typing = new ReportFile(page, () => {});
  typing.type({ kind: "name", label: "Name", repeats: 0 }, "Jo");
  await assert.rejects(typing.save(), /Save it as UTF-8/);
  assert.deepEqual(await readFile(page), bytes);
  assert.match((await run("mark", folder)).out, /^2 submissions: 2 with full marks/m);
});

test("answers under a name that has lost letters are not called wrong", async (t) => {
  for (const lost of ["J?rg Wei?", "J\ufffdrg Wei\ufffd", "JÃ¶rg WeiÃŸ"]) {
    const text = answersFileText("Jörg Weiß", { ours: [], own: [] }).replaceAll("Jörg Weiß", lost);
    const folder = await folderWith(t, { ...practiceTask(), [`Jo Wei/${file}`]: text });
    const said = (await run("mark", folder)).out.replace(/\s+/g, " ");
    assert(said.includes(`election: The name "${lost}" seems damaged.`), said);
    const out = join(folder, "r.md");
    await run("report", join(folder, "Jo Wei", file), "--out", out);
    assert.match(await readFile(out, "utf8"), /seems damaged, so these answers cannot be marked/);
  }
});
