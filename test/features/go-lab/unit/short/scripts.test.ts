import assert from "node:assert/strict";
import { test } from "node:test";
import { parseFaultScript, scriptText } from "../../../../../src/features/go-lab/request/script.ts";
import { parseSeed, seedText } from "../../../../../src/features/go-lab/request/seed.ts";
import { generateScript } from "../../../../../src/features/go-lab/short/generate-script.ts";
import { sharesLocks } from "../../../../../src/features/go-lab/short/shared-locks.ts";
import { parseTesterContract } from "../../../../../src/features/go-lab/short/tester-contract.ts";

function scriptsWith(hasCrashes: boolean, hasSnapshots: boolean) {
  return Array.from({ length: 500 }, (_, number) =>
    generateScript(number, { hasCrashes, hasSnapshots }),
  );
}

test("a seed carries its whole script", () => {
  for (const script of scriptsWith(true, true)) {
    const text = `17-k3f9-RaftLabShort-${scriptText(script)}`;
    const seed = parseSeed(text) ?? assert.fail(text);
    assert.deepEqual(
      [seedText(seed), seed.faults, parseFaultScript(seed.script ?? "")],
      [text, "harsh", script],
    );
  }
});

test("a seed with a script that cannot be played is refused", () => {
  for (const script of ["wS1", "N4w", "N33", "N3wN5", "N3x", "N3S999999", "N3_"]) {
    assert.equal(parseSeed(`17-k3f9-RaftLabShort-${script}`), undefined, script);
  }
  assert.equal(parseSeed("17-k3f9-Rejoin3B-N3w"), undefined);
  assert.equal(parseSeed("17r-k3f9-RaftLabShort-N3w"), undefined);
});

test("scripts have no crash and no snapshot while these parts are not written", () => {
  const used = (hasCrashes: boolean, hasSnapshots: boolean) => {
    const kinds = new Set<string>(
      scriptsWith(hasCrashes, hasSnapshots)
        .flat()
        .map(({ kind }) => kind),
    );
    return ["crash", "restart", "snapshots"].filter((kind) => kinds.has(kind));
  };
  assert.deepEqual(used(false, false), []);
  assert.deepEqual(used(true, false), ["crash", "restart"]);
  assert.deepEqual(used(true, true), ["crash", "restart", "snapshots"]);
});

test("the contract is read from the tester's code, and not from its comments", () => {
  const code = [
    "ch := make(chan raftapi.ApplyMsg, 20)",
    "if node.CondInstallSnapshot(term, index, data) {}",
    "if m.CommandIndex != c.applied[i]+1 {}",
    "go c.nodes[i].Snapshot(index, data)",
  ];
  assert.deepEqual(Object.values(parseTesterContract(code.join("\n"))), [
    20,
    true,
    true,
    true,
    true,
  ]);
  const comments = code.map((line) => `// ${line}\n`).join("");
  assert.deepEqual(Object.values(parseTesterContract(comments)), [0, false, false, false, false]);
});

test("a send may block during Snapshot only if the tester's reader of applyCh calls it itself", () => {
  const [call, loop] = ["rf.Snapshot(index, data)", "for m := range applyCh {"];
  const contracts = [
    `func read() {\n${loop}\n${call}\n}\n}`,
    `func start() {\ngo func() {\n${loop}\n${call}\n}\n}()\n}`,
    `func read() {\n${loop}\ngo func(index int) {\n${call}\n}(1)\n}\n}`,
    `func read() {\n${loop}\ngo take()\n}\n}\nfunc take() {\n${call}\n}`,
  ].map(parseTesterContract);
  assert.deepEqual(
    contracts.map(({ buffer, snapshotsAside }) => `${buffer} ${snapshotsAside}`),
    ["0 false", "0 false", "0 true", "1000 false"],
  );
});

test("only a lock or a channel of the whole package is shared between the nodes", () => {
  const texts = [
    "var once sync.Once",
    "var (\n\tlines = make(chan string)\n)",
    "var n int\nfunc f() {\n\tvar mu sync.Mutex\n}",
  ];
  assert.deepEqual(texts.map(sharesLocks), [true, true, false]);
});
