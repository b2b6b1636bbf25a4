/** Tests that run again and again are built once. The user must not notice this, except by the time. */
import assert from "node:assert/strict";
import { chmod, cp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { before, test, type TestContext } from "node:test";
import {
  BuildCache,
  findGo,
  recordTests,
  type RecordOptions,
} from "../../../../src/features/go-lab/index.ts";
import { runProcess } from "../../../../src/features/go-lab/lab/run-process.ts";
import { killTimeoutMillis } from "../../../../src/features/go-lab/running/test-program.ts";
import { makeReusedFolder } from "./reused-folder.ts";

let go = "";

before(async () => {
  const found = await findGo();
  assert(found !== undefined, "there is no Go on this machine");
  go = found.path;
});

/** Tests that print, and that end in every way in which a test can end. */
const endings = `package raft

import (
	"fmt"
	"os"
	"sort"
	"strings"
	"syscall"
	"testing"
)

func TestPrints(t *testing.T) {
	for i := 0; i < 100; i++ {
		fmt.Println("to stdout", i)
		fmt.Fprintln(os.Stderr, "to stderr", i)
	}
	folder, _ := os.Getwd()
	fmt.Println(folder, os.Args[1:])
	all := os.Environ()
	sort.Strings(all)
	for _, each := range all {
		if !strings.HasPrefix(each, "RAFTLAB_") && !strings.HasPrefix(each, "GOTMPDIR=") {
			fmt.Println(each)
		}
	}
}

func TestFails(t *testing.T)    { t.Fatal("as it should") }
func TestExits(t *testing.T)    { fmt.Print("no newline"); os.Exit(3) }
func TestIsKilled(t *testing.T) { syscall.Kill(os.Getpid(), syscall.SIGKILL) }
`;

/** A copy of the stand-in lab with one more file of tests. */
async function labWith(t: TestContext, text: string) {
  const root = await makeReusedFolder();
  t.after(() => rm(root, { recursive: true, force: true }));
  await cp(join(import.meta.dirname, "lab"), root, { recursive: true });
  const folder = join(root, "raft");
  const write = (file: string) => writeFile(join(folder, "more_test.go"), file);
  await write(text);
  return { root, folder, write };
}

/** Runs tests, and returns what the user sees. Times are left out. */
async function run(options: RecordOptions, builds?: BuildCache) {
  let output = "";
  const onOutput = (text: string) => void (output += text);
  const { exitCode, missing } = await recordTests({ ...options, onOutput }, builds);
  return { output: output.replaceAll(/\b\d+\.\d+s\b/g, "TIME"), exitCode, missing };
}

function newBuilds(t: TestContext): BuildCache {
  const builds = new BuildCache();
  t.after(() => builds.close());
  return builds;
}

/** A program that calls Go, and counts how often Go links tests. */
async function countingGo(root: string) {
  const [path, list] = [join(root, "counting-go"), join(root, "calls")];
  await writeFile(path, `#!/bin/sh\necho "$1" >> '${list}'\nexec '${go}' "$@"\n`);
  await chmod(path, 0o755);
  const count = async () => (await readFile(list, "utf8")).match(/^test$/gm)?.length ?? 0;
  return { path, count };
}

test("tests that are built once print and end like those of go test", async (t) => {
  const { root, folder } = await labWith(t, endings);
  const cases = ["TestPrints", "TestFails", "TestExits", "TestIsKilled", "TestNothing"];
  for (const name of cases) {
    const options = { folder, run: `^${name}$`, go };
    assert.deepEqual(await run(options, newBuilds(t)), await run(options), name);
  }
  // With coverage, Go lets the tests write into a folder that it removes afterwards. The recorder takes
  // coverage out of GOFLAGS, so a script asks for it here.
  const covering = join(root, "covering-go");
  const flag = `-coverprofile='${join(root, "coverage")}'`;
  await writeFile(
    covering,
    `#!/bin/sh\n[ "$1" = test ] && set -- "$@" ${flag}\nexec '${go}' "$@"\n`,
  );
  await chmod(covering, 0o755);
  const covered = { folder, run: "TestFails", go: covering, environment: { GOFLAGS: "-v" } };
  const reported = await run(covered, newBuilds(t));
  assert.match(reported.output, /coverage: /);
  assert.deepEqual(reported, await run(covered));
});

test("tests are built once for many runs, and again when their source has changed", async (t) => {
  const says = (text: string) =>
    `package raft\n\nimport "testing"\n\nfunc TestSays(t *testing.T) { t.Fatal("${text}") }\n`;
  const { root, folder, write } = await labWith(t, says("one"));
  const { path, count } = await countingGo(root);
  const builds = newBuilds(t);
  const options = { folder, run: "TestSays", go: path };
  const together = await Promise.all([1, 2, 3].map(() => run(options, builds)));
  for (const { output } of [...together, await run(options, builds)]) assert.match(output, /one/);
  assert.equal(await count(), 1);

  await write(says("two"));
  assert.match((await run(options, builds)).output, /two/);
  assert.equal(await count(), 2);

  // A test may write files into its folder. These are no source.
  await writeFile(join(folder, "debug.log"), "leader 1");
  await run(options, builds);
  assert.equal(await count(), 2);

  const init = 'package raft\n\nfunc init() { println("begins") }\n';
  await writeFile(join(folder, "added.go"), init);
  assert.match((await run(options, builds)).output, /begins/);
});

test("errors of the compiler and of go vet are reported like those of go test", async (t) => {
  const { folder, write } = await labWith(t, endings);
  const builds = newBuilds(t);
  const options = { folder, run: "TestPrints", go };
  assert.equal((await run(options, builds)).exitCode, 0);
  const cases: readonly (readonly [string, RegExp])[] = [
    ["var wrong int = true", /more_test\.go:3:17: cannot use true/],
    ['import "fmt"\n\nfunc init() { fmt.Printf("%d", "x") }', /Printf format %d has arg "x"/],
    ["func unfinished() {", /more_test\.go:3:21: expected '}'/],
  ];
  for (const [text, message] of cases) {
    await write(`package raft\n\n${text}\n`);
    const reported = await run(options, builds);
    assert.match(reported.output, message);
    assert.deepEqual(reported, await run(options));
  }
});

test("Go may not download another version, and the user learns which one the lab needs", async (t) => {
  const { root, folder } = await labWith(t, endings);
  // Go 1.21 and later answer like this.
  const old = join(root, "old-go");
  const goOutput = "go: go.work requires go >= 1.99 (running go 1.21.0; GOTOOLCHAIN=$GOTOOLCHAIN)";
  await writeFile(old, `#!/bin/sh\necho "${goOutput}"\nexit 1\n`);
  await chmod(old, 0o755);
  const environment = { GOTOOLCHAIN: "auto" };
  const { output, missing } = await run({ folder, run: "TestPrints", go: old, environment });
  assert.match(output, /GOTOOLCHAIN=local/);
  assert.match(missing.join(), /^This lab needs Go 1\.99 or newer, but this is Go 1\.21\.0\./);
});

test("a GOROOT that names another Go does not disturb the Go that was chosen", async (t) => {
  const { root, folder } = await labWith(t, endings);
  const { env } = process;
  t.after(() => void (process.env = env));
  process.env = { ...env, GOROOT: join(root, "removed-go") };
  assert.equal((await findGo(go))?.path, go);
  assert.match((await run({ folder, run: "TestPrints", go })).output, /to stdout 99/);
});

test("tests that hang are ended a minute after their timeout", async () => {
  assert.equal(killTimeoutMillis(["-test.timeout=10m0s"]), 660_000);
  assert.equal(killTimeoutMillis(["-test.timeout=1h0m1.5s", "-test.count=1"]), 3_661_500);
  assert.equal(killTimeoutMillis(["-test.timeout=500000h0m0s"]), 2 ** 31 - 1);
  assert.equal(killTimeoutMillis(["-test.timeout=0s"]), undefined);
  const ended = await runProcess({
    program: "/bin/sh",
    parameters: ["-c", "sleep 600"],
    folder: tmpdir(),
    timeoutMillis: 50,
  });
  assert.deepEqual(ended, { code: null, killedBy: "SIGQUIT", wasTooLong: true });
});
