import assert from "node:assert/strict";
import { test } from "node:test";
import { noContradiction } from "../../../../src/rules/checks/no-contradiction.ts";
import { findingsOf, n1, n2 } from "./traces.ts";

test("a node that stops because it contradicts itself is found, with what did not hold", () => {
  const claim = "one leader per term";
  const lines = [n1.starts(), n1.contradictsItself(claim), n2.contradictsItself(claim)];
  assert.deepEqual(findingsOf(noContradiction, ...lines), [
    {
      text: "n1 stopped because it violated an invariant: one leader per term.",
      at: 1,
      because: [],
    },
  ]);
});

test("a node may crash, or stop because its disk fails", () => {
  assert.deepEqual(
    findingsOf(noContradiction, n1.starts(), n1.crashes(), n2.starts(), n2.losesDisk()),
    [],
  );
});
