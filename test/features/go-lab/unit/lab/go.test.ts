import assert from "node:assert/strict";
import { test } from "node:test";
import { goTooOldNotices } from "../../../../../src/features/go-lab/running/go-environment.ts";
import { acceptsGoModVersion } from "../../../../../src/features/go-lab/lab/go.ts";
import { TesterOutput } from "../../../../../src/features/go-lab/output/tester-output.ts";

test("a Go before 1.21 tries a lab that asks for up to 1.21, and a later Go tries no newer lab", () => {
  const asked = ["1.16", "1.20", "1.21", "1.21.5", "1.22", "1.99"];
  const triedBy = (version: string) => asked.filter((each) => acceptsGoModVersion(version, each));
  assert.deepEqual(triedBy("1.15.2"), []);
  assert.deepEqual(triedBy("1.19.8"), ["1.16", "1.20", "1.21"]);
  assert.deepEqual(triedBy("1.21.0"), ["1.16", "1.20", "1.21"]);
  assert.deepEqual(triedBy("1.22.4"), ["1.16", "1.20", "1.21", "1.21.5", "1.22"]);
});

test("if an older Go has tried and the build has failed, the version is named", () => {
  const of = (note: string) => {
    const output = new TesterOutput();
    output.add(`# lab/raft\n./raft.go:9:2: undefined: min\n${note}FAIL\tlab/raft [build failed]\n`);
    return goTooOldNotices(output.exitOutput).join();
  };
  assert.match(of("note: module requires Go 1.21\n"), /this lab asks for Go 1\.21, and this Go is/);
  assert.equal(of(""), "");
});
