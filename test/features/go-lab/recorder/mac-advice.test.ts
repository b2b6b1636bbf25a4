/** A real Delve is told to debug as it does on a Mac, through `debugserver`. So these are its own words. */
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { Delve } from "../../../../src/features/go-lab/debugging/delve.ts";
import { withMacAdvice } from "../../../../src/features/go-lab/debugging/mac-advice.ts";
import { findDelve, findGo } from "../../../../src/features/go-lab/index.ts";

const skip = process.platform !== "linux" && "elsewhere, Delve may find Apple's own debugserver";

/** Launches a program. The PATH holds nothing but a `debugserver` with this script, if there is one. */
async function launch(t: TestContext, debugserver?: string): Promise<unknown> {
  const found = await findDelve((await findGo()) ?? assert.fail("there is no Go on this machine"));
  if (found.kind !== "found") assert.fail(found.text);
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-mac-"));
  t.after(() => rm(folder, { recursive: true }));
  if (debugserver !== undefined) {
    await writeFile(join(folder, "debugserver"), `#!/bin/sh\n${debugserver}\n`, { mode: 0o755 });
  }
  const { path } = found;
  const delve = await Delve.start({ path, folder, environment: { PATH: folder }, onOutput() {} });
  t.after(() => delve.close(() => {}));
  return await delve.request("launch", { mode: "exec", program: path, backend: "lldb" });
}

test("without a debugserver, the user learns how to install Xcode's tools", { skip }, async (t) => {
  await assert.rejects(launch(t), /could not launch process: .* xcode-select --install$/);
});

test("if debugserver ends at once, the user learns about developer mode", { skip }, async (t) => {
  await assert.rejects(launch(t, "exit 0"), /stub exited .*DevToolsSecurity -enable.*_developer/);
});

test("the words that Delve uses only on a Mac get advice too, and other errors get none", () => {
  const ofMac =
    "Failed to launch: could not launch process: debugserver or lldb-server not found: install Xcode's command line tools or lldb-server";
  assert.match(withMacAdvice(ofMac), /xcode-select --install$/);
  const other = "Failed to launch: could not launch process: not an executable file";
  assert.equal(withMacAdvice(other), other);
});
