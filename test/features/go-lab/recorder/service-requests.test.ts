/** The diagnosis of a key/value service, with a stand-in that has each usual bug. */
import assert from "node:assert/strict";
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { BuildCache, findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { changedLab, raftFileChanges } from "./changed-lab.ts";

const builds = new BuildCache();
let [root, go] = ["", ""];

before(async () => {
  const found = await findGo();
  assert(found !== undefined, "there is no Go on this machine");
  go = found.path;
  const keeps = `if broken == "keeps-the-snapshot" && rf.lastApplied < rf.start {
    rf.lastApplied = rf.start
    continue
  }\n$&`;
  root = await changedLab(raftFileChanges([["message := ApplyMsg{}", keeps]]), []);
  await cp(join(import.meta.dirname, "kv"), root, { recursive: true });
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

/** `name` has the package and the test. */
async function record(name: string, environment: Readonly<Record<string, string>>) {
  const events: TraceEvent[] = [];
  const [folder = "", run = ""] = name.split(" ");
  const seed = { number: 1, faults: "own", test: run } as const;
  const onEvent = (event: TraceEvent) => void events.push(event);
  const options = { folder: join(root, folder), run, go, seed, environment, onEvent };
  return { ...(await recordTests(options, builds)), events };
}

/** The diagnosis without the numbers that depend on the seed: nodes, times and tries. */
async function diagnosed(name: string, KV_BUG: string, more = {}) {
  const { diagnoses, findings, events } = await record(name, { KV_BUG, ...more });
  const [diagnosis = assert.fail("the test has passed")] = diagnoses;
  const { cause, service } = diagnosis;
  assert.deepEqual([findings, service?.raft], [[], "held"]);
  const plain = (text = "") =>
    text.replaceAll(/\b(node|try) \d+/g, "$1 N").replaceAll(/\d+\.\d{3} s/g, "T");
  const location = cause?.places[0];
  return {
    diagnosis,
    events,
    text: plain(cause?.text),
    place: `${location?.function} ${location?.precision === "exact" ? location.code : ""}`.trim(),
    stories: (service?.requests ?? []).map(({ text, steps }) =>
      [text, ...steps.map((step) => step.text)].map(plain).join("\n"),
    ),
  };
}

const twice = `clerk 1's Get returned a value that has "b;" more than once, although it was appended once: that one Append became entries 2 and 3`;
const skip =
  "When the service applies an entry, it must skip a request that it has executed before";

test("without a check for duplicates, the two entries of one Append are named", async () => {
  const found = await diagnosed("kvraft TestRetry4A", "no check for duplicates");
  assert.deepEqual([found.text, found.place], [`${twice}. ${skip}`, "read"]);
  assert.equal(found.stories.length, 2);
  assert.match(
    found.stories[0] ?? "",
    /^clerk 1's Append\("k", "b;"\) returned \(T to T\)\ntry N at T: node N made it entry 2 in term 1, which was committed; it answered with \{Err: OK, Text: a;b;\}\ntry N at T: node N made it entry 3 /,
  );
  // Each attempt leads to the event of its response, and the diagnosis to that of the wrong one.
  const { service, seq } = found.diagnosis;
  const moments = [...(service?.requests[0]?.steps ?? []).slice(0, 2).map((step) => step.seq), seq];
  assert.deepEqual(
    moments.map((moment = 0) => {
      const event = found.events[moment - 1];
      return event?.kind === "answered" && event.answer;
    }),
    [2, 3, 4].map((index) => ({ kind: "committed", index, term: 1 })),
  );
  const calls = found.events.flatMap((event) => (event.kind === "requested" ? event.requests : []));
  assert.match(calls.at(-1)?.command ?? "", /^\{"Serve":"Slot: k, [^"]*","clerk":1,"try":1\}$/);
});

test("a snapshot between the two entries is named", async () => {
  const { text, place } = await diagnosed(
    "kvraft TestRetryAfterRestart4B",
    "snapshot lacks the table",
  );
  assert.equal(
    text,
    `${twice}, and between them node N loaded a snapshot up to entry 2. Perhaps the snapshot lacks the table of duplicates, or the service does not check for duplicates at all`,
  );
  assert.equal(place, "Save");
});

test("a Get that is answered without the log has become no entry", async () => {
  const cause = "node N answered this Get, but it became no entry. A leader may be cut off";
  const minority = await diagnosed("kvraft TestMinority4A", "reads without the log");
  const stale = await diagnosed("kvraft TestStaleRead4A", "reads without the log");
  const got = `clerk 2's Get("k") returned "a;", although`;
  assert(
    minority.text.startsWith(`${got} it could reach only a minority: ${cause}`),
    minority.text,
  );
  const newer = `clerk 1's Append("k", "b;") returned before it began`;
  assert(stale.text.startsWith(`${got} ${newer}: ${cause}`), stale.text);
  assert.deepEqual([minority.place, stale.place], ["Serve return", "Serve return"]);
});

test("a write that is confirmed with another leader's entry is named at Submit's return", async () => {
  const { text, place } = await diagnosed("kvraft TestLostWrite4A", "takes any entry");
  assert.match(
    text,
    /: node N answered this Append, although another leader had replaced its entry 3\./,
  );
  assert.equal(place, 'Submit return "OK", got.result');
});

test("a retried Put that answers ErrVersion is shown with the Get that reads its value", async () => {
  const {
    text,
    place,
    stories: histories,
  } = await diagnosed("kvraft1 TestPuts4B", "never says ErrMaybe");
  assert.equal(
    text,
    `clerk 1's Put("k", "v10", 10) returned ErrVersion, although clerk 1's Get("k") returned "v10", version 11: try N of this Put was committed as entry 21, and the clerk got the answer to try N. After an attempt that may have taken effect, the clerk must turn ErrVersion into ErrMaybe`,
  );
  assert.deepEqual([place, histories.length], ["Put return reply.Err", 2]);
});

test("a call that listens too late waits for an entry that is applied already", async () => {
  const { text, place } = await diagnosed("kvraft1 TestPuts4B", "listens after Start");
  assert.match(
    text,
    /^clerk 1's Put\("k", "v1", 1\) still waits at node N, although the service there got its entry 3 from applyCh at T\. Perhaps the call began to listen only after Start/,
  );
  assert.equal(place, "Submit select {");
});

test("a call that waits for ever is shown with the moment at which its node stepped down", async () => {
  const { text, place } = await diagnosed("kvraft1 TestHealing4B", "waits for ever");
  assert.match(
    text,
    /^clerk 2's Put\("k", "b", 1\) still waits at node N, which lost its leadership at T, before its entry 3 was committed\./,
  );
  assert.equal(place, "Submit select {");
});

test("a tie is sure through a clerk's own goroutines, and only probable through a queue", async () => {
  const text = async (KV_DISGUISE: string) =>
    (await diagnosed("kvraft TestRetry4A", "no check for duplicates", { KV_DISGUISE })).text;
  assert.equal(await text("another goroutine calls the server"), `${twice}. ${skip}`);
  assert.equal(
    await text("another goroutine calls Start"),
    `${twice} (judging by its key and value). ${skip}`,
  );
});

test("a right service is not reported, in any disguise and whatever the tester says", async () => {
  for (const [name, KV_DISGUISE, KV_COMPLAINT] of [
    ["kvraft TestRetry4A", "another goroutine calls Start", "Get in minority completed"],
    ["kvraft TestRetry4A", "another goroutine calls the server", "Put did not complete"],
    ["kvraft TestRetryAfterRestart4B", "", "history is not linearizable"],
    ["kvraft1 TestPuts4B", "another goroutine calls Start", "history is not linearizable"],
  ] as const) {
    const { diagnosis } = await diagnosed(name, "", { KV_DISGUISE, KV_COMPLAINT });
    assert.deepEqual([diagnosis.cause, diagnosis.complaint.endsWith(KV_COMPLAINT)], [null, true]);
  }
  for (const name of ["kvraft TestLostWrite4A", "kvraft1 TestHealing4B"]) {
    assert.equal((await record(name, {})).exitCode, 0, name);
  }
});

test("a broken rule of Raft comes first, unless the requests show the service's own mistake", async () => {
  const diagnosisWith = async (KV_BUG: string, RAFT_BREAK: string, name: string) =>
    (await record(`kvraft ${name}`, { KV_BUG, RAFT_BREAK })).diagnoses[0];
  const both = await diagnosisWith(
    "no check for duplicates",
    "entries-are-saved",
    "TestRetryAfterRestart4B",
  );
  assert.deepEqual(
    [both?.service?.raft, both?.cause?.check, both?.earlier?.check],
    ["brokenToo", "answers-are-linearizable", "entries-are-saved"],
  );
  const ofRaft = await diagnosisWith("", "majority-holds-committed", "TestLostWrite4A");
  assert.deepEqual(
    [ofRaft?.service?.raft, ofRaft?.cause?.check],
    ["broken", "only-success-is-counted"],
  );
  assert.match(
    ofRaft?.service?.symptom ?? "",
    /^clerk 1's Get\("k"\) returned "a;", although clerk 2's Append/,
  );
});

test("a Raft that keeps a snapshot from its service is suspected, although the snapshot could fill the gap", async () => {
  const diagnosisWith = async (RAFT_BREAK: string) =>
    (await record("kvraft TestLaggard4B", { RAFT_BREAK })).diagnoses[0];
  const [wrong, right] = [await diagnosisWith("keeps-the-snapshot"), await diagnosisWith("")];
  assert.deepEqual([wrong?.service?.raft, right?.service?.raft], ["suspect", "held"]);
  assert.match(
    wrong?.cause?.text ?? "",
    /^node \d applies entry \d+ before the snapshot up to entry/,
  );
});
