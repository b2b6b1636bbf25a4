import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import {
  blankCommentsAndStrings,
  goFunctionsIn,
} from "../../../../../src/features/go-lab/lab/go-source.ts";
import {
  patchHarness,
  patchNetwork,
  patchPersister,
} from "../../../../../src/features/go-lab/instrument/patch.ts";

const lab = join(import.meta.dirname, "../../recorder/lab");
const network = await readFile(join(lab, "labrpc/labrpc.go"), "utf8");

test("functions are found by their headers, and comments and strings do not count", () => {
  const code = blankCommentsAndStrings(
    `
// func no() {
/* func neither() { */
func (rn *Network) one(a, b int, c map[string]interface{}) (x interface{}, err error) {
	s := "}" + QUOTE{QUOTE + string('{')
}
func two() interface{} { return 1 }
`.replaceAll("QUOTE", "`"),
  );
  const found = goFunctionsIn(code).map(({ self, type, name, parameters, body, end }) => {
    const types = parameters.map((parameter) => `${parameter.name} ${parameter.type}`);
    return [self, type, name, types.join(", "), code.charAt(body), code.charAt(end)];
  });
  assert.deepEqual(found, [
    ["rn", "Network", "one", "a int, b int, c map[string]interface{}", "{", "}"],
    [undefined, undefined, "two", "", "{", "}"],
  ]);
});

test("every line of the lab keeps its line number and its text", async () => {
  const files = [
    [network, await patchNetwork(network)],
    ...(await Promise.all(
      (["config.go", "persister.go"] as const).map(async (name) => {
        const text = await readFile(join(lab, "raft", name), "utf8");
        const patch = name === "config.go" ? patchHarness : patchPersister;
        return [text, patch(text, "standin")] as const;
      }),
    )),
  ] as const;
  for (const [text, { text: patched = "", missing }] of files) {
    assert.deepEqual(missing, []);
    const lines = patched.split("\n");
    for (const [at, line] of text.split("\n").entries()) {
      let from = 0;
      const isKept = line.split("").every((character) => {
        from = (lines[at] ?? "").indexOf(character, from) + 1;
        return from > 0;
      });
      assert(isKept, `line ${at + 1}: ${lines[at]}`);
    }
  }
});

test("a missing function is reported, and the rest is recorded", async () => {
  const { text, missing } = await patchNetwork(network.replaceAll("Enable(", "SwitchOn("));
  assert.match(text ?? "", /raftlabCall\(rn, req\)/);
  assert.deepEqual(missing, [
    "Links that the tester cuts are not recorded: labrpc.go has no function Enable.",
  ]);
});

test("an empty snapshot is not recorded if the persister may keep the old one", () => {
  const saving = (body: string) => {
    const text = `package raft\nfunc (ps *Persister) Save(state []byte, snap []byte) {\n${body}\n}`;
    return patchPersister(text, "m").text ?? "";
  };
  assert.match(saving("ps.snap = snap"), /; raftlab\.RaftLabSaveSnapshot\(ps, snap\);/);
  assert.match(
    saving("if snap != nil {\nps.snap = snap\n}"),
    /if len\(snap\) > 0 \{ raftlab\.RaftLabSaveSnapshot\(ps, snap\) \}/,
  );
});

test("a file that is not from the lab gets no recorder", async () => {
  const { text, missing } = await patchNetwork("package labrpc\n\nfunc Other() {}\n");
  assert.equal(text, undefined);
  assert.equal(missing.length, 1);
  assert.equal(patchPersister("package raft\n", "m").text, undefined);
});
