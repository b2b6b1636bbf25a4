/**
 * `node read-stored.ts CHECKOUT RELEASE [--write]`: reads copies of what users have stored, and compares
 * the results with `read.json` of the release. Exits with code 1 if one differs. `--write` fills in each
 * `expected` that read.json lacks.
 *
 * Only facts are compared, such as numbers, names, codes and lines. The wording may change, and objects may
 * get more fields.
 */
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { Checkout } from "./checkout.ts";
import { inTemporaryFolder } from "./in-temporary-folder.ts";
import { printProblems, problemsOf } from "./problems.ts";

/** A case of read.json. `what` is a path in the folder of the release. */
type Case = { readonly what: string; expected?: unknown } & (
  | { readonly how: "run" | "check" | "leaders" | "mark" }
  | { readonly how: "report"; readonly has: readonly string[] }
  | { readonly how: "record"; readonly test: string; readonly breaks: string }
  | { readonly how: "program"; readonly words: readonly string[] }
);

const [path, release, flag] = process.argv.slice(2);
if (path === undefined || release === undefined) {
  console.error("usage: node read-stored.ts CHECKOUT RELEASE [--write]");
  process.exit(2);
}
const checkout = new Checkout(path);
const casesFile = join(release, "read.json");
const cases: readonly Case[] = JSON.parse(await readFile(casesFile, "utf8"));

if (cases.length === 0) printProblems(casesFile, ["it has no case"]);
await inTemporaryFolder(async (cwd) => {
  await cp(release, cwd, { recursive: true });
  for (const each of cases) {
    const problems = await problemsOf(async () => {
      const found: unknown = JSON.parse(JSON.stringify(await read(each, cwd)));
      if (flag === "--write") each.expected ??= found;
      return [...differences(each.expected, found, "read")];
    });
    printProblems(`${each.how} ${each.what}`, problems);
  }
});
if (flag === "--write") await writeFile(casesFile, `${JSON.stringify(cases, undefined, 1)}\n`);

function read(each: Case, cwd: string): unknown {
  switch (each.how) {
    case "run":
      return readRun(join(cwd, each.what));
    case "report":
      return report(each.what, each.has, cwd);
    case "check":
      return check(each.what, cwd);
    case "leaders":
      return leaders(each.what, cwd);
    case "mark":
      return mark(each.what, cwd);
    case "record":
      return record(each.what, each.test, each.breaks, cwd);
    case "program":
      return runProgram(each.what, each.words, cwd);
    default:
      throw new Error(`no way to read ${JSON.stringify(each satisfies never)}`);
  }
}

/** Opens a saved run as the panel does. */
async function readRun(file: string): Promise<object> {
  const openRun = await checkout.load("openRun", "sources/");
  const opened = await openRun(file);
  if (opened.kind !== "run") throw new Error(opened.problem.text);
  const { about, history, bookmarks, problem } = opened;
  const { start, count, findings } = history;
  const events = history.events(start.seq, count);
  const kinds: Record<string, number> = {};
  for (const { kind } of events) kinds[kind] = (kinds[kind] ?? 0) + 1;
  const nodesAt = (seq: number) =>
    [...history.moment(seq).states]
      .map(
        ([id, node]) =>
          `${id} ${node.role.kind} in ${node.currentTerm}, commit ${node.commitIndex}`,
      )
      .toSorted();
  return {
    problem,
    about,
    first: start.seq,
    count,
    kinds,
    bookmarks,
    findings: findings.map((finding) => `${finding.code} at ${finding.at.seq}`),
    leaders: events.flatMap((event) =>
      event.kind === "roleChanged" && event.role === "leader"
        ? [`${event.node} at ${event.seq}`]
        : [],
    ),
    nodesAtFirst: nodesAt(start.seq),
    messagesAtFirst: [...history.moment(start.seq).inFlight].length,
    nodesAtEnd: nodesAt(count),
  };
}

async function report(what: string, has: readonly string[], cwd: string): Promise<object> {
  const { status } = checkout.run(["report", what, "--out", "report.md", "--force"], { cwd });
  const text = status === 0 ? await readFile(join(cwd, "report.md"), "utf8") : "";
  return { status, lacks: has.filter((part) => !text.includes(part)) };
}

function check(what: string, cwd: string): object {
  const { status, stdout } = checkout.run(["check", what, "--format", "json"], { cwd });
  const findings: readonly Record<"file" | "line" | "code" | "severity", string>[] =
    JSON.parse(stdout);
  const errors = findings.filter(({ severity }) => severity === "error");
  return { status, errors: errors.map(({ file, line, code }) => `${file}:${line} ${code}`) };
}

function leaders(what: string, cwd: string): object {
  const { status, stdout } = checkout.run(["leaders", what], { cwd });
  const rows = [...stdout.matchAll(/ {2}(\S.*?) leads +term (\d+)/g)];
  return { status, leaders: rows.map(([, node, term]) => `${node} in term ${term}`) };
}

interface Marks {
  readonly task: unknown;
  readonly submissions: readonly {
    readonly folder: string;
    readonly name: string;
    readonly points: number;
    readonly most: number;
    readonly problem: string | null;
    readonly requirements: readonly { id: string; verdict: string; points: number }[];
  }[];
  readonly likenesses: readonly { readonly folders: readonly string[] }[];
}

async function mark(what: string, cwd: string): Promise<object> {
  const out = join(cwd, "marks.json");
  await rm(out, { force: true });
  const { status } = checkout.run(["mark", ...what.split(" "), "--out", "marks.json"], { cwd });
  const { task, submissions, likenesses }: Marks = JSON.parse(await readFile(out, "utf8"));
  const marks = submissions.map(({ folder, name, points, most, problem, requirements }) => {
    const each = requirements.map((one) => `${one.id} ${one.verdict} ${one.points}`).join(", ");
    return [folder, `${name}: ${points}/${most}; ${problem === null ? each : "cannot be judged"}`];
  });
  const alike = likenesses.map(({ folders }) => folders.toSorted());
  return { status, task, count: marks.length, marks: Object.fromEntries(marks), alike };
}

interface Recorded {
  readonly tests: readonly { readonly name: string }[];
  readonly missing: readonly string[];
  readonly findings: readonly { readonly check: string; readonly isHint: boolean }[];
}

/** Records the stand-in lab, whose nodes break the rule that RAFT_BREAK names, and reads the run. */
function record(what: string, test: string, breaks: string, cwd: string): object {
  const words = ["record", what, "--run", test, "--out", "new.rafttrace", "--format", "json"];
  // A bug need not show in every run.
  const { stdout, stderr } = checkout.run([...words, "--until-failure", "5"], {
    cwd,
    env: { RAFT_BREAK: breaks },
  });
  if (stdout === "") throw new Error(stderr);
  const { tests, missing, findings }: Recorded = JSON.parse(stdout);
  return {
    tests: tests.map(({ name }) => name),
    missing,
    isFound: findings.some((finding) => finding.check === breaks && !finding.isHint),
    report: checkout.run(["report", "new.rafttrace", "--out", "new.html", "--force"], { cwd })
      .status,
  };
}

/** Runs a program that imports from src, by the paths that docs/embedding.md gave its users. */
async function runProgram(what: string, words: readonly string[], cwd: string): Promise<unknown> {
  const stored = await readFile(join(cwd, what), "utf8");
  const program = stored.replace(/"\.\.\/\.\.\/(src\/[^"]*)"/g, (_, source: string) =>
    JSON.stringify(pathToFileURL(join(checkout.root, source)).href),
  );
  const copy = join(cwd, `${basename(what, ".ts")}.mts`);
  await writeFile(copy, program);
  return (await import(pathToFileURL(copy).href)).run(words);
}

function* differences(expected: unknown, found: unknown, at: string): Generator<string> {
  const isAlike = Array.isArray(expected)
    ? Array.isArray(found) && expected.length === found.length
    : !Array.isArray(found);
  if (isAlike && hasFields(expected) && hasFields(found)) {
    for (const [name, each] of Object.entries(expected)) {
      yield* differences(each, found[name], `${at} › ${name}`);
    }
  } else if (expected !== found) {
    yield `${at}: ${JSON.stringify(expected)} → ${JSON.stringify(found)}`;
  }
}

function hasFields(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
