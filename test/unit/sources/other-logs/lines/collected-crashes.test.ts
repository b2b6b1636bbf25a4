import assert from "node:assert/strict";
import { test } from "node:test";
import { clustersIn } from "../../../../../src/sources/other-logs/runs/clusters.ts";
import { successionOf } from "../../../../../src/sources/other-logs/leaders/leaderships.ts";
import { a, b, etcd, foundIn, logsOf, wins } from "../log-builders.ts";

const prefixes: Readonly<Record<string, (name: string) => string>> = {
  kubectl: (name) => `[pod/${name}/app] `,
  Compose: (name) => `${name}  | `,
  "the journal": (name) => `Mar 02 10:00:05 host ${name}[71]: `,
};

for (const [collector, prefixOf] of Object.entries(prefixes)) {
  const afterPanicOf = (name: string) => {
    const lines = [
      ...wins(1, a, 2, b).map((line) => prefixOf("etcd-1") + line),
      prefixOf("etcd-2") + etcd(2, `raft.node: ${b} elected leader ${a} at term 2`),
      `${prefixOf(name)}panic: runtime error: index out of range`,
    ];
    const ends = clustersIn(logsOf({ "all.log": lines })).flatMap((cluster) =>
      successionOf(cluster).leaderships.map(({ end }) => end.kind),
    );
    const errors = foundIn({ "all.log": lines }).filter(({ severity }) => severity === "error");
    return { errors: errors.length, mayHaveEnded: ends.includes("unclear") };
  };

  test(`behind the prefix of ${collector}, a panic is that of the process that printed it`, () => {
    assert.deepEqual(afterPanicOf("etcd-1"), { errors: 1, mayHaveEnded: true });
    assert.deepEqual(afterPanicOf("etcd-2"), { errors: 1, mayHaveEnded: false });
    assert.deepEqual(afterPanicOf("web-1"), { errors: 0, mayHaveEnded: false });
  });
}
