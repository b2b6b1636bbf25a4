import assert from "node:assert/strict";
import { test } from "node:test";
import { suggestMeaning } from "../../../../../src/features/program-logs/learning/keyword-hints.ts";
import { lineShapeOf } from "../../../../../src/features/program-logs/learning/line-shape.ts";
import { LogSample } from "../../../../../src/features/program-logs/learning/log-sample.ts";
import { readLineWithForms } from "../../../../../src/sources/other-logs/programs/line-form.ts";
import { learnLineForms } from "../../../../../src/features/program-logs/learning/learned-lines.ts";
import { readLineForms } from "../../../../../src/sources/node-files/disk/index.ts";
import { runInTimeSlices } from "../../../../../src/platform/index.ts";
import { longTest } from "../../../../support/long-test.ts";

/** How a program prints each event. `N` is the node, `O` the other node and `T` the term. */
type Wording = Partial<Record<"stands" | "votes" | "counts" | "wins" | "beats" | "hears", string>>;

/** Three nodes. Node 1 wins term 1, node 2 fails in term 2, and nodes 0 and 2 win the terms 3 and 4. */
function printed(wording: Wording): readonly (readonly [node: number, line: string])[] {
  const lines: [number, string][] = [];
  for (const [at, node] of [1, 2, 0, 2].entries()) {
    const others = [0, 1, 2].filter((each) => each !== node);
    const print = (event: keyof Wording, by: number, other = by) => {
      const values: Record<string, number> = { N: by, O: other, T: at + 1 };
      const line = wording[event]?.replaceAll(/%([NOT])/g, (_, name: string) => `${values[name]}`);
      const time = new Date(lines.length * 20).toISOString();
      if (line !== undefined) lines.push([by, `${time} ${line}`]);
    };
    print("stands", node);
    if (at === 1) continue;
    for (const other of others) print("votes", other, node);
    for (const other of others) print("counts", node, other);
    print("wins", node);
    for (let beat = 0; beat < 5; beat++) {
      print("beats", node);
      for (const other of others) print("hears", other, node);
    }
  }
  return lines;
}

/** The lines that are learned, with `?` before those that are not sure. */
async function learned(wording: Wording, files: "one file" | "a file for each node" = "one file") {
  const sample = new LogSample(3, []);
  for (const file of files === "one file" ? [null] : [0, 1, 2]) {
    const own = printed(wording).filter(([node]) => file === null || node === file);
    for (const [at, [, line]] of own.entries()) sample.take(`n${file ?? ""}.log`, at, line);
  }
  const lines = (await runInTimeSlices(learnLineForms(sample))).filter(
    (each) => !each.isSecondChoice,
  );
  return lines.map(({ isSure, says, line }) => `${isSure ? "" : "? "}${says}: ${line}`);
}

const invented = {
  stands: "<%N|%T> zumba",
  votes: "<%N|%T> kiri %O",
  counts: "<%N|%T> mola %O",
  wins: "<%N|%T> tarok",
  beats: "<%N|%T> pim",
  hears: "<%N|%T> pam %O",
};

test("the win and the election are found without a single known word", async () => {
  assert.deepEqual(await learned(invented), [
    "leads: <{node}|{term}> tarok",
    "stands: <{node}|{term}> zumba",
  ]);
});

longTest("they are found in a file for each node, too, whose lines name no node", async () => {
  const wording = Object.entries(invented).map(([event, line]) => [
    event,
    line.replace("<%N|%T>", "zyklus %T"),
  ]);
  assert.deepEqual(await learned(Object.fromEntries(wording), "a file for each node"), [
    "leads: zyklus {term} tarok",
    "stands: zyklus {term} zumba",
  ]);
});

test("nodes may have words as names", async () => {
  const sample = new LogSample(1, []);
  const names = ["ares", "bora", "cleo"];
  for (const [at, [, line]] of printed(invented).entries()) {
    sample.take(
      "a.log",
      at,
      line.replace(/<(\d)/, (_, node: string) => `<${names[Number(node)]}`),
    );
  }
  const [win] = await runInTimeSlices(learnLineForms(sample));
  assert.deepEqual(
    [win?.line, win?.becomes],
    ["<{node}|{term}> tarok", "bora becomes leader in term 1."],
  );
});

test("an address is a node, and a list does not split a form", async () => {
  const wins = "nodo http://10.0.0.%N:7000 ahora es líder, mandato %T, [%O %T 0]";
  assert.deepEqual(await learned({ wins }), [
    "leads: nodo http://{node} ahora es líder, mandato {term}, {*}",
  ]);
  assert.deepEqual(lineShapeOf("S1 has [{1 a} {2 b}]").texts, lineShapeOf("S2 has []").texts);
});

test("a number that is the same in each win is not the term", async () => {
  const wins = "узел %N стал лидером 2";
  assert.deepEqual(await learned({ wins, hears: "узел %N стал ждать %T" }), [
    "leads: узел {node} стал лидером {*}",
  ]);
});

test("heartbeats show the leader if no line tells of a win", async () => {
  assert.deepEqual(await learned({ beats: "实例%N 任期%T 发送心跳", hears: "实例%N 任期%T 好" }), [
    "actsAsLeader: 实例{node} 任期{term} 发送心跳",
  ]);
});

test("a node that names another one as the new leader has not won", async () => {
  assert.deepEqual(await learned({ votes: "nodo %N: nuevo líder %O, mandato %T" }), [
    "knowsLeader: nodo {node}: nuevo líder {other}, mandato {term}",
  ]);
  assert.deepEqual(await learned({ votes: "nodo %N: nodo %O ganó, mandato %T" }), [
    "knowsLeader: nodo {node}: nodo {other} ganó, mandato {term}",
  ]);
});

test("words of a win that several nodes print in each term are only a doubtful guess", async () => {
  assert.deepEqual(await learned({ votes: "nodo %N: nuevo líder, mandato %T" }), [
    "? leads: nodo {node}: nuevo líder, mandato {term}",
  ]);
});

test("a line that is read as a win, but comes from the losers, is offered as nothing", async () => {
  const lines = await learned({ ...invented, votes: "S%N becomes leader in term %T" });
  assert.deepEqual(lines.slice(0, 2), [
    "leads: <{node}|{term}> tarok",
    "nothing: S{node} becomes leader in term {term}",
  ]);
});

test("a form that would also fit the end of other lines is tied to the start", async () => {
  const [first] = await learned({
    wins: "%N ganó, mandato %T",
    votes: "%N: no creo que %O ganó, mandato %T",
  });
  assert.equal(first, "leads: {start}{node} ganó, mandato {term}");
});

test("a log about something else teaches nothing", async () => {
  assert.deepEqual(
    await learned({ hears: "GET /item/%N took %Tms", votes: "user %O logs in" }),
    [],
  );
});

test("the words of a change suggest the new role, and a denial suggests no win", () => {
  const cases = {
    "state: Candidate -> Leader": "leads",
    "changes from leader to follower": "follows",
    becomeLeader: "leads",
    "p#(L,#) pim": "actsAsLeader",
    リーダーになりました: "leads",
    "could not become leader": "denies",
    "no heartbeat, starting an election": "stands",
    更新了follower的nextIndex: "unknown",
  };
  for (const [words, says] of Object.entries(cases))
    assert.equal(suggestMeaning([words]), says, words);
});

test("a long log is sampled, and a rare line at its end is kept", () => {
  const sample = new LogSample(100, []);
  for (let line = 0; line < 5_000; line++) sample.take("a.log", line, `S1 pim ${line}`);
  sample.take("a.log", 5_000, "S2 tarok");
  assert.deepEqual([sample.lines.length, sample.lines.at(-1)?.text], [301, "S2 tarok"]);
  assert.deepEqual([sample.groups[0]?.count, sample.isWhole], [5_000, false]);
});

test("a form fits the message of a line in JSON, and can name a leader or a start", () => {
  const { forms } = readLineForms(`{ "lines": [
    { "line": "tarok term={term}", "says": "leads" },
    { "line": "S{node} obeys {other}", "says": "knowsLeader" },
    { "line": "{start}{node} wakes", "says": "starts" } ] }`);
  const said = (line: string) => readLineWithForms(line, forms)?.said;
  assert.deepEqual(said('{"level":"info","msg":"tarok","term":3}'), { kind: "leads", term: 3 });
  assert.deepEqual(said("S1 obeys 2"), { kind: "knowsLeader", leader: "S2", term: null });
  assert.deepEqual(said("2025/03/02 10:15:04 1 wakes"), { kind: "starts", term: null });
  assert.equal(said("2 thinks that 1 wakes"), undefined);
});

test("a node's id is not taken for the term when a line repeats it", async () => {
  const sample = new LogSample(3, []);
  for (const node of [0, 1, 2])
    sample.take("a.log", node, `S${node} ist jetzt Chef, hurra ${node}`);
  const lines = await runInTimeSlices(learnLineForms(sample));
  assert.deepEqual(
    lines.map(({ says, line }) => [says, line.includes("{term}")]),
    [["leads", false]],
  );
});

test("a clock without hours is neither a node nor a term", async () => {
  const sample = new LogSample(1, []);
  const lines = ["07:11 timeout, starting election", "07:13 Election won. Tally: 2"];
  for (const [at, line] of lines.entries()) sample.take("a.log", at, line);
  const forms = (await runInTimeSlices(learnLineForms(sample))).map(({ line }) => line);
  assert.doesNotMatch(forms.join("\n"), /\{node\}|\{term\}/);
  assert.deepEqual(lineShapeOf("07:13 won").values, ["07:13"]);
});
