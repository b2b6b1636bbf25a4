import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { highlightsIn, LabFolder } from "../../../../../src/sources/node-files/index.ts";
import { log } from "../../../sources/node-files/lab.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { styledSpansOf } = await import("../../../../../src/hosts/vscode/logs/highlight-styles.ts");

const fixtures = join(import.meta.dirname, "../../../../fixtures");

function readLog(path: string): string {
  const bytes = readFileSync(path);
  return (path.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString();
}

for (const system of readdirSync(join(fixtures, "real-clusters"))) {
  test(`each line that the reader takes for a win of ${system} has the badge`, () => {
    const path = join(fixtures, "real-clusters", system);
    const folder = new LabFolder();
    const texts = new Map<string, readonly string[]>();
    for (const name of readdirSync(path).filter((each) => each.includes(".log"))) {
      const [file, text] = [name.replace(".gz", ""), readLog(join(path, name))];
      folder.set(file, text, "labLog");
      texts.set(file, text.split("\n"));
    }
    const analysis = folder.analysis();
    const wins = analysis.labLogs.clusters
      .flatMap(({ statements }) => statements)
      .filter(({ said }) => said.kind === "leads");
    assert.notEqual(wins.length, 0);
    const withoutBadge = wins.flatMap(({ log: { file }, line }) => {
      const lines = texts.get(file)?.slice(line, line + 1) ?? [];
      const spans = highlightsIn({ file, kind: "labLog", from: line, lines }, analysis).flatMap(
        (each) => styledSpansOf(each, false, {}),
      );
      return spans.some(({ shape }) => shape === "filled") ? [] : lines;
    });
    assert.deepEqual(withoutBadge, []);
  });
}

/** How each of the `printed` lines is drawn between two texts. */
function drawnBetween(
  kind: "log" | "labLog" | "nodeOutput",
  before: string,
  printed: readonly string[],
  after: string,
): readonly string[] {
  const [file, text] = ["copy.log", `${before}${printed.join("\n")}\n${after}`];
  const folder = new LabFolder();
  folder.set(file, text, kind === "log" ? "detectedLog" : kind);
  const from = before.split("\n").length - 1;
  const spans = highlightsIn({ file, kind, from: 0, lines: text.split("\n") }, folder.analysis())
    .flatMap((each) => styledSpansOf(each, false, {}))
    .toSorted((one, other) => one.start - other.start);
  return printed.map((line, at) =>
    [
      line,
      ...spans
        .filter((span) => span.line === from + at)
        .map((span) => JSON.stringify({ ...span, line: 0 })),
    ].join(" "),
  );
}

const ofLab = [
  "me@vm:~/lab$ tail -f task2_node1.txt",
  "LEADER => None",
  "LEADER => 127.0.0.1:8001",
  "LEADER IS NOW NODE 2",
  "LEADER -> 2",
  "Done writing x",
  "Traceback (most recent call last):",
  "Figure 3: Leader elected",
  "2027-01-01 10:00:00.000 | term 2 | leader    | LEADER IS NOW NODE 1",
];
const ofPrograms = readdirSync(join(fixtures, "dialects")).flatMap((name) =>
  readLog(join(fixtures, "dialects", name))
    .trimEnd()
    .split("\n"),
);

test("a printed line has the same marks alone, in a paste and in a report", () => {
  const printed = [...ofLab, ...ofPrograms];
  const alone = printed.flatMap((line) => drawnBetween("labLog", "", [line], ""));
  const entries = `$ cat n1.log\n${log("1:1 2:2")}`;
  assert.deepEqual(drawnBetween("labLog", "", printed, ""), alone);
  assert.deepEqual(drawnBetween("nodeOutput", "$ ./run\n", printed, "$\n"), alone);
  assert.deepEqual(drawnBetween("log", `My report\n${entries}$ ./run\n`, printed, entries), alone);
});

test("without terms, each leader has a colour of its own, by its address as by its number", () => {
  const coloursOf = (line: string) =>
    highlightsIn(
      { file: "a.txt", kind: "nodeOutput", from: 0, lines: [line] },
      new LabFolder().analysis(),
    )
      .flatMap((each) => styledSpansOf(each, false, {}))
      .map(({ colour }) => colour);
  for (const node of [1, 2, 3, 4, 5]) {
    const lines = [`LEADER => 127.0.0.1:${7999 + node}`, `LEADER -> ${node}`];
    assert.deepEqual(new Set(lines.flatMap(coloursOf)), new Set([`raftLab.term${node}`]));
  }
});
