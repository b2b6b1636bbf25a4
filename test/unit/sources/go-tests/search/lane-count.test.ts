import assert from "node:assert/strict";
import { test } from "node:test";
import {
  laneCount,
  realTimeLaneCount,
} from "../../../../../src/sources/go-tests/search/lane-count.ts";

const large = { processors: 16, memoryMegabytes: 32_768, isElectron: false };

test("with enough memory, a search uses every processor, and half of them in real time", () => {
  assert.equal(laneCount(large), 16);
  assert.equal(realTimeLaneCount(large), 8);
});

test("sixteen processors with 4 GB get four lanes, also in real time", () => {
  const small = { ...large, memoryMegabytes: 4096 };
  assert.equal(laneCount(small), 4);
  assert.equal(realTimeLaneCount(small), 4);
});

test("desktop VS Code gets six lanes at most, however much memory the computer has", () => {
  assert.equal(laneCount({ ...large, isElectron: true }), 6);
});

test("the smallest computer still gets a lane", () => {
  assert.equal(laneCount({ ...large, memoryMegabytes: 256 }), 1);
  assert.equal(realTimeLaneCount({ ...large, processors: 1 }), 1);
});

test("the limit of a container counts, and no limit is not taken for no memory", (context) => {
  const limit = context.mock.method(process, "constrainedMemory", () => 2 ** 64);
  const unlimited = laneCount();
  limit.mock.mockImplementation(() => 0);
  assert.equal(laneCount(), unlimited);
  limit.mock.mockImplementation(() => 2 ** 30);
  assert.equal(laneCount(), 1);
});
