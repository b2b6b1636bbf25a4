import assert from "node:assert/strict";
import { test } from "node:test";
import { paperTiming } from "../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../src/sources/simulator/index.ts";
import { bugs } from "../../sabotage/bugs.ts";
import {
  checkFiles,
  codeOf,
  entryStatusesIn,
  formatReportedProblem,
  isAboveInformation,
} from "../../logs/check-files.ts";
import { momentsOf, scenarioByHand } from "../../logs/scenarios-by-hand.ts";
import { undetectableBugs } from "../../logs/undetectable-bugs.ts";
import { WrittenCluster, type Files } from "../../logs/written-cluster.ts";
import { writeRun } from "../../logs/written-runs.ts";
import { longTest } from "../../support/long-test.ts";

// `npm run trial -- logs:seeds N` does the same with more seeds, and `npm run trial -- logs:sabotage` with bugs in
// the source.

const seeds = 25;
const runs = Array.from({ length: seeds }, (_, at) => ({ seed: at + 1, ...writeRun(at + 1) }));

function ended(run: (typeof runs)[number]): Files {
  assert(run.end !== null, `seed ${run.seed} does not end`);
  return run.end;
}

longTest("of a run that ended well nothing is told above information", () => {
  for (const run of runs) {
    const reported = checkFiles(ended(run)).filter(isAboveInformation).map(formatReportedProblem);
    assert.deepEqual(reported, [], `npm run trial -- logs:seeds 1 --seed ${run.seed}`);
  }
});

longTest("in the middle of a run nothing is told but that logs differ", () => {
  const codes = new Set<string>();
  for (const { seed, middles } of runs) {
    for (const reported of middles.flatMap(checkFiles).filter(isAboveInformation)) {
      codes.add(codeOf(reported));
      assert.equal(
        codeOf(reported),
        "logs-diverge (warning)",
        `seed ${seed}: ${formatReportedProblem(reported)}`,
      );
    }
  }
  assert(codes.size > 0, "no run was looked at while its logs differed");
});

longTest("an entry that is shown as committed stays", () => {
  let committed = 0;
  for (const run of runs) {
    for (const { file, line, kind, stayed } of run.middles.flatMap((files) =>
      entryStatusesIn(files, ended(run)),
    )) {
      if (kind !== "committed") continue;
      committed++;
      assert(stayed, `npm run trial -- logs:seeds 1 --seed ${run.seed}: ${file}:${line}`);
    }
  }
  assert(committed > 1000, `only ${committed} entries were shown as committed`);
});

longTest("a file that is cut off is told of, and nothing else is blamed for it", () => {
  const codes = new Set<string>();
  for (const { seed, torn } of runs) {
    for (const { file, files } of torn) {
      const stem = file.replace(/\.[a-z_]+$/, "");
      for (const reported of checkFiles(files).filter(
        ({ problem }) => problem.severity === "error",
      )) {
        codes.add(codeOf(reported));
        assert(
          reported.file.startsWith(stem),
          `seed ${seed}, ${file} cut off: ${formatReportedProblem(reported)}`,
        );
      }
    }
  }
  for (const code of ["torn-line", "malformed-file", "empty-file"]) {
    assert(codes.has(code), `${code} was never told`);
  }
  for (const code of [
    "log-matching",
    "election-safety",
    "one-vote-per-term",
    "committed-overwritten",
  ]) {
    assert(!codes.has(code), code);
  }
});

test("the files of a run are those that a live cluster has", () => {
  const [run] = runs;
  assert(run);
  const files = ended(run);
  const names = [...files.keys()];
  assert(names.includes("cluster.json") && names.includes("node1.log"));
  for (const end of [".log", ".storage", ".state_machine"]) {
    const text = files.get(`127.0.0.1_8000${end}`) ?? "";
    assert(text.startsWith("{") && text.endsWith(end === ".log" ? "}}\n" : "}"), text.slice(-50));
  }
  assert.match(
    files.get("node1.log") ?? "",
    /^2026-11-25 .* \| term 0 \| follower {2}\| started with 0/,
  );
});

test("what a disk is not done with is in no file but the node output", () => {
  const cluster = new WrittenCluster();
  const world = new Simulator({
    seed: 1,
    size: 1,
    timing: paperTiming,
    weather: fairWeather,
    isByHand: true,
  });
  world.subscribe((event) => cluster.take(event));
  const act = (action: Parameters<Simulator["act"]>[1]): void => {
    world.act("a", action);
    world.runUntil(world.now);
  };
  const submit = (command: string): void => act({ kind: "submit", node: "n1", command });
  world.runUntil(0);
  world.manualScheduler?.wake("n1");
  world.manualScheduler?.finish("n1");
  submit('{"x": 0}');
  const written = (): string => cluster.files().get("127.0.0.1_8000.log") ?? "";
  assert.equal(written(), '{"term": 1, "command": {}}\n');
  assert.match(cluster.files().get("node1.log") ?? "", /stores entry 2\n/);
  world.manualScheduler?.finish("n1");
  assert.match(
    written(),
    /^\{"term": 1, "command": \{\}\}\n\{"term": 1, "command": \{"x": 0\}\}\n$/,
  );
  submit('{"x": 1}');
  act({ kind: "crash", node: "n1" });
  act({ kind: "restart", node: "n1" });
  assert.equal(written().split("\n").length, 3, "what was not synced is gone");
});

test("files with entries replaced or votes given twice are not called clean", () => {
  const [run] = runs.filter((each) => ended(each).size > 10);
  assert(run);
  const edited = (file: string, from: RegExp, to: string): readonly string[] => {
    const text = ended(run).get(file) ?? "";
    assert(from.test(text), `${file} has nothing like ${from.source}`);
    return checkFiles(new Map([...ended(run), [file, text.replace(from, to)]])).map(codeOf);
  };
  const log = "127.0.0.1_8001.log";
  assert(edited(log, /"x": \d+/, '"x": 99999').includes("log-matching"));
  assert(
    edited("127.0.0.1_8001.storage", /"term": \d+/, '"term": 0').includes("storage-behind-log"),
  );
  assert(edited("127.0.0.1_8001.state_machine", /\d+/, "99999").includes("state-not-from-log"));
});

test("of every bug that files do not show it is said why, and of no other", () => {
  const names = new Set(bugs.map(({ name }) => name));
  for (const [name, reason] of Object.entries(undetectableBugs)) {
    assert(names.has(name), `there is no bug called ${name}`);
    assert(reason.length > 30, `${name}: why is it not seen?`);
  }
});

longTest("no moment of a scenario that is played by hand is told of without a bug", () => {
  const played = bugs
    .flatMap(({ caughtBy }) => caughtBy)
    .flatMap((catcher) => (catcher.kind === "file" ? (scenarioByHand(catcher.name) ?? []) : []));
  assert(played.length > 3);
  for (const scenario of new Set(played)) {
    for (const files of momentsOf(scenario)) {
      const errors = checkFiles(files).filter(({ problem }) => problem.severity === "error");
      assert.deepEqual(errors.map(formatReportedProblem), [], scenario.title);
    }
  }
});
