import assert from "node:assert/strict";
import { test } from "node:test";
import { ReportedRun } from "./reported-run.ts";

/** The first paragraph about the first election, if node1 has lost this many elections alone before. */
function toldAfter(lost: number): string {
  const run = new ReportedRun(3, 9).run(100);
  for (const node of ["n2", "n3"]) run.act({ kind: "crash", node });
  for (let count = 0; count < lost; count++) run.act({ kind: "timeOut", node: "n1" }).run(700);
  run.act({ kind: "restart", node: "n2" }).run(100).act({ kind: "timeOut", node: "n1" }).elect();
  const section = run.report().sections.find(({ heading }) => heading === "The first election");
  const [block] = section?.blocks ?? [];
  return block?.kind === "paragraph" ? block.text : assert.fail("there is no paragraph");
}

const loses = (term: number) => `node1 starts an election in term ${term} but does not win.`;
const wins = (term: number) =>
  `node1 starts an election in term ${term} and wins with its own vote and that of node2.`;

test("the first election tells of the elections that failed before it", () => {
  assert.equal(toldAfter(0), wins(1));
  assert.equal(toldAfter(2), `${loses(1)} ${loses(2)} ${wins(3)}`);
});

test("of more than two failed elections, only the last one gets a sentence", () => {
  assert.equal(toldAfter(3), `The first 2 elections fail. ${loses(3)} ${wins(4)}`);
});
