import assert from "node:assert/strict";
import { test } from "node:test";
import {
  defaultWorkerCount,
  realTimeWorkerCount,
} from "../../../../../src/features/go-lab/search/worker-count.ts";

const large = { cpus: 16, memoryMegabytes: 32_768, isElectron: false };

test("with enough memory, a search uses every CPU, and half of them in real time", () => {
  assert.equal(defaultWorkerCount(large), 16);
  assert.equal(realTimeWorkerCount(large), 8);
});

test("sixteen CPUs with 4 GB get four workers, also in real time", () => {
  const small = { ...large, memoryMegabytes: 4096 };
  assert.equal(defaultWorkerCount(small), 4);
  assert.equal(realTimeWorkerCount(small), 4);
});

test("desktop VS Code gets six workers at most, however much memory the computer has", () => {
  assert.equal(defaultWorkerCount({ ...large, isElectron: true }), 6);
});

test("the smallest computer still gets a worker", () => {
  assert.equal(defaultWorkerCount({ ...large, memoryMegabytes: 256 }), 1);
  assert.equal(realTimeWorkerCount({ ...large, cpus: 1 }), 1);
});

test("the limit of a container counts, and no limit is not taken for no memory", (context) => {
  const limit = context.mock.method(process, "constrainedMemory", () => 2 ** 64);
  const unlimited = defaultWorkerCount();
  limit.mock.mockImplementation(() => 0);
  assert.equal(defaultWorkerCount(), unlimited);
  limit.mock.mockImplementation(() => 2 ** 30);
  assert.equal(defaultWorkerCount(), 1);
});
