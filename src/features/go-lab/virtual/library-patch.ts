import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { readBundledGoFile } from "../lab/go-file.ts";

/** Go's library lacks a location that the patch changes. */
export class MissingAnchor extends Error {}

/**
 * Patched copies of files of Go's library, by their path under `src`. They give Go a virtual clock and a
 * seeded scheduler. The reasons are in the files under `go`; here are only the locations that call them.
 *
 * The patch looks at the text, and not at Go's version. Changes stay within their lines, so that Go's
 * stacks name the right ones. A seed's mark sums up the patched files in their order, so that order must stay.
 *
 * The shortcut makes gob faster, and changes no run.
 */
export async function patchLibrary(
  goRoot: string,
  hasShortcut: boolean,
): Promise<ReadonlyMap<string, string>> {
  const library = new Library(join(goRoot, "src"));
  const callerPc = (await library.has(proc, /sys\.GetCallerPC\(\)/))
    ? "sys.GetCallerPC()"
    : "getcallerpc()";
  await patchClock(library);
  await patchScheduler(library);
  await patchCollector(library);
  const hashKey = await patchHashes(library);
  await patchRandomness(library);
  await patchPoints(library, callerPc);
  await patchEnds(library);
  await patchPrints(library);
  if (hasShortcut)
    await library.add("encoding/gob/encode.go", await readBundledGoFile("library/entries.go"));
  await addRuntime(library, callerPc, hashKey);
  await patchRounds(library, callerPc);
  await patchTraceback(library);
  return library.patched;
}

/** Only the short test calls the code that we add to this file. */
const roundsFile = "runtime/extern.go";

const tracebackFile = "runtime/traceback.go";

/** The patches of these files change no run of a lab's own tests, so a seed's mark leaves them out. */
const unmarkedFiles = new Set([roundsFile, tracebackFile]);

/** The mark also leaves out the calls into `roundsFile`. Each call is between two of these comments. */
const unmarked = "/*unmarked*/";

/** The text that a seed's mark sums up. */
export function patchIdentityText(patched: ReadonlyMap<string, string>): string {
  return JSON.stringify([...patched].filter(([file]) => !unmarkedFiles.has(file)))
    .split(unmarked)
    .filter((_, at) => at % 2 === 0)
    .join("");
}

const proc = "runtime/proc.go";

async function patchRounds(library: Library, callerPc: string): Promise<void> {
  await library.add(roundsFile, await readBundledGoFile("runtime/rounds.go"));
  for (const [file, name, anchor, values] of [
    [proc, "RaftLabLock", "raftlabPoint(", "caller, 0"],
    [
      "runtime/chan.go",
      "chansend1",
      "raftlabBeforeChannel(",
      `${callerPc}, uintptr(unsafe.Pointer(c))`,
    ],
  ] as const) {
    const call = `${unmarked}raftlabOfferPause(${values});${unmarked}`;
    await library.edit(file, anchor, `${call}$&`, `\nfunc ${name}(`);
  }
}

/**
 * Before 1.21, Go treats the address of a preempted goroutine as a return address, and prints the line of the
 * instruction before it. After a jump, that line can be outside the endless loop that we want to report.
 */
async function patchTraceback(library: Library): Promise<void> {
  const isReturnAddress = /frame\.pc > f\.entry\(\) && !waspanic/;
  if (!(await library.has(tracebackFile, isReturnAddress))) return;
  await library.edit(tracebackFile, isReturnAddress, "$& && lastFuncID != funcID_asyncPreempt");
}

async function patchClock(library: Library): Promise<void> {
  await library.edit("runtime/time_nofake.go", /^var faketime int64/m, "$& = raftlabStart");
  await library.edit("runtime/time_nofake.go", /return nanotime1\(\)/, "return faketime");
  await library.edit(
    "time/time.go",
    /^(func Now\(\) Time \{\s{1,9}sec, nsec, mono := )\w{1,30}\(\)/m,
    "$1raftlabRuntime.RaftLabNow()",
  );
  await library.begin(
    "encoding/gob/encoder.go",
    "(enc *Encoder) writeMessage",
    "raftlabRuntime.RaftLabEncoded(b.Len())",
  );
}

async function patchScheduler(library: Library): Promise<void> {
  await library.edit(
    "runtime/runtime2.go",
    /^\tgcAssistBytes int64/m,
    "$&; raftlab raftlabGoroutine",
  );
  await library.edit(proc, /if (procresize\(procs\) != nil)/, "if procs = 1; $1");
  // With 0, the call only asks for the number of processors.
  await library.begin("runtime/debug.go", "GOMAXPROCS", "n = 0");
  await library.begin(proc, "sysmon", "raftlabMonitor()");
  await library.edit(proc, /fn := main_main/, "raftlabBegin(); $&");
  await library.edit(proc, /newg\.startpc = fn\.fn/, "$&; raftlabCreated(newg, callergp)");
  // With -race, Go shuffles its queues.
  await library.edit(proc, /(const randomizeScheduler =) raceenabled/, "$1 false");
  // Go's queues may be empty while ours are not, so a processor that is handed over always needs a thread.
  await library.edit(proc, "\tif !runqempty", "\tif raftlabIsOn || !runqempty", "\nfunc handoffp(");
  await library.edit(
    proc,
    /now, pollUntil, _ := (?:checkTimers\((\w{1,9}), 0\)|(\w{1,9})\.timers\.check\(.{1,20}\))/,
    "$&; if raftlabIsOn { if gp, again := raftlabNext($1$2); gp != nil { return gp, false, false } else if again { goto top } }",
  );
  await library.begin("runtime/time.go", "timeSleep", "if raftlabSleepsAside(ns) { return }");
  await library.begin("time/sleep.go", "AfterFunc", "f = raftlabRuntime.RaftLabInheriting(f)");
}

async function patchCollector(library: Library): Promise<void> {
  await library.stubReturn("runtime/mgcpacer.go", "readGOGC", "-1");
  await library.stubReturn("runtime/mgcpacer.go", "readGOMEMLIMIT", "1<<63 - 1");
  // The scavenger gives memory back to the system, and sets timers for that.
  await library.stubReturn("runtime/mgcscavenge.go", "(s *scavengerState) run", "0, 0");
  await library.begin(
    "runtime/mgc.go",
    "GC",
    "raftlabCollecting.set(getg()); defer raftlabCollected()",
  );
}

async function patchRandomness(library: Library): Promise<void> {
  await library.edit(proc, /^\tgcenable\(\)/m, "$&; raftlabReadSeed()");
  if (await library.has("runtime/rand.go", /^func rand\(/m)) {
    await library.stubReturn("runtime/rand.go", "rand", "raftlabChanceOfTurn");
  } else {
    await library.stubReturn("runtime/stubs.go", "fastrand", "uint32(raftlabChanceOfTurn)");
    await library.stubReturn("runtime/stubs.go", "fastrand64", "raftlabChanceOfTurn");
  }
  await library.edit(
    "runtime/select.go",
    /(?:fast|cheap)randn\(uint32\(norder \+ 1\)\)/,
    "raftlabSelectOrder(norder + 1)",
  );
  await patchMathRandom(library, "math/rand/rand.go");
  // In Go 1.20 and 1.21 the runtime defines the function that we have just defined, and the linker rejects two.
  const definition = /^\/\/go:linkname rand_fastrand64 math\/rand\.fastrand64/m;
  if (await library.has("runtime/stubs.go", definition)) {
    await library.edit("runtime/stubs.go", definition, "");
  }
  const second = "math/rand/v2/rand.go";
  if (await library.has(second, /^package /m)) await patchMathRandom(library, second);
  await library.add("crypto/rand/util.go", await readBundledGoFile("library/crypto.go"));
  await library.edit(
    "os/tempfile.go",
    /^(func nextRandom\(\).{1,20}\n.{1,80}?)(?:fastrand|runtime_rand)\(\)/m,
    "$1raftlabRuntime.RaftLabUnseeded()",
  );
}

/** Returns how the runtime reaches the key of the maps' hash function. Go 1.27 has moved that key. */
async function patchHashes(library: Library): Promise<string> {
  const moved = "internal/runtime/maps/runtime_alg.go";
  if (!(await library.has(moved, /^var hashkey /m))) {
    await library.begin("runtime/alg.go", "alginit", "if true { raftlabFixHashes(); return }");
    return "hashkey";
  }
  await library.edit(proc, /^\tmaps\.AlgInit\(\)/m, "\traftlabFixHashes()");
  await library.add(moved, await readBundledGoFile("library/hash-key.go"));
  return "maps.RaftLabHashKey()";
}

async function patchMathRandom(library: Library, file: string): Promise<void> {
  const draw = "raftlabRuntime.RaftLabMathRandom()";
  const linked =
    /^\/\/go:linkname (runtime_rand|fastrand64)\b.{0,40}\r?\nfunc \w{1,20}\(\) uint64/m;
  if (await library.has(file, linked)) {
    await library.edit(file, linked, `\nfunc $1() uint64 { return ${draw} }`);
  } else {
    // Go 1.19 begins with the same numbers in every run.
    await library.edit(file, /^(var globalRand = .{1,40}NewSource\()1/m, `$1int64(${draw})`);
  }
}

async function patchPoints(library: Library, callerPc: string): Promise<void> {
  for (const [file, type, methods] of [
    ["sync/mutex.go", "(m *Mutex)", ["Lock", "Unlock"]],
    ["sync/rwmutex.go", "(rw *RWMutex)", ["Lock", "Unlock", "RLock"]],
  ] as const) {
    for (const method of methods) {
      await library.edit(file, `\nfunc ${type} ${method}(`, `\nfunc ${type} raftlab${method}(`);
    }
  }
  await library.add("sync/mutex.go", await readBundledGoFile("library/mutex.go"));
  const point = `raftlabBeforeChannel(${callerPc})`;
  for (const name of ["chansend1", "selectnbsend", "selectnbrecv"]) {
    await library.begin("runtime/chan.go", name, point);
  }
  await library.begin("runtime/select.go", "selectgo", point);
  await library.begin(proc, "newproc", `raftlabBeforeGo(${callerPc})`);
  await library.add("runtime/race.go", await readBundledGoFile("runtime/race.go"));
  await library.add("runtime/race0.go", await readBundledGoFile("runtime/no-race.go"));
  await library.begin(
    "runtime/race.go",
    "isvalidaddr",
    "if raftlabIsHidden(uintptr(addr)) { return true }",
  );
}

async function patchEnds(library: Library): Promise<void> {
  await library.add("os/tempfile.go", await readBundledGoFile("library/schedule-file.go"));
  await library.begin("runtime/runtime.go", "syscall_Exit", "raftlabEndSchedule()");
  // With -race, a program that succeeds ends in this function.
  await library.begin(proc, "os_beforeExit", "raftlabEndSchedule()");
  await library.begin("runtime/panic.go", "startpanic_m", "raftlabEndSchedule()");
}

async function patchPrints(library: Library): Promise<void> {
  await library.begin("os/file.go", "(f *File) Write", "raftlabWrites(f, b)");
  await library.add("os/file.go", await readBundledGoFile("library/prints.go"));
}

const runtimeFiles = [
  "chance",
  "clock",
  "collector",
  "exports",
  "fingerprint",
  "noise",
  "points",
  "scheduler",
  "standstill",
];

/** Our files are written for Go 1.19. Later versions have changed two functions and a variable that they use. */
async function addRuntime(library: Library, callerPc: string, hashKey: string): Promise<void> {
  const takesOne = await library.has(proc, /^func globrunqget\(\)/m);
  for (const name of runtimeFiles) {
    const text = (await readBundledGoFile(`runtime/${name}.go`))
      .replaceAll("getcallerpc()", callerPc)
      .replaceAll("hashkey", hashKey);
    await library.add(proc, takesOne ? text.replace("globrunqget(pp, 1)", "globrunqget()") : text);
  }
  const roots = (await library.roots()).map((name) => JSON.stringify(name)).join(", ");
  await library.add(proc, `package runtime\nvar raftlabLibraryRoots = [...]string{${roots}}`);
}

/** The names under which patched code uses a package. Go's own code has no such names. */
const imports = { raftlabRuntime: "runtime", raftlabUnsafe: "unsafe" };

/** The files of Go's library, with the changes made so far. */
class Library {
  readonly #folder: string;
  readonly #changed = new Map<string, string>();

  constructor(folder: string) {
    this.#folder = folder;
  }

  get patched(): ReadonlyMap<string, string> {
    return new Map([...this.#changed].map(([file, text]) => [file, withImports(text)]));
  }

  /** The first parts of the paths of Go's own packages. */
  async roots(): Promise<readonly string[]> {
    return (await readdir(this.#folder)).filter((name) => /^[a-z]+$/.test(name)).toSorted();
  }

  async has(file: string, anchor: RegExp): Promise<boolean> {
    return anchor.test(await this.#text(file));
  }

  /** Replaces the first anchor that follows the text `after`. */
  async edit(
    file: string,
    anchor: RegExp | string,
    replacement: string,
    after = "",
  ): Promise<void> {
    const text = await this.#text(file);
    const from = text.indexOf(after);
    const changed = text.slice(0, from) + text.slice(from).replace(anchor, replacement);
    if (from === -1 || changed === text) throw new MissingAnchor(file);
    this.#changed.set(file, changed);
  }

  /** Puts statements at the beginning of a function. */
  async begin(file: string, name: string, statements: string): Promise<void> {
    const text = await this.#text(file);
    const start = text.indexOf(`\nfunc ${name}(`) + 1;
    const head = text.slice(start, text.indexOf("\n", start)).trimEnd();
    if (start === 0 || !head.endsWith("{")) throw new MissingAnchor(file);
    await this.edit(file, `\n${head}`, `$& ${statements};`);
  }

  /** Makes a function return at once. */
  stubReturn(file: string, name: string, results: string): Promise<void> {
    return this.begin(file, name, `if true { return ${results} }`);
  }

  /**
   * Appends the declarations of one of our files. As a file of its own it would exist only in the overlay,
   * where `go vet` does not find it.
   */
  async add(file: string, ours: string): Promise<void> {
    const text = await this.#text(file);
    if (text === "") throw new MissingAnchor(file);
    const declarations = ours
      .slice(ours.indexOf("\n", ours.search(/^package /m)))
      .replace(/^import (?:\([^)]{1,200}\)|.{1,80})/m, "")
      // A better comment must not make it another patch, for which no old seed holds.
      .replaceAll(/^\t{0,9}\/\/(?!go:).{0,200}\n/gm, "");
    this.#changed.set(file, `${text}\n${declarations}\n`);
  }

  /** Empty if Go has no such file. */
  async #text(file: string): Promise<string> {
    return this.#changed.get(file) ?? readFile(join(this.#folder, file), "utf8").catch(() => "");
  }
}

function withImports(text: string): string {
  const needed = Object.entries(imports).filter(([name]) => text.includes(`${name}.`));
  const added = needed.map(([name, path]) => `; import ${name} "${path}"`).join("");
  return text.replace(/^package \w+/m, `$&${added}`);
}
