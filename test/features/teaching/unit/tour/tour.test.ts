import assert from "node:assert/strict";
import { test } from "node:test";
import { parseScenario, runScenario } from "../../../../../src/sources/scenario/index.ts";
import {
  tourSources,
  tourTakeaways,
  tourTexts,
} from "../../../../../src/features/teaching/tour/index.ts";
import { beatFacts, type BeatFacts } from "../../../../support/beat-facts.ts";

const beats = (await Promise.all(tourSources().map(beatFacts))).flat();

const [led, crashed] = ["leader follower follower", "down follower follower"];
const twoLeaders = "leader follower follower leader follower";
const upTo130 = "100 130, 100 130, 100 130";
const lacking150 = "100 130 150, 100 130 150, 100 130";
const upTo150 = "100 130 150, 100 130 150, 100 130 150";
const tied = { roles: "down candidate candidate", terms: "1 2 2" };
const overlap = "n2 n3: 2 of 3 votes, n1 n2: 2 of 3 copies";
const heartbeats = "n1>n2 heartbeat, n1>n3 heartbeat";
const copies = "n1>n2 set 130, n1>n3 set 130";

/**
 * Each sentence of the tour, and what the picture must show for it to be true. A message, a mark or a pointer
 * that is not named here must not be in the picture.
 */
const claims: readonly (readonly [string, Partial<BeatFacts>])[] = [
  [
    "A bank keeps your balance, 100, on one server. Your phone is its **client**.",
    { values: "100", clients: "idle at n1" },
  ],
  ["Servers fail. Click the server to crash it.", { values: "100", invited: "n1" }],
  ["Now you cannot use your money.", { roles: "down", values: "-" }],
  [
    "So the bank keeps copies of your balance on three servers.",
    { values: "100 100 100", labels: "server, server, server" },
  ],
  ["Click the client to set your balance to 130.", { values: "100 100 100", invited: "client" }],
  [
    "The network loses one message. Now the copies disagree: which one is right?",
    { values: "130 130 100", messages: "n1>n3 set 130 lost" },
  ],
  [
    "The servers must agree, even when something fails. This is called **consensus**.",
    { values: "130 130 130" },
  ],
  ["**Raft** is a set of rules for reaching consensus.", { values: "130 130 130" }],
  ["From now on, we call each server a **node**.", { parts: "roles" }],
  [
    "One node, the **leader**, will manage all changes. We have no leader yet.",
    { roles: "follower follower follower" },
  ],
  [
    "Each node starts a **timer** of random length. The thick ring shows the time left.",
    { timers: "n1:5 n2:7 n3:9" },
  ],
  ["Whose timer runs out first?", { timers: "n1:5 n2:7 n3:9" }],
  [
    "node1's timer ends first. So node1 becomes a **candidate** for leader, and starts a new timer.",
    { roles: "candidate follower follower", answer: "node1" },
  ],
  [
    "It starts an **election**: it votes for itself, and asks the others.",
    { labels: "candidate · 1 vote, , ", messages: "n1>n2 vote?, n1>n3 vote?" },
  ],
  [
    "Both say yes. Each node has one vote per election.",
    { labels: "candidate · 1 vote, , ", messages: "n2>n1 yes, n3>n1 yes" },
  ],
  [
    "Two of three is more than half: a **majority**. So node1 becomes the leader.",
    { roles: led, marks: "n1 n2: 2 of 3 votes", messages: "n3>n1 yes" },
  ],
  [
    "Each election has a number, called its **term**. node1 has won term 1.",
    { roles: led, terms: "1 1 1", messages: "n3>n1 yes" },
  ],
  [
    "It keeps sending **heartbeats**, these dots, to tell its followers that it is alive.",
    { labels: "leader, follower, follower", messages: heartbeats },
  ],
  [
    "Each heartbeat restarts the follower's timer, so no new election starts.",
    { roles: led, terms: "1 1 1", messages: heartbeats },
  ],
  [
    "Back to the bank, with 100 on each node. We hide timers and heartbeats for now.",
    { values: "100 100 100", timers: "" },
  ],
  ["Each node also keeps a **log**: a list of all changes, in order.", { logs: "100, 100, 100" }],
  [
    "A change is called a **write**. Click the client to set the balance to 130.",
    { invited: "client", clients: "idle at n1" },
  ],
  [
    "The leader adds an **entry** to its log. A dashed border means: not final yet.",
    { roles: led, logs: "100 (130), 100, 100", clients: "waiting at n1" },
  ],
  [
    "It sends a copy of the entry to each follower.",
    { logs: "100 (130), 100, 100", messages: copies },
  ],
  [
    "How many nodes, including the leader, must store the entry before the client gets “OK”?",
    { clients: "waiting at n1", messages: copies },
  ],
  [
    "node2 stores the entry and replies. The message to node3 is slow.",
    { logs: "100 (130), 100 (130), 100", messages: "n1>n3 set 130, n2>n1 stored" },
  ],
  [
    "A majority stores the entry. So the leader makes it final: it is **committed**.",
    {
      logs: "100 130, 100 (130), 100",
      marks: "n1 n2: 2 of 3 copies",
      messages: "n1>n3 set 130",
      answer: "Two",
    },
  ],
  [
    "The client gets “OK”: a promise that this write will never be lost.",
    { logs: "100 130, 100 (130), 100", clients: "confirmed at n1", messages: "n1>n3 set 130" },
  ],
  [
    "Then the followers learn that it is committed, and change their balances too.",
    { logs: upTo130, values: "130 130 130" },
  ],
  [
    "Can a crash break the promise of “OK”? Click the client to write 150.",
    { logs: upTo130, invited: "client" },
  ],
  [
    "The message to node3 is lost. But two nodes have the entry, so it is committed.",
    {
      logs: lacking150,
      clients: "confirmed at n1",
      marks: "n1 n2: 2 of 3 copies",
      messages: "n1>n3 set 150 lost",
    },
  ],
  ["Click the leader to crash it.", { roles: led, invited: "n1" }],
  [
    "No heartbeats arrive, so nothing restarts the followers' timers.",
    { roles: crashed, timers: "n3:4 n2:4" },
  ],
  ["Both timers end together, so both nodes start term 2. Each term has its own colour.", tied],
  [
    "Each candidate votes for itself, so nobody wins: a **split vote**.",
    { ...tied, labels: "node1 · crashed, node2 · 1 vote, node3 · 1 vote" },
  ],
  ["Each has a new random timer, so that rarely happens twice.", { ...tied, timers: "n3:2 n2:6" }],
  [
    "node3 will try first, but it does not have “set 150”. Can it win?",
    { ...tied, logs: lacking150 },
  ],
  [
    "No: node2 refuses its vote, because node3 lacks that entry.",
    { roles: "down follower candidate", logs: lacking150, messages: "n2>n3 no", answer: "No" },
  ],
  [
    "Then node2 starts term 4, and wins. It has your write.",
    {
      roles: "down leader follower",
      terms: "1 4 4",
      logs: lacking150,
      marks: "n2 n3: 2 of 3 votes",
    },
  ],
  [
    "A majority stored your write, and a majority voted. Two majorities always share a node: here, node2.",
    { logs: lacking150, terms: "1 4 4", marks: overlap },
  ],
  [
    "Such a node votes only for candidates that have your write. So every new leader has it.",
    { logs: lacking150, roles: "down leader follower", marks: overlap },
  ],
  [
    "The new leader sends node3 the missing entry. Nothing is lost.",
    { logs: upTo150, values: "- 150 150" },
  ],
  ["Click node1 to restart it.", { roles: "down leader follower", invited: "n1" }],
  [
    "node1 sees a higher term, so it follows node2. All three agree again.",
    { roles: "follower leader follower", terms: "4 4 4", values: "150 150 150", logs: upTo150 },
  ],
  [
    "Here is a larger bank. With five nodes, a majority is three.",
    { values: "100 100 100 100 100" },
  ],
  [
    "Networks fail too. Click the dotted line to cut the network into two parts.",
    { cut: "", invited: "cut" },
  ],
  [
    "Heartbeats cannot cross the red line, so three followers hear nothing.",
    { cut: "n1 n2", messages: "n1>n3 heartbeat lost, n1>n4 heartbeat lost, n1>n5 heartbeat lost" },
  ],
  [
    "These three are a majority. They elect node4 in term 2.",
    { roles: twoLeaders, terms: "1 1 2 2 2", marks: "n3 n4 n5: 3 of 5 votes" },
  ],
  [
    "node1 does not know this. Now there are two leaders.",
    { roles: twoLeaders, terms: "1 1 2 2 2" },
  ],
  [
    "Each leader gets a write from a client. Who will get “OK”?",
    { logs: "100 (110), 100, 100, 100 (120), 100", clients: "waiting at n1, waiting at n4" },
  ],
  [
    "Three of five nodes store B's entry. Only two store A's, so A waits.",
    {
      logs: "100 (110), 100 (110), 100 120, 100 120, 100 120",
      clients: "waiting at n1, confirmed at n4",
      marks: "n3 n4 n5: 3 of 5 copies",
      answer: "Client B",
    },
  ],
  ["Click the red line to repair the network.", { cut: "n1 n2", invited: "cut" }],
  [
    "node1 sees a higher term, so it becomes a follower.",
    { cut: "", roles: "follower follower follower leader follower", terms: "2 1 2 2 2" },
  ],
  [
    "“set 110” was never committed, so “set 120” replaces it. Client A must try again.",
    {
      logs: "100 120, 100 120, 100 120, 100 120, 100 120",
      clients: "failed at n1, confirmed at n4",
    },
  ],
  [
    "We remove one rule. This leader does not wait for a majority. Click the client.",
    { roles: led, invited: "client" },
  ],
  [
    "Both messages are lost, but the client gets “OK”.",
    {
      logs: "100 130, 100, 100",
      clients: "confirmed at n1",
      messages: "n1>n2 set 130 lost, n1>n3 set 130 lost",
    },
  ],
  ["Click the leader to crash it.", { roles: led, invited: "n1" }],
  ["Without that rule, what is your balance after the next election?", { roles: crashed }],
  [
    "The new leader never got your write. That is why Raft waits for a majority.",
    {
      roles: "down follower leader",
      logs: "100 130, 100, 100",
      values: "- 100 100",
      answer: "100",
    },
  ],
  ["That is Raft.", {}],
];

test("each sentence of the tour is true of the picture at its beat", () => {
  assert.deepEqual(
    beats.map(({ text }) => text),
    claims.map(([text]) => text),
  );
  for (const [at, [text, claimed]] of claims.entries()) {
    const nothingElse = { messages: "", marks: "", invited: "", answer: "" };
    assert.deepEqual(beats[at], { ...beats[at], ...nothingElse, ...claimed }, text);
  }
});

test("every expectation of the tour's scenarios holds, and only the last one breaks a rule", () => {
  const results = Object.values(tourTexts).map((text) => {
    const parsed = parseScenario(text);
    assert(parsed.kind === "scenario");
    const { failures, findings, expected } = runScenario(parsed.scenario);
    assert.deepEqual([...failures, ...findings], []);
    return expected.length > 0;
  });
  assert.deepEqual(results, [false, false, false, false, true]);
});

test("the tour has at most 60 beats and 750 words, 14 a beat by the median and never over 22", () => {
  const lengths = beats.map(({ text }) => wordsIn(text)).toSorted((one, other) => one - other);
  const all = [...beats.map(({ text }) => text), ...tourTakeaways()].join(" ");
  assert(35 <= lengths.length && lengths.length <= 60, `${lengths.length} beats`);
  assert(wordsIn(all) <= 750, `${wordsIn(all)} words`);
  assert((lengths[Math.floor(lengths.length / 2)] ?? Infinity) <= 14);
  assert(Math.max(...lengths) <= 22);
});

test("a beat names at most one new notion, and no earlier beat uses that word", () => {
  const notions = beats.map(({ text }) => [...text.matchAll(/\*\*([\w ]+?)s?\*\*/g)]);
  assert(notions.flat().length > 10);
  for (const [at, [notion, second]] of notions.entries()) {
    assert.equal(second, undefined);
    const word = new RegExp(`\\b${notion?.[1] ?? "$^"}s?\\b`, "i");
    assert.equal(beats.slice(0, at).find(({ text }) => word.test(text))?.text, undefined);
  }
});

test("no part of the picture is drawn before the beat that names it", () => {
  const names = {
    roles: "node",
    timers: "timer",
    terms: "term",
    heartbeats: "heartbeats",
    logs: "log",
  };
  for (const [part, name] of Object.entries(names)) {
    const first = beats.find(({ parts }) => parts.includes(part));
    assert(first?.text.includes(`**${name}**`), part);
  }
});

function wordsIn(text: string): number {
  return text.split(" ").length;
}
