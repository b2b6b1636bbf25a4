import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { findGo } from "../../../../src/features/go-lab/index.ts";

test("our Go files are formatted as gofmt does it", async () => {
  const go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const options = { cwd: join(import.meta.dirname, "../../../.."), encoding: "utf8" } as const;
  const gofmt = join(execFileSync(go, ["env", "GOROOT"], options).trim(), "bin", "gofmt");
  const unformatted = execFileSync(gofmt, ["-l", "src", "test/features/go-lab/recorder"], options);
  assert.equal(unformatted, "", `run gofmt -w on these files:\n${unformatted}`);
});
