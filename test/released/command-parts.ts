import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Checkout } from "./checkout.ts";
import { inTemporaryFolder } from "./in-temporary-folder.ts";
import { isObject, stringsIn, type Part } from "./part.ts";

/** What scripts rely on in the command `raft-lab`: options, exit codes and the shapes of its JSON. */
export const commandParts: Readonly<Record<string, Part>> = {
  commandLine: (checkout) => inTemporaryFolder((folder) => commandLine(checkout, folder)),
  subcommands: (checkout) => inTemporaryFolder((folder) => subcommands(checkout, folder)),
};

/** The files of a lab with some mistakes. */
const samples = {
  "127.0.0.1_8000.log":
    '{"term": 1, "command": {}}\n{"term": 1, "command": {"x": 1}}\n{"term": 2, "command": {"x": 2}}\n{"term": 1, "command": {"x": 3}}\n{"term"',
  "127.0.0.1_8001.log": '{"term": 1, "command": {}}\n{"term": 1, "command": {"x": 9}}\n',
  "127.0.0.1_8001.storage": '{"term": 1, "voted_for": "127.0.0.1:8000"}',
  "127.0.0.1_8001.state_machine": '{"x": 7}',
  "127.0.0.1_8002.log": "",
};

const checkLines = [
  "--help",
  "-h",
  "--version",
  "",
  "nothing",
  "check",
  "check none",
  "check lab",
  "check lab --format text",
  "check lab --format json",
  "check lab --format xml",
  "check . --recursive",
  "check . -r",
  "check missing",
  "checks none",
  "checks lab",
  "checks missing",
];

/** The subcommands of the first release. */
async function commandLine(checkout: Checkout, cwd: string): Promise<object> {
  await mkdir(join(cwd, "lab"));
  await mkdir(join(cwd, "none"));
  for (const [name, text] of Object.entries(samples)) await writeFile(join(cwd, "lab", name), text);
  const run = (line: string) => checkout.run(line === "" ? [] : line.split(" "), { cwd });
  const findings: readonly Record<"file" | "line" | "code" | "severity", string>[] = JSON.parse(
    run("check lab --format json").stdout,
  );
  const lines = run("check lab").stdout.trimEnd().split("\n");
  return {
    bin: Object.keys(JSON.parse(checkout.read("package.json")).bin),
    exitCodes: Object.fromEntries(checkLines.map((line) => [line, run(line).status])),
    json: shapeOf(findings),
    jsonOfNothing: run("check none --format json").stdout.trim(),
    findings: findings.map(
      ({ file, line, code, severity }) => `${file}:${line} ${severity} ${code}`,
    ),
    summaryOfText: lines.at(-1),
    lineOfText: lines[0]?.replace(/^(\S+ \S+ \S+) .*/, "$1 …"),
  };
}

const lab = "1-kept-run/raft-lab";
const trace = "2-traces/simulation.rafttrace";
/** They run in this order: some of them meet a file that an earlier one has written. */
const laterLines = [
  "check 4-lines/logs/lauf.log",
  "leaders",
  "leaders -h",
  "leaders 4-lines/logs",
  "leaders none",
  "leaders missing",
  "record",
  "record none --run Test",
  "record 6-go-lab/raft",
  "record 6-go-lab/raft --run Test --out run.txt",
  "mark",
  "mark --example",
  "mark none",
  "mark missing",
  "mark 3-class/class --task 3-class/class/lab.jsonc --out m.csv --out m.json --out m.md",
  "mark 3-class/class --out m.xlsx",
  "mark 3-class/class --out results.json",
  `mark --single ${lab}`,
  "mark --single none",
  "mark --single none --out results.json",
  `mark --single ${lab} --out results.json`,
  "report",
  `report ${trace} --out r.html --title T --name N`,
  `report ${lab} --out r.html`,
  `report ${lab} -o r.html --force`,
  "report none --out n.html",
  "report missing --out n.html",
];
const classroom = {
  CLASSROOM: "c",
  ASSIGNMENT: "a",
  SUBMISSION_TAG: "submit/1",
  COMMIT_URL: "commit",
  RELEASE_URL: "release",
  OWNER: "ann",
  ASSIGNMENT_TYPE: "individual",
};

/** The subcommands that came after the first release, on the files that 225f3d1 has stored. */
async function subcommands(checkout: Checkout, cwd: string): Promise<object> {
  await cp(join(import.meta.dirname, "225f3d1"), cwd, { recursive: true });
  await mkdir(join(cwd, "none"));
  const run = (line: string, env = {}) => checkout.run(line.split(" "), { cwd, env });
  const written = (name: string) => readFile(join(cwd, name), "utf8");
  const options = ["check", "leaders", "record", "mark", "report"].map((name) => [
    name,
    stringsIn(run(`${name} --help`).stdout, /^ +(--[a-z][a-z-]+)/gm),
  ]);
  const exitCodes = {
    ...Object.fromEntries(laterLines.map((line) => [line, run(line).status])),
    "mark --single … --out result.json": run(`mark --single ${lab} --out result.json`, classroom)
      .status,
  };
  const breaks = "entries-are-saved";
  const recorded = run(
    "record 6-go-lab/raft --run TestBasicAgree2B --until-failure 3 --format json",
    {
      RAFT_BREAK: breaks,
    },
  );
  if (recorded.stdout === "") throw new Error(`record: ${recorded.stderr}`);
  const recording: { readonly findings: readonly { check: string }[] } = JSON.parse(
    recorded.stdout,
  );
  return {
    options: Object.fromEntries(options),
    exitCodes,
    marksCsvHead: (await written("m.csv")).split("\r\n")[0],
    marksJson: shapeOf(JSON.parse(await written("m.json"))),
    gradescope: shapeOf(JSON.parse(await written("results.json"))),
    classroom50: shapeOf(JSON.parse(await written("result.json"))),
    // A slow machine may add other findings.
    recordJson: shapeOf({
      ...recording,
      findings: recording.findings.filter(({ check }) => check === breaks),
    }),
  };
}

/** The names and types in a value of JSON, without the values. */
function shapeOf(value: unknown): unknown {
  if (Array.isArray(value)) return shapeOfList(value.map(shapeOf));
  if (!isObject(value)) return value === null ? "null" : typeof value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, shapeOf(each)]));
}

function shapeOfList(shapes: readonly unknown[]): unknown {
  if (shapes.every((each) => typeof each === "string")) return [...new Set(shapes)].toSorted();
  const merged: Record<string, unknown> = {};
  for (const [name, shape] of shapes.filter(isObject).flatMap((each) => Object.entries(each))) {
    merged[name] = mergedShape(merged[name], shape);
  }
  return { "each of a list": merged };
}

/** The shape of a field that several items of a list have. */
function mergedShape(before: unknown, shape: unknown): unknown {
  if (Array.isArray(shape) && shape.length === 0) return before ?? [];
  if (typeof shape !== "string") return shape;
  // An object says more than the null that another item has in its place.
  if (isObject(before)) return before;
  const types: readonly string[] = Array.isArray(before) ? before : [];
  return [...new Set([...types, shape])].toSorted();
}
