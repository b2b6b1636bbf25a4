import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { patchNetwork } from "../../../../../src/features/go-lab/instrument/patch.ts";
import {
  harshNetworkFor,
  withHarshFaults,
} from "../../../../../src/features/go-lab/virtual/harsh-network.ts";

const root = join(import.meta.dirname, "../../recorder/lab");
const network = await readFile(join(root, "labrpc", "labrpc.go"), "utf8");

async function recorded(text: string): Promise<string> {
  return (await patchNetwork(text)).text ?? assert.fail("the recorder does not fit");
}

test("a request is recorded before the harsh faults meet it, and each reply passes through them", async () => {
  const text = withHarshFaults(await recorded(network)) ?? "";
  assert.match(text, /raftlabCall\(rn, req\); if raftlabLoses\(rn, req\) \{/);
  assert.doesNotMatch(text, /replyCh <- (?!raftlabHarshReply\()/);
  assert.equal(text.split("\n").length, (await recorded(network)).split("\n").length);
});

test("a network with other fields gets no harsh faults", async () => {
  assert.equal(withHarshFaults(await recorded(network.replaceAll("enabled", "isOn"))), undefined);
});

test("a network without the recorder gets no harsh faults, and the user is told", async () => {
  const { replaced, missing } = await harshNetworkFor({ root }, {}, "unused");
  assert.deepEqual(replaced, {});
  assert.match(missing.join(), /only the tester's own faults/);
});
