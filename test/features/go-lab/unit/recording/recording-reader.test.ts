import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { Finding } from "../../../../../src/rules/index.ts";
import { RecordingReader } from "../../../../../src/features/go-lab/recording/recording-reader.ts";
import { RecordDecoder } from "../../../../../src/features/go-lab/records/records.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";

/**
 * A recording of `TestBasicAgree2B` in test/features/go-lab/recorder/lab. The nodes did not save the entries that they
 * took.
 */
const recording = await readFile(
  join(import.meta.dirname, "../../../../fixtures/recordings/entries-not-saved.bin"),
);

function read(bytes: Buffer, pieceLength: number) {
  const events: TraceEvent[] = [];
  const findings: Finding[] = [];
  const reader = new RecordingReader({
    onEvent: (event) => events.push(event),
    onFinding: (finding) => findings.push(finding),
    verdictOf: () => "",
  });
  for (let at = 0; at < bytes.length; at += pieceLength) {
    for (const _ of reader.take(Buffer.from(bytes.subarray(at, at + pieceLength))));
  }
  reader.end(null);
  const { missing, messages, coverage } = reader;
  return { events, findings, missing, messages, coverage };
}

const whole = read(recording, recording.length);

test("a recording becomes a trace with the test, its nodes, their messages and applied entries", () => {
  const { events, missing, messages } = whole;
  assert.deepEqual(missing, []);
  assert(messages > 10);
  assert.deepEqual(events[0], {
    seq: 0,
    time: 0,
    node: null,
    kind: "testBegan",
    name: "TestBasicAgree2B",
  });
  const appeared = events.filter(({ kind }) => kind === "appeared");
  assert.deepEqual(
    appeared.map(({ node }) => node),
    ["n0", "n1", "n2"],
  );
  const applied = events.flatMap((event) => (event.kind === "applied" ? event.entries : []));
  const commands = applied.map((entry) => (entry.kind === "command" ? entry.command : ""));
  assert.deepEqual([...new Set(commands)], ["101", "102", "103", "104", "105"]);
  assert.equal(events.at(-1)?.kind, "testEnded");
});

test("a message has the student's names beside the paper's, and arrives after it was sent", () => {
  const sent = whole.events.find((event) => event.kind === "sent");
  assert(sent?.kind === "sent");
  assert.equal(sent.message.kind, "RequestVote");
  assert.equal(sent.original?.method, "RequestVote");
  assert.deepEqual(sent.original.fields[0], ["Term", "1"]);
  assert(sent.arrival !== null && sent.arrival >= sent.time);
});

test("a finding reports entries that were not saved, and names the handler", () => {
  const [first] = whole.findings;
  assert.equal(first?.code, "entries-are-saved");
  assert.equal(first.method, "AppendEntries");
  assert.equal(first.certainty, "proved");
  assert.match(
    first.text,
    /^node \d says that it holds entry 1 from node \d, but it has saved only/,
  );
  assert.equal(first.at.kind, "sent");
});

test("the result does not depend on the length of the pieces", () => {
  for (const length of [1000, 77]) assert.deepEqual(read(recording, length), whole);
});

test("a damaged recording is read up to the damage", () => {
  const damaged = Buffer.from(recording);
  damaged.fill(0, recording.length / 2);
  const { events, missing, coverage } = read(damaged, 1000);
  assert(events.length > 10 && events.length < whole.events.length);
  assert.match(missing.join(), /damaged/);
  assert.deepEqual(coverage.judged, []);
});

test("a recording that was read whole has no rule that could not be checked", () => {
  const { unjudged, unread, judged, exercised } = whole.coverage;
  assert.deepEqual([unjudged, unread, exercised.commits], [[], [], 5]);
  assert(judged.includes("entries-are-saved"));
});

test("what cannot be decoded is counted and quoted, and the rules that miss it report nothing", () => {
  const names = { call: /^request of/, answered: /^reply of/, saved: /^saved state/ };
  for (const [kind, name] of Object.entries(names)) {
    const findings: Finding[] = [];
    const onFinding = (finding: Finding) => findings.push(finding);
    const reader = new RecordingReader({ onEvent() {}, onFinding, verdictOf: () => "" });
    let isFirst = true;
    for (const record of new RecordDecoder().take(Buffer.from(recording))) {
      if (isFirst && record.kind === kind && "data" in record) {
        reader.takeRecord({ ...record, data: { ...record.data, bytes: Buffer.from("no gob") } });
        isFirst = false;
      } else reader.takeRecord(record);
    }
    reader.end(null);
    const { unread, unjudged } = reader.coverage;
    assert.deepEqual([findings, unread.map(({ count }) => count)], [[], [1]], kind);
    assert.match(unread[0]?.name ?? "", name);
    assert.match(unread[0]?.example ?? "", /6e6f20676f62$/);
    assert(unjudged[0]?.rules.includes("entries-are-saved"), kind);
  }
});

test("if a handler runs for a request that was left out, the rules that rebuild logs are not checked", () => {
  const findings: Finding[] = [];
  const onFinding = (finding: Finding) => findings.push(finding);
  const reader = new RecordingReader({ onEvent() {}, onFinding, verdictOf: () => "" });
  for (const record of new RecordDecoder().take(Buffer.from(recording))) {
    const isLeftOut = record.kind === "call" && record.id === 2;
    reader.takeRecord(isLeftOut ? { ...record, end: "unknown" } : record);
  }
  reader.end(null);
  const [gap] = reader.coverage.unjudged;
  assert.deepEqual(findings, []);
  assert.match(gap?.text ?? "", /handlers have run more often/);
  assert(gap?.rules.includes("entries-are-saved"));
});

test("a recording that is cut keeps what was read, and its last test does not get a later test's failure", () => {
  const events: TraceEvent[] = [];
  const onEvent = (event: TraceEvent) => events.push(event);
  const reader = new RecordingReader({ onEvent, onFinding() {}, verdictOf: () => undefined });
  const half = Math.floor(recording.length / 2);
  for (const _ of reader.take(Buffer.from(recording.subarray(0, half))));
  reader.cut("Stopped.");
  for (const _ of reader.take(Buffer.from(recording.subarray(half))));
  reader.end("FAIL");
  assert(events.length > 10 && events.every(({ kind }) => kind !== "testEnded"));
  assert.deepEqual([reader.missing, reader.coverage.judged], [["Stopped."], []]);
});

test("a flood ends the reading, and its test fails with the tester's words", () => {
  class Flooded extends RecordingReader {
    override get messages(): number {
      return 20_000 * super.messages;
    }
  }
  const events: TraceEvent[] = [];
  const onEvent = (event: TraceEvent) => events.push(event);
  const reader = new Flooded({ onEvent, onFinding() {}, verdictOf: () => "no leader" });
  for (const _ of reader.take(Buffer.from(recording)));
  reader.end("FAIL");
  assert.equal(reader.coverage.exercised.requests, 1);
  assert.equal(reader.cutTest?.test, "TestBasicAgree2B");
  assert.match(reader.cutTest.why, /sends without sleeping/);
  const last = events.at(-1);
  assert(last?.kind === "testEnded");
  assert.deepEqual([last.outcome, last.text], ["failed", "no leader"]);
});
