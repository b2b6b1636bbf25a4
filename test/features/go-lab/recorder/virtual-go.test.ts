/** What the user is told if a Go cannot have virtual time. A script stands in for `go`, so nothing is built. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { promisify } from "node:util";
import { findGo } from "../../../../src/features/go-lab/index.ts";
import { virtualGoFor } from "../../../../src/features/go-lab/virtual/index.ts";

let [folder, realRoot, count] = ["", "", 0];

before(async () => {
  const go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  realRoot = (await promisify(execFile)(go, ["env", "GOROOT"])).stdout.trim();
  folder = await mkdtemp(join(tmpdir(), "raft-lab-gos-"));
});

after(() => rm(folder, { recursive: true, force: true }));

/** A Go that has `build` as the script for `go test`, and by default builds a program with the script `proof`. */
async function pretendedGo({
  version = "1.22.4",
  root = realRoot,
  modules = "/modules",
  proof = 'echo "digest $RAFTLAB_SEED"',
  build = 'while [ "$1" != -o ]; do shift; done; cp "$0.proof" "$2"',
}) {
  const home = join(folder, String(count++));
  const go = join(home, "go");
  await mkdir(home);
  const script = (path: string, text: string) =>
    writeFile(path, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  await script(`${go}.proof`, `: > "$RAFTLAB_SCHEDULE"\n${proof}`);
  await script(
    go,
    `case "$1" in
      env) printf '%s\\n' go${version} linux amd64 '${root}' '${modules}' ;;
      test) ${build} ;;
    esac`,
  );
  const steps: string[] = [];
  const ask = (isRace = false) =>
    virtualGoFor({
      go,
      lab: { module: "lab" },
      isRace,
      environment: { XDG_CACHE_HOME: join(home, "cache") },
      onProgress: ({ step }) => void steps.push(step),
    });
  return { ask, steps, home };
}

async function whyNot(how: Parameters<typeof pretendedGo>[0]): Promise<string> {
  const { ask } = await pretendedGo(how);
  const result = await ask();
  assert.deepEqual(await ask(), result, "a failed proof must not count as done");
  if (result.kind === "ready") assert.fail("it is ready");
  assert.equal(result.needsOtherGo === true, result.why.includes(newest));
  return result.why;
}

const unavailable = "Virtual time is not available with Go 1.22.4";
const newest = "(the newest supported Go is 1.27)";

test("a Go before 1.19 is too old", async () => {
  assert.equal(
    await whyNot({ version: "1.18.10" }),
    `Virtual time is not available with Go 1.18.10 ${newest}: it needs Go 1.19 or newer.`,
  );
});

test("a library that lacks a location of the patch is named by its file", async () => {
  assert.equal(
    await whyNot({ root: folder }),
    `${unavailable} ${newest}: Raft Lab does not know this version of Go's runtime/time_nofake.go.`,
  );
});

test("a newer Go is tried, and if it does not fit, the newest one that does is named", async () => {
  const version = "1.99rc1";
  assert.equal((await (await pretendedGo({ version })).ask()).kind, "ready");
  for (const flaw of [{ root: folder }, { build: "exit 1" }, { proof: "echo digest 1" }]) {
    const why = await whyNot({ version, ...flaw });
    assert(why.startsWith(`Virtual time is not available with Go 1.99rc1 ${newest}: `), why);
  }
});

test("the user of the newest Go that fits is not sent to that same Go", async () => {
  assert.doesNotMatch(await whyNot({ version: "1.27.3", root: folder }), /newest/);
});

test("a build that fails is told with Go's first error", async () => {
  assert.equal(
    await whyNot({ build: "echo '# runtime'; echo 'proc.go:7: undefined: allp'; exit 1" }),
    `${unavailable}: it cannot be built with a virtual clock (proc.go:7: undefined: allp).`,
  );
});

test("a Go is not trusted if a trial fails, if prints change it, or if the seed does not", async () => {
  assert.equal(
    await whyNot({ proof: "echo 'fatal error: no p'; exit 2" }),
    `${unavailable}: a trial run failed (fatal error: no p).`,
  );
  assert.equal(
    await whyNot({ proof: 'echo "digest $RAFTLAB_SEED$RAFTLAB_PROOF_PRINTS"' }),
    `${unavailable}: two trial runs with the same seed differed.`,
  );
  assert.equal(
    await whyNot({ proof: "echo digest 1" }),
    `${unavailable}: two trial runs with different seeds were the same.`,
  );
});

test("a Go proves itself once, and once more with -race", async () => {
  const { ask, steps } = await pretendedGo({});
  const first = await ask();
  assert.match(
    first.kind === "ready" ? first.identity : first.why,
    /^go1\.22\.4-linux-amd64-\w{6}$/,
  );
  assert.deepEqual([await ask(), steps], [first, ["building", "proving"]]);
  assert.deepEqual([await ask(true), steps.length], [first, 4]);
});

test("a Go that only the shortcut through gob does not fit has virtual time without it", async () => {
  const { ask, steps } = await pretendedGo({
    build: `grep -q gob/encode.go overlay.json && exit 1
      while [ "$1" != -o ]; do shift; done; cp "$0.proof" "$2"`,
  });
  const first = await ask();
  if (first.kind !== "ready") assert.fail(first.why);
  assert(!Object.keys(first.replaced).some((path) => path.endsWith(join("gob", "encode.go"))));
  assert.deepEqual([await ask(), steps], [first, ["building", "building", "proving"]]);
});

test("a kept file that was damaged is written again", async () => {
  const { ask, home } = await pretendedGo({});
  const first = await ask();
  const [copy = ""] = first.kind === "ready" ? Object.values(first.replaced) : [];
  assert(copy.startsWith(join(home, "cache", "raft-lab")), copy);
  const text = await readFile(copy, "utf8");
  await writeFile(copy, "");
  await ask();
  assert.equal(await readFile(copy, "utf8"), text);
});

test("a Go among the downloaded modules gets a second path, because Go replaces no file there", async () => {
  const { ask, home } = await pretendedGo({ modules: dirname(realRoot) });
  for (const result of [await ask(), await ask()]) {
    if (result.kind !== "ready") assert.fail(result.why);
    assert.equal(await realpath(result.environment["GOROOT"] ?? ""), await realpath(realRoot));
    assert(Object.keys(result.replaced).every((path) => path.startsWith(home)));
  }
});
