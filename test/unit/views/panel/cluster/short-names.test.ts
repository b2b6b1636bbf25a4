import assert from "node:assert/strict";
import { test } from "node:test";
import { shortNames } from "../../../../../src/views/panel/cluster/short-names.ts";

const cases: readonly (readonly [readonly string[], readonly string[]])[] = [
  [
    ["node1", "node2", "node12"],
    ["1", "2", "12"],
  ],
  [
    ["10.0.0.101:8300", "10.0.0.102:8300"],
    ["101", "102"],
  ],
  [
    ["etcd-a.example.com", "etcd-b.example.com"],
    ["a", "b"],
  ],
  [
    ["127.0.0.1:8001", "127.0.0.1:8002"],
    ["8001", "8002"],
  ],
  [
    ["alpha", "albert"],
    ["alpha", "albert"],
  ],
  [
    ["8e9e05c52164694d", "8e1bc3c398fb3c14"],
    ["8e9e05c52164694d", "8e1bc3c398fb3c14"],
  ],
  [
    ["srv", "srv-b"],
    ["srv", "srv-b"],
  ],
  [["10.0.0.1:8300"], ["10.0.0.1:8300"]],
  [[], []],
];

for (const [names, short] of cases) {
  test(`short names of ${names.join(", ") || "no nodes"}`, () => {
    assert.deepEqual([...shortNames(names).values()], short);
  });
}
