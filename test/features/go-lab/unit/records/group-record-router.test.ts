import assert from "node:assert/strict";
import { test } from "node:test";
import { GroupRecordRouter } from "../../../../../src/features/go-lab/records/group-record-router.ts";
import type { RawHappening } from "../../../../../src/features/go-lab/records/records.ts";

const data = { stream: "", number: 0, bytes: Buffer.from("state"), runs: [0, 5] };

function control(method: string, ...values: readonly string[]): RawHappening {
  return { kind: "control", method, values };
}

/** Node 1 of a group of two servers begins this life. Its ends have the names `LIFE-0` and `LIFE-1`. */
function start(life: number, servers: string, isEmpty = true): readonly RawHappening[] {
  const names = servers.split(" ");
  const ends = names.map((_, at) => `${life}-${at}`);
  const connects = names.map((server, at) => control("Connect", `${life}-${at}`, server));
  return [...connects, { kind: "member", life, node: 1, isEmpty, ends }];
}

/** What the groups get because of the last record. */
function sorted(...records: readonly RawHappening[]) {
  const groups = new GroupRecordRouter("100", true);
  return records.map((record) => groups.take({ ...record, process: 1, micros: 0 })).at(-1);
}

const servers = "server-100-0 server-100-1";
const saved = (life: number): RawHappening => ({ kind: "saved", node: life, data });

test("the order of a node's ends gives the servers their numbers, whatever their names are", () => {
  assert.deepEqual(sorted(...start(1, "ctlr-5 ctlr-0"), control("DeleteServer", "ctlr-5")), [
    { group: "controller", happening: control("DeleteServer", "0") },
  ]);
});

test("a save belongs to the group and the node of its life", () => {
  const lives = [...start(7, servers), ...start(8, "server-101-0 server-101-1")];
  assert.deepEqual(sorted(...lives, saved(7)), [{ group: "100", happening: saved(1) }]);
});

test("what a crashed node still saves is left out, also after its restart", () => {
  const crashed = [...start(1, servers), control("DeleteServer", "server-100-1")];
  assert.deepEqual(sorted(...crashed, saved(1)), []);
  assert.deepEqual(sorted(...crashed, ...start(2, servers), saved(1)), []);
});

test("a call of the service is no message of Raft, even through the ends of a node", () => {
  const call = (method: string): RawHappening => ({
    kind: "call",
    id: 1,
    end: "1-0",
    method,
    data,
  });
  assert.equal(sorted(...start(1, servers), call("Raft.AppendEntries"))?.length, 1);
  assert.deepEqual(sorted(...start(1, servers), call("KVServer.PutAppend")), []);
});

test("a group that is made again with empty disks has not forgotten its state", () => {
  const before = [...start(1, servers), saved(1)];
  assert.equal(sorted(...before, ...start(2, servers, false), saved(2))?.length, 1);
  assert.deepEqual(sorted(...before, ...start(2, servers), saved(2)), []);
});
