import assert from "node:assert/strict";
import { test } from "node:test";
import {
  explainMinorityResponse,
  explainWaitingCall,
  requestHistoryOf,
  servingGroupsText,
  type RequestAttempt,
  type ServiceGroup,
  type ServiceRequest,
} from "../../../../../src/features/go-lab/service/index.ts";

const led = { node: 0, time: 100, term: 1, isLeader: true };
const successor = { node: 1, time: 1500, term: 2, isLeader: true };
const steppedDown = { node: 0, time: 2000, term: 2, isLeader: false };

/** Node 0 has made a Put entry 2 at 1 s. The test fails at 5 s. `applied` is the command at index 2, if any. */
function put(
  turns: ServiceGroup["turns"],
  applied?: string,
  more: Partial<RequestAttempt> = {},
  name = "",
) {
  const committed = new Map([[1, "{first}"]]);
  if (applied !== undefined) committed.set(2, applied);
  const group = { name, proposed: new Map(), committed, snapshots: new Set<number>(), turns };
  const entries = [{ index: 2, term: 1, command: "{own}", request: undefined, isSure: true }];
  const life = { since: 0, applied: new Map(), loads: [] };
  const attempt = {
    id: 1,
    number: 1,
    group,
    node: 0,
    time: 1000,
    fields: () => "",
    life,
    entries,
    ...more,
  };
  const request: ServiceRequest = {
    clerk: 1,
    method: "Put",
    values: ["k", "v"],
    time: 1000,
    order: 0,
    goroutine: 7,
    attempts: [attempt],
    omitted: 0,
  };
  return request;
}

const historyOf = (...requests: readonly ServiceRequest[]) => ({
  requests,
  end: 5000,
  hasStarts: true,
});

/** The words after the name of the call, and whom they blame. */
function said(requests: readonly ServiceRequest[], awaitsShutdown = false) {
  const found = explainWaitingCall(historyOf(...requests), awaitsShutdown);
  const whose = found?.waitsForRaft ? "Raft" : found?.isAbandoned ? "service" : "open";
  return found && `${whose}: ${found.fact.replace(`clerk 1's Put("k", "v") `, "")}`;
}

const lifeWith = (more: object) => ({ life: { since: 0, applied: new Map(), loads: [], ...more } });
const appliedAt = (time: number) => lifeWith({ applied: new Map([[2, time]]) });
const refused = {
  entries: [],
  reply: { time: 1001, fields: "" },
  returned: { time: 1001, isOk: true },
};

test("a call whose entry another leader has replaced should have ended", () => {
  assert.equal(
    said([put([led, successor], "{other}", appliedAt(3000))]),
    "service: still waits at node 0, although another leader's entry replaced its entry 2 at 3.000 s",
  );
});

test("a call whose entry a snapshot covers should have ended", () => {
  assert.equal(
    said([put([led], "{own}", lifeWith({ loads: [{ time: 3000, index: 9 }] }))]),
    "service: still waits at node 0, although a snapshot covered its entry 2 at 3.000 s",
  );
});

test("the service is not blamed while its node cannot know of the new leader", () => {
  assert.equal(
    said([put([led, successor])]),
    "Raft: still waits at node 0: its entry 2 is not committed",
  );
});

test("the service gets half a second to notice what has become of its entry", () => {
  assert.match(said([put([led], "{own}", appliedAt(4600))]) ?? "", /^Raft: /);
  assert.match(said([put([led, { ...steppedDown, time: 4600 }])]) ?? "", /^Raft: /);
});

test("another command at the index is no replacement without a later leader", () => {
  assert.doesNotMatch(said([put([led], "{changed}", appliedAt(3000))]) ?? "", /replaced|^service/);
});

test("of several calls that wait, the one that the service has abandoned is shown", () => {
  assert.match(
    said([put([led]), put([led, successor, steppedDown])]) ?? "",
    /^service: .* lost its leadership at 2\.000 s/,
  );
});

test("a call on a node that is shut down counts only if the tester waits for it", () => {
  const request = { ...put([led], undefined, lifeWith({ until: 2000 })), clerk: 0 };
  assert.equal(said([request]), undefined);
  assert.match(said([request], true) ?? "", /^service: .* which was shut down at 2\.000 s$/);
});

test("a clerk that all nodes refuse waits for Raft only if no node leads", () => {
  assert.equal(
    said([put([led, steppedDown], undefined, refused)]),
    "Raft: has not returned after 1 try, and no node is known to lead",
  );
  assert.equal(
    said([put([led, successor], undefined, refused)]),
    "open: has not returned after 1 try, and none has become an entry, although node 1 has led since 1.500 s",
  );
});

test("a history says that an attempt has made no entry only if no other call of Start may be its own", () => {
  const stepOf = (more: Partial<RequestAttempt>) => {
    const request = put([led], undefined, { entries: [], ...more });
    return requestHistoryOf(request, historyOf(request)).steps[0]?.text;
  };
  assert.equal(stepOf({}), "at 1.000 s: node 0 got it, and made no entry; it has not replied");
  assert.equal(stepOf({ mayHaveEntry: true }), "at 1.000 s: node 0 got it; it has not replied");
});

test("the groups that have served a key are named in their order", () => {
  const requests = ["100", "100", "101"].map((name, at) => {
    const time = 1000 * (at + 1);
    const request = put(
      [led],
      "{own}",
      { reply: { time, fields: "" }, returned: { time, isOk: true } },
      name,
    );
    return {
      ...request,
      response: { time, order: at, values: [], exit: { file: "", line: 0, statement: 0 } },
    };
  });
  assert.equal(
    servingGroupsText(requests.slice(-1), historyOf(...requests)),
    'The key "k" was served by group 100 from 1.000 s, then by group 101 from 3.000 s.',
  );
});

test("a response without an entry is wrong only if no earlier attempt was committed", () => {
  const causeWith = (applied?: string) => {
    const request = put([led], applied);
    request.attempts.push(...put([led], applied, refused).attempts);
    const response = {
      time: 1001,
      order: 1,
      values: [],
      exit: { file: "", line: 0, statement: 0 },
    };
    return explainMinorityResponse(historyOf({ ...request, response }), "Put")?.cause;
  };
  assert.equal(causeWith(), "node 0 answered this Put, but it became no committed entry");
  assert.equal(causeWith("{own}"), undefined);
});

test("a clerk that keeps calling a group that is gone does not wait for Raft", () => {
  const request = put([led, steppedDown], undefined, refused, "7");
  const { life: _, ...lost } = request.attempts[0] ?? assert.fail();
  request.attempts.push(...Array.from({ length: 10 }, () => lost));
  assert.equal(
    said([request]),
    "open: has not returned after 11 tries, and its last ones have reached no node of group 7",
  );
});
