/**
 * Our Go files belong to packages of the lab and of Go's standard library, and compile only there. `go vet` does
 * not read overlays in every version, so these tests write the overlay into copies of both.
 */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cp, mkdtemp, readFile, realpath, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative, sep } from "node:path";
import { after, before, suite, test } from "node:test";
import { buildForDebugger } from "../../../../src/features/go-lab/debugging/debug-program.ts";
import { findGo } from "../../../../src/features/go-lab/index.ts";
import { serversLab } from "./servers-lab.ts";

suite("go vet", () => {
  let go = "";
  let goRoot = "";
  let folder = "";
  let patchedRoot = "";

  before(async () => {
    go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
    goRoot = execFileSync(go, ["env", "GOROOT"], { encoding: "utf8" }).trim();
    folder = await realpath(await mkdtemp(join(tmpdir(), "raft-lab-vet-")));
    patchedRoot = join(folder, "go");
    await cp(join(goRoot, "src"), join(patchedRoot, "src"), {
      recursive: true,
      dereference: true,
      filter: (path) => !path.endsWith("_test.go") && !["cmd", "testdata"].includes(basename(path)),
    });
    await symlink(join(goRoot, "pkg"), join(patchedRoot, "pkg"), "junction");
  });

  after(() => rm(folder, { recursive: true, force: true }));

  /** Returns the folders of the changed packages. The debugger's build has the most of our files. */
  async function applyOverlay(lab: string): Promise<readonly string[]> {
    const build = await mkdtemp(join(folder, "build-"));
    const seed = { number: 1, faults: "own", test: "" } as const;
    const launch = { folder: lab, go, delve: "", seed, location: { kind: "start" } } as const;
    await buildForDebugger(launch, build, new AbortController().signal, () => {});
    const overlay: { readonly Replace: Readonly<Record<string, string>> } = JSON.parse(
      await readFile(join(build, "virtual.json"), "utf8"),
    );
    const packages = new Set<string>();
    for (const [path, copy] of Object.entries(overlay.Replace)) {
      const isInLab = path.startsWith(dirname(lab) + sep);
      const target = isInLab ? path : join(patchedRoot, relative(goRoot, path));
      await cp(copy, target);
      packages.add(dirname(target));
    }
    return [...packages];
  }

  function assertPassesVet(cwd: string, packages: readonly string[]): void {
    // Go's own runtime fails the unsafeptr check. Our patch replaces a function by returning at its top, which
    // leaves the original body unreachable.
    const flags = ["-unsafeptr=false", "-unreachable=false"];
    const { status, stderr } = spawnSync(go, ["vet", ...flags, ...packages], {
      cwd,
      env: { ...process.env, GOROOT: patchedRoot, CGO_ENABLED: "0" },
      encoding: "utf8",
    });
    assert.equal(status, 0, stderr);
  }

  test("accepts the runtime patch, the recorder, the short tests and the debugger's files", async () => {
    const root = join(folder, "lab");
    await cp(join(import.meta.dirname, "lab"), root, { recursive: true });
    const proof = join(import.meta.dirname, "../../../../src/features/go-lab/virtual/go/proof");
    await cp(proof, join(root, "proof"), { recursive: true });
    assertPassesVet(root, [...(await applyOverlay(join(root, "raft"))), "./proof"]);
  });

  test("accepts the files for services, and for servers in separate processes", async (context) => {
    const root = await serversLab();
    context.after(() => rm(root, { recursive: true, force: true }));
    assertPassesVet(root, await applyOverlay(join(root, "shardkv1")));
  });
});
