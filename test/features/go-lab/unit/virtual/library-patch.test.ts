/** The patch on a small library that we wrote. It has each location that the patch needs, and is never compiled. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import {
  MissingAnchor,
  patchIdentityText,
  patchLibrary,
} from "../../../../../src/features/go-lab/virtual/library-patch.ts";

type Files = Readonly<Record<string, string>>;

const functions = (...names: readonly string[]) =>
  names.map((name) => `func ${name}() {\n}\n`).join("");

const scheduler = `${functions("sysmon", "newproc", "os_beforeExit")}
const randomizeScheduler = raceenabled
func handoffp() {
	if !runqempty(pp) {}
}
func places() {
	gcenable()
	if procresize(procs) != nil {}
	fn := main_main
	newg.startpc = fn.fn
	now, pollUntil, _ := checkTimers(pp, 0)
}
`;

const unmoved: Files = {
  "crypto/rand/util.go": "",
  "encoding/gob/encode.go": "",
  "encoding/gob/encoder.go": functions("(enc *Encoder) writeMessage"),
  "math/rand/rand.go": "var globalRand = New(NewSource(1))\n",
  "os/file.go": functions("(f *File) Write"),
  "os/tempfile.go": "func nextRandom() string {\n\treturn text(fastrand())\n}\n",
  "runtime/chan.go": functions("chansend1", "selectnbsend", "selectnbrecv"),
  "runtime/debug.go": functions("GOMAXPROCS"),
  "runtime/extern.go": "",
  "runtime/mgc.go": functions("GC"),
  "runtime/mgcpacer.go": functions("readGOGC", "readGOMEMLIMIT"),
  "runtime/mgcscavenge.go": functions("(s *scavengerState) run"),
  "runtime/panic.go": functions("startpanic_m"),
  "runtime/race.go": functions("isvalidaddr"),
  "runtime/race0.go": "",
  "runtime/runtime.go": functions("syscall_Exit"),
  "runtime/runtime2.go": "type g struct {\n\tgcAssistBytes int64\n}\n",
  "runtime/select.go": "func selectgo() {\n\t_ = fastrandn(uint32(norder + 1))\n}\n",
  "runtime/stubs.go": functions("fastrand", "fastrand64"),
  "runtime/time.go": functions("timeSleep"),
  "runtime/time_nofake.go": "var faketime int64\nfunc nanotime() int64 { return nanotime1() }\n",
  "sync/mutex.go": functions("(m *Mutex) Lock", "(m *Mutex) Unlock"),
  "sync/rwmutex.go": functions(...["Lock", "Unlock", "RLock"].map((is) => `(rw *RWMutex) ${is}`)),
  "time/sleep.go": functions("AfterFunc"),
  "time/time.go": "func Now() Time {\n\tsec, nsec, mono := now()\n}\n",
};

const [proc, maps] = ["runtime/proc.go", "internal/runtime/maps/runtime_alg.go"];

const keyInRuntime: Files = { [proc]: scheduler, "runtime/alg.go": functions("alginit") };

const keyInMaps: Files = {
  [proc]: `${scheduler}func schedinit() {\n\tmaps.AlgInit() // before any map\n}\n`,
  [maps]: `var hashkey [4]uintptr\n${functions("AlgInit")}`,
  "runtime/alg.go": "",
};

async function patched(files: Files): Promise<ReadonlyMap<string, string>> {
  const root = await mkdtemp(join(tmpdir(), "raft-lab-library-"));
  try {
    for (const [name, text] of Object.entries({ ...unmoved, ...files })) {
      const path = join(root, "src", name);
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, `package small\n${text}`);
    }
    return await patchLibrary(root, true);
  } finally {
    await rm(root, { recursive: true });
  }
}

test("if the key of the hashes is among the maps, as in Go 1.27, the runtime fixes it there", async () => {
  const files = await patched(keyInMaps);
  const runtime = files.get(proc) ?? "";
  assert.match(runtime, /func schedinit\(\) \{\n\traftlabFixHashes\(\) \/\/ before any map\n/);
  assert.match(runtime, /\bmaps\.RaftLabHashKey\(\)\[at\] = /);
  assert.doesNotMatch(runtime, /\bhashkey\b/);
  assert.match(files.get(maps) ?? "", /^func RaftLabHashKey\(\) .* \{ return &hashkey \}$/m);
});

test("a Go that would still choose the key by chance is refused", async () => {
  await assert.rejects(patched({ ...keyInMaps, [proc]: scheduler }), new MissingAnchor(proc));
  await assert.rejects(patched({ ...keyInMaps, [maps]: "" }), new MissingAnchor("runtime/alg.go"));
});

test("if the runtime defines the generator of math/rand, as in Go 1.20 and 1.21, only ours remains", async () => {
  const [stubs, random] = ["runtime/stubs.go", "math/rand/rand.go"];
  const files = await patched({
    ...keyInRuntime,
    [stubs]: `${unmoved[stubs]}//go:linkname rand_fastrand64 math/rand.fastrand64\n`,
    [random]: "//go:linkname fastrand64\nfunc fastrand64() uint64\n",
  });
  assert.match(files.get(random) ?? "", /^func fastrand64\(\) uint64 \{ .*RaftLabMathRandom/m);
  assert.doesNotMatch(files.get(stubs) ?? assert.fail("not patched"), /go:linkname/);
});

test("the correction of stack traces before Go 1.21 does not change a seed's mark", async () => {
  const traceback = "runtime/traceback.go";
  const files = await patched({
    ...keyInRuntime,
    [traceback]: "if frame.pc > f.entry() && !waspanic {}\n",
  });
  assert.match(files.get(traceback) ?? "", /funcID_asyncPreempt/);
  assert.equal(patchIdentityText(files), patchIdentityText(await patched(keyInRuntime)));
});

test("the patch of a Go before 1.27 stays as it was released, so its seeds keep their mark", async () => {
  const text = patchIdentityText(await patched(keyInRuntime));
  assert.equal(
    createHash("sha256").update(text).digest("hex").slice(0, 12),
    "94a91ae77840",
    "This change ends all old seeds. If it must, store the new digest here.",
  );
});
