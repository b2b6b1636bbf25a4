import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import {
  findDelve,
  isDelveCompatible,
} from "../../../../src/features/go-lab/debugging/find-delve.ts";

test("a Delve fits the versions of Go that it accepts itself", () => {
  const minors = [19, 20, 21, 22, 23, 24, 25, 26, 27];
  const fitting = (delve: string) =>
    minors.filter((go) => isDelveCompatible(delve, `1.${go}.3`)).join(" ");
  assert.deepEqual(
    ["1.8.3", "1.9.1", "1.20.2", "1.23.1", "1.25.0", "1.25.2", "1.26.0"].map(fitting),
    ["", "19", "19 20", "21 22 23", "21 22 23 24", "22 23 24 25", "24 25 26"],
  );
});

const skip = process.platform === "win32" && "the stand-ins are scripts of a shell";

test(
  "the first Delve that fits is found, and otherwise a sentence says how to get one",
  { skip },
  async (t) => {
    const root = await mkdtemp(join(tmpdir(), "raft-lab-delve-"));
    const { PATH } = process.env;
    process.env["PATH"] = join(root, "path");
    t.after(() => {
      process.env["PATH"] = PATH;
      return rm(root, { recursive: true });
    });
    const program = async (name: string, script: string) => {
      const path = join(root, name);
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
      return path;
    };
    const delve = (name: string, version: string) => program(name, `echo "Version: ${version}"`);
    const go = { path: await program("go", `echo "${root}/$2"`), version: "1.24.1" };
    const found = async (hint?: string) => {
      const result = await findDelve(go, hint);
      return result.kind === "found" ? result.path : result.text;
    };
    const command = "go install github.com/go-delve/delve/cmd/dlv@v1.24";
    assert.equal(
      await found("nowhere"),
      `Debugging needs Go's debugger Delve. Install it with: ${command}`,
    );
    await delve("path/dlv", "1.20.2");
    assert.equal(
      await found(),
      `Delve 1.20.2 does not support Go 1.24.1. Install a compatible version with: ${command}`,
    );
    for (const name of ["GOPATH/bin/dlv", "GOBIN/dlv", "path/dlv"]) {
      assert.equal(await delve(name, "1.26.0"), await found());
    }
    const chosen = await delve("chosen", "1.24.2");
    assert.equal(await found(chosen), chosen);
  },
);
