import assert from "node:assert/strict";
import { test } from "node:test";
import {
  groupsArgument,
  linkArgument,
  linkFaultArgument,
  messageArgument,
  millisArgument,
  partitionSideArgument,
} from "../../../../src/commands/cluster/fault-arguments.ts";
import {
  parseDelayRange,
  parseLossPercent,
} from "../../../../src/commands/cluster/link-fault-choice.ts";

test("what is not understood counts as not given", () => {
  for (const raw of [undefined, null, 7, "n1", {}, { groups: "n1", nodes: [1], from: "n1" }]) {
    assert.equal(groupsArgument(raw), null);
    assert.equal(partitionSideArgument(raw), null);
    assert.equal(linkArgument(raw), null);
    assert.equal(linkFaultArgument(raw), null);
    assert.equal(millisArgument(raw), null);
  }
  assert.equal(groupsArgument({ groups: [["n1"], [2]] }), null);
  assert.equal(groupsArgument({ groups: [["n1"], []] }), null);
  assert.equal(messageArgument({ message: "7" }), null);
});

test("a program names groups, a link, its fault and a message", () => {
  assert.deepEqual(groupsArgument({ groups: [["n1"], ["n2", "n3"]] }), [["n1"], ["n2", "n3"]]);
  assert.deepEqual(partitionSideArgument({ nodes: ["n1"] }), ["n1"]);
  const link = { from: "n1", to: "n2" };
  assert.deepEqual(linkArgument(link), { ...link, isOneWay: false });
  assert.deepEqual(linkArgument({ ...link, isOneWay: true }), { ...link, isOneWay: true });
  const noDelay = { min: 0, max: 0 };
  assert.deepEqual(linkFaultArgument({ loss: 0.5 }), { delay: noDelay, loss: 0.5 });
  assert.deepEqual(linkFaultArgument({ delay: 9 }), { delay: { min: 9, max: 9 }, loss: 0 });
  const delay = { min: 1, max: 2 };
  assert.deepEqual(linkFaultArgument({ delay, loss: 1 }), { delay, loss: 1 });
  assert.equal(messageArgument(7), 7);
  assert.equal(messageArgument({ message: 7 }), 7);
  assert.equal(millisArgument({ millis: 50 }), 50);
});

test("a delay is typed as one number or two, a loss in per cent", () => {
  assert.deepEqual(parseDelayRange("200"), { min: 200, max: 200 });
  assert.deepEqual(parseDelayRange(" 200 - 800 "), { min: 200, max: 800 });
  for (const text of ["", "x", "800-200", "-5", "1.5", "9999999"]) {
    assert.equal(parseDelayRange(text), undefined, text);
  }
  assert.equal(parseLossPercent("20 %"), 0.2);
  assert.equal(parseLossPercent("0"), 0);
  for (const text of ["", "101", "-1", "half"])
    assert.equal(parseLossPercent(text), undefined, text);
});
