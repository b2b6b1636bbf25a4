import assert from "node:assert/strict";
import { test } from "node:test";
import { writeFinding } from "../../../../src/commands/cluster/write-finding.ts";
import { findingOf } from "../../../support/findings.ts";
import { events, format } from "../../views/presenter/faulty-cluster.ts";

test("a finding is written with the events that prove it, one line each, and what it leads to", () => {
  const lines: string[] = [];
  const channel = { error: (text: string | Error) => void lines.push(String(text)) };
  const [first, second] = events.filter(({ kind }) => kind === "roleChanged");
  assert(first && second);
  const text = "n1 and n2 both lead term 1.";
  writeFinding(channel, findingOf("election-safety", text, second, [first]), format);
  const [head, ...proof] = lines.join("\n").split("\n");
  assert.match(proof.pop() ?? "", /Why it matters \(§5\.2\): Two leaders would /);
  assert.match(head ?? "", /election-safety.*node1 and node2 both lead term 1/);
  assert.equal(proof.length, 2);
  assert.match(proof[0] ?? "", new RegExp(`event ${first.seq}, at [\\d.]+ s: node\\d becomes`));
});
