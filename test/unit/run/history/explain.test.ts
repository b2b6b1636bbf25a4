import assert from "node:assert/strict";
import { test } from "node:test";
import type { History } from "../../../../src/run/history/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import { explainStep } from "../../../../src/views/wording/narrator/long/explain-step.ts";
import { historyOf, simulateRun } from "./runs.ts";

// Tests the explanations of events, each asked of the run to which the event belongs.

const runs = Array.from({ length: caseCount(16) }, (_, at) => {
  const { events } = simulateRun(at + 1, 60, at % 2 === 1);
  return { events, history: historyOf(events), where: `simulateRun(${at + 1})` };
});

function textsOf(history: History, { seq }: TraceEvent): readonly string[] {
  const step = history.stepBehind(seq + 1);
  return step === undefined ? [] : explainStep(step).map(({ text }) => text);
}

test("a refusal is explained by the step that it was decided in, however late it left the node", () => {
  let [refused, late] = [0, 0];
  for (const { events, history, where } of runs) {
    for (const event of events) {
      if (event.kind !== "sent" || event.message.kind !== "RequestVoteReply") continue;
      const { from, to, voteGranted } = event.message;
      const texts = textsOf(history, event);
      const start = voteGranted ? `${from} votes for ${to} ` : `${from} refuses to vote for ${to}`;
      const at = `${where}, event ${event.seq}: ${texts.join(" ")}`;
      assert(
        texts.some((text) => text.startsWith(start)),
        at,
      );
      if (!voteGranted) refused++;
      // A disk had to finish a write in between, which is its own step.
      if (events.slice(event.seq - 2, event.seq).some(({ kind }) => kind === "saved")) late++;
    }
  }
  assert(refused > 10 && late > 10, `${refused} refusals, ${late} behind a disk`);
});

test("what a step changed is explained as the input that did", () => {
  const changes = ["termChanged", "roleChanged", "voted", "truncated", "committed"];
  let compared = 0;
  for (const { events, history, where } of runs) {
    for (const event of events.filter(({ kind }) => changes.includes(kind))) {
      const input = events.findLast(
        ({ seq, node, kind }) =>
          seq < event.seq &&
          node === event.node &&
          ["received", "woke", "timedOut", "saved", "requested"].includes(kind),
      );
      assert(input !== undefined);
      const texts = textsOf(history, event);
      assert(texts.length > 0, `${where}, event ${event.seq}`);
      assert.deepEqual(texts, textsOf(history, input), `${where}, event ${event.seq}`);
      if (++compared % 50 === 0) break;
    }
  }
  assert(compared > 50, `only ${compared}`);
});

test("births, deaths, writes to the disk and what users do have no rule behind them", () => {
  const plain = new Set(["started", "crashed", "saving", "applied", "linkCut", "linkHealed"]);
  let asked = 0;
  for (const { events, history } of runs) {
    for (const event of events.filter(({ kind }) => plain.has(kind)).slice(0, 60)) {
      assert.deepEqual(textsOf(history, event), [], event.kind);
      asked++;
    }
  }
  assert(asked > 100);
});

test("what is asked of the past leaves every moment as it was", () => {
  const { events } = simulateRun(3);
  const [asked, other] = [historyOf(events), historyOf(events)];
  for (let seq = events.length; seq > 0; seq -= 37) {
    const step = asked.stepBehind(seq);
    assert.deepEqual(asked.moment(seq), other.moment(seq));
    assert.deepEqual(asked.stepBehind(seq), step);
  }
});

test("what is forgotten, or has not happened, is not explained", () => {
  const { events } = simulateRun(3, 400);
  const history = historyOf(events, 600);
  assert(history.start.seq > 0);
  assert.equal(history.stepBehind(history.start.seq), undefined);
  assert.equal(history.stepBehind(events.length + 1), undefined);
  const kept = events.slice(history.start.seq);
  assert(kept.some((event) => textsOf(history, event).length > 0));
});
