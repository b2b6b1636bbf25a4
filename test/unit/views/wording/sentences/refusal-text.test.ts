import assert from "node:assert/strict";
import { test } from "node:test";
import type { Refusal } from "../../../../../src/trace/index.ts";
import { refusalText } from "../../../../../src/views/wording/sentences/refusal-text.ts";
import { format } from "../../presenter/faulty-cluster.ts";

test("a refusal says what to do about it where something can be done", () => {
  const refusals: readonly (readonly [Refusal, RegExp])[] = [
    [{ kind: "notRunning", node: "n1" }, /node1 is not running\. Restart it/],
    [{ kind: "alreadyRunning", node: "n1" }, /node1 is already running/],
    [{ kind: "noLeader" }, /^There is no leader to accept the request\.$/],
    [{ kind: "unknownNode", node: "n9" }, /no node n9/],
    [{ kind: "tooLong", limit: 65_536 }, /limit is 65536 characters/],
    [{ kind: "badSpeed", slowest: 0.01, fastest: 100 }, /between 0\.01 and 100/],
    [{ kind: "linkIsCut", from: "n1", to: "n2" }, /from node1 to node2 is already cut/],
  ];
  for (const [reason, text] of refusals) assert.match(refusalText(reason, format), text);
});
