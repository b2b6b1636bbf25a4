import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { stepsForAll } from "../../runner/check-steps.mjs";
import type { Need } from "../../runner/needs.mjs";
import { chooseStages } from "../../runner/choose-stages.mjs";
import type { Stage } from "../../runner/stages.mjs";
import { coveringNames } from "../../runner/covering-tests.mjs";
import { layerTable } from "../layer-table.ts";
import {
  featureNames,
  featureOf,
  testsAt,
  testsBelow,
  testsImporting,
  unitFolderOf,
  unitTests,
} from "../../runner/test-files.mjs";

/** The test files that the commands name, in order and as often as they are named. */
function filesIn(stages: readonly Pick<Stage, "parameters" | "files">[]): readonly string[] {
  const words = stages.flatMap(({ parameters, files = [] }) => [...parameters, ...files]);
  return words.filter((word) => word.endsWith(".test.ts")).toSorted();
}

const namesOf = (set: string, ...names: readonly string[]) =>
  chooseStages(set, names).map(({ name }) => name);

const inCi = [...chooseStages("test"), ...chooseStages("all")];

test("npm test and test:all together run every test file, but for the journey in other browsers", () => {
  // The stage `packaged` takes this whole folder.
  const tests = testsBelow("test").filter((file) => !file.includes("/suite-vsix/"));
  assert.deepEqual(
    [...new Set(filesIn(inCi))],
    tests.filter((file) => !file.includes("/engines/")),
  );
  assert.deepEqual([...new Set(filesIn(chooseStages("release")))], tests);
});

test("npm test needs no program but Node, and has the commands and the main path's unit tests", () => {
  assert.deepEqual(
    chooseStages("test").flatMap(({ needs = [] }) => needs),
    [],
  );
  const files = filesIn(chooseStages("test"));
  const wanted = [...testsAt("commands"), ...testsBelow("test/unit"), ...testsAt("unit/cli")];
  assert.deepEqual(
    wanted
      .filter((file) => !/\/unit\/(?:sources\/other-logs|hosts\/web)\//.test(file))
      .filter((file) => !files.includes(file)),
    testsBelow("test/commands/package"),
  );
  for (const folder of ["test/unit/sources/other-logs", "test/unit/hosts/web"]) {
    assert(
      testsBelow(folder).some((file) => !files.includes(file)),
      `npm test has all of ${folder}`,
    );
  }
});

test("the jobs on GitHub together run each stage of test:all once", () => {
  const workflow = readFileSync(
    new URL("../../../.github/workflows/tests.yml", import.meta.url),
    "utf8",
  );
  const jobs = /^ +set: \[(.*)\]/m.exec(workflow)?.[1]?.split(", ") ?? [];
  const ownStages = (set: string) => namesOf(set).filter((name) => !namesOf("test").includes(name));
  assert.deepEqual(jobs.flatMap(ownStages).toSorted(), ownStages("all").toSorted());
  assert.match(workflow, /- run: npm test$[^]*- run: bash \.ci\/run \$\{\{ matrix\.set \}\}$/m);
});

function withDependants(feature: string): ReadonlySet<string> {
  const found = new Set([feature]);
  for (const name of found) {
    for (const { folder, imports } of layerTable) {
      const [top, importer = ""] = folder.split("/");
      if (top === "features" && imports.includes(`features/${name}`)) found.add(importer);
    }
  }
  return found;
}

test("the command for the rest of a change runs the tests of other layers and levels", () => {
  for (const [source, covering] of [
    [
      "src/sources/node-files/rules/wal-rule.ts",
      "test/unit/hosts/language-server/restore-action.test.ts",
    ],
    ["src/features/message-checks/index.ts", "test/features/go-lab/recorder/virtual.test.ts"],
    ["src/hosts/vscode/logs/log-detection.ts", "test/vscode/suite/logs.test.ts"],
    ["build.ts", "test/window/readme.test.ts"],
  ] as const)
    assert(filesIn(chooseStages("test", coveringNames([source]))).includes(covering), source);
  assert.deepEqual(coveringNames(["README.md", "docs/lab.md"]), []);
  assert.deepEqual(coveringNames(["src/raft/node.ts", "media/a.css"]), [
    "test",
    "all-node",
    "all-pages",
  ]);
});

test("the name of a feature runs its tests and those of its dependants at every level, and no others", () => {
  for (const name of ["main", ...featureNames]) {
    const stages = chooseStages("test", [name]);
    assert.deepEqual(
      filesIn(stages),
      filesIn(inCi).filter((file) => withDependants(name).has(featureOf(file))),
    );
    assert(
      stages.every(({ files }) => files?.length !== 0),
      name,
    );
    assert.equal(namesOf("test", name).includes("seeds"), name === "main");
    assert(!namesOf("release").includes(name), `${name} is also a stage`);
  }
});

test("the unit tests of a feature mirror its source, and have the groups of the main path", () => {
  assert.equal(unitFolderOf("src/raft"), "test/unit/raft");
  assert.equal(unitFolderOf("src/features/a/view"), "test/features/a/unit/view");
  const testIn = (folder: string) => `test/features/a/unit/${folder}/b.test.ts`;
  assert.equal(featureOf(testIn("view")), "a");
  assert.deepEqual(unitTests(["view", "vscode", "wires"].map(testIn)), {
    pure: [testIn("view")],
    editor: [testIn("vscode")],
    runtime: [testIn("wires")],
  });
});

test("a missing Python, gRPC, Go or Delve costs only the stages that use it", () => {
  const needing = (need: Need) =>
    chooseStages("all").flatMap(({ name, needs }) => (needs?.includes(need) ? [name] : []));
  assert.deepEqual(needing("grpc"), ["python"]);
  assert.deepEqual(needing("python"), ["python", "released", "journey:python"]);
  assert.deepEqual(needing("delve"), ["debugger", "journey:go"]);
  assert.deepEqual(needing("go"), ["debugger", "released", "recorder", "vscode:go", "journey:go"]);
});

test("npm run check:all runs every file of unit tests, once", () => {
  assert.deepEqual(filesIn(stepsForAll()), testsAt("unit"));
});

test("a release runs the stages of npm test, those of test:all, and eleven more in place of their parts", () => {
  const added = [
    "seeds:1000",
    "environments:20",
    "package",
    "packaged",
    "regexes:all",
    "vscode:oldest",
    "journey:oldest",
    "windows",
    "engines",
    "soak",
    "without-features",
  ];
  const long = ["unit:pure:long", "unit:runtime:long", "unit:editor:long", "commands:long"];
  const parts = [...long, "seeds", "seeds:more", "regexes", "environments"];
  const earlier = new Set([...namesOf("test"), ...namesOf("all")]);
  assert.deepEqual(
    namesOf("release"),
    [...earlier, ...added].filter((name) => !parts.includes(name)),
  );
});

test("a series that other runs cut short runs whole in a release", () => {
  const modesOf = (file: string, choice: "test" | "all" | "release") =>
    chooseStages(choice)
      .filter(({ files }) => files?.includes(file))
      .map(({ environment }) => environment?.["RAFT_LAB_TESTS"]);
  for (const [file, set] of [
    ["test/unit/fuzz/seeds.test.ts", "test"],
    ["test/features/teaching/window/interrupted-lab.test.ts", "all"],
  ] as const) {
    assert.deepEqual(modesOf(file, set), ["fewer"], file);
    assert.deepEqual(modesOf(file, "release"), ["whole"], file);
  }
});

test("a release leaves out no repetition and no long test", () => {
  const cutShort = chooseStages("release").filter(
    ({ environment = {} }) =>
      environment["RAFT_LAB_TESTS"] !== "whole" ||
      (environment["RAFT_LAB_LONG_TESTS"] ?? "all") !== "all",
  );
  assert.deepEqual(cutShort, []);
});

test("a release runs each test file of the other suites once, apart from the oldest VS Code", () => {
  const inRelease = filesIn(
    chooseStages("release").filter(({ name }) => !name.endsWith(":oldest")),
  );
  const others = new Set(filesIn([...chooseStages("test"), ...chooseStages("all")]));
  assert.deepEqual(inRelease.filter((file) => others.has(file)).toSorted(), [...others].toSorted());
});

test("a stage that is named runs with the stages that it needs, and with no other", () => {
  assert.deepEqual(namesOf("test", "packaged", "lint"), ["build", "lint", "package", "packaged"]);
});

test("a name that no stage has is refused with the names that there are", () => {
  assert.throws(
    () => namesOf("test", "lint", "jorney"),
    /no feature or stage jorney\. .* main\b.* journey,/,
  );
});

test("nothing runs beside a window of VS Code, or while dist/ is built again", () => {
  for (const { name, kind, needs = [] } of chooseStages("release")) {
    const hasWindow = needs.some((need) => need.startsWith("server "));
    if (hasWindow || name === "package") assert.equal(kind, "exclusive", name);
  }
});

test("the long tests that npm test leaves out are those that test:all runs", () => {
  const filesWith = (set: "test" | "all", share: string) =>
    filesIn(
      chooseStages(set).filter((each) => each.environment?.["RAFT_LAB_LONG_TESTS"] === share),
    );
  assert(filesWith("test", "none").length > 0);
  assert.deepEqual(
    filesWith("all", "only"),
    testsImporting("long-test.ts", filesWith("test", "none")),
  );
});

test("only test files declare long tests, because the runner would miss the others", () => {
  const files = readdirSync(new URL("../..", import.meta.url), {
    recursive: true,
    encoding: "utf8",
  });
  const others = files
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .map((file) => `test/${file}`);
  assert.deepEqual(testsImporting("long-test.ts", others), []);
});

test("a part of a release runs its stages as the whole release does", () => {
  const inRelease = chooseStages("release").filter(
    ({ name }) => name === "journey" || name === "build",
  );
  assert.deepEqual(chooseStages("release", ["journey"]), inRelease);
  assert.notDeepEqual(chooseStages("test", ["journey"]), inRelease);
});
