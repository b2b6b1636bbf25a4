/**
 * lab-script.ts NUMBER: a stand-in for a script of the course's lab, with raftos and our shim. It has their
 * messages and their files. Node 1 leads, writes a value and ends, and then node 2 does the same.
 */
import { appendFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { createInterface } from "node:readline";

interface Values {
  readonly type: string;
  readonly term: number;
  readonly entries?: readonly { readonly term: number; readonly command: object }[];
  readonly prev_log_index?: number;
}

const [host, number] = ["127.0.0.1", Number(process.argv[2])];
const own = 7999 + number;
const others = [8000, 8001, 8002].filter((port) => port !== own);
const log: NonNullable<Values["entries"]>[number][] = [];
const router = connect(Number(process.env["RAFT_LAB_ROUTER_PORT"]), host);
const note = (line: string) => appendFileSync(`task3_node${number}.txt`, `${line}\n`);
const ready = new Set<number>();
let [term, responses] = [0, 0];

function send(port: number, values: object, replyTo: number | null = null): void {
  const packed = Buffer.from(JSON.stringify(values)).toString("base64");
  router.write(`${JSON.stringify({ host, port, values, packed, replyTo })}\n`);
}

function store(entries: NonNullable<Values["entries"]>): void {
  log.push(...entries);
  writeFileSync(`${host}_${own}.storage`, JSON.stringify({ term, voted_for: null }));
  writeFileSync(`${host}_${own}.log`, log.map((each) => `${JSON.stringify(each)}\n`).join(""));
  writeFileSync(`${host}_${own}.state_machine`, JSON.stringify(log.at(-1)?.command ?? {}));
}

function stand(): void {
  const last = { last_log_index: log.length, last_log_term: log.at(-1)?.term ?? 0 };
  const request = { type: "request_vote", term: ++term, candidate_id: `${host}:${own}`, ...last };
  for (const port of others) send(port, request);
}

function lead(): void {
  const before = { prev_log_index: log.length, prev_log_term: log.at(-1)?.term ?? 0 };
  const entries = [{ term, command: { data_id: number } }];
  note(`LEADER -> ${number}`);
  store(entries);
  const request = { type: "append_entries", term, commit_index: 0, entries, ...before };
  for (const port of others) send(port, { ...request, leader_id: `${host}:${own}` });
}

router.write(`${JSON.stringify({ host, port: own, token: process.env["RAFT_LAB_NODE_TOKEN"] })}\n`);
// Node 1 must not begin before the others can hear it.
const greeting = setInterval(() => number > 1 && term === 0 && send(8000, { type: "hello" }), 50);
for await (const line of createInterface(router)) {
  const { port, message, packed }: { port: number; message: number; packed: string } =
    JSON.parse(line);
  const values: Values = JSON.parse(Buffer.from(packed, "base64").toString());
  const reply = (fields: object) =>
    send(port, { type: `${values.type}_response`, term, ...fields }, message);
  if (values.type === "hello") {
    if (ready.add(port).size === 2 && term === 0) stand();
    continue;
  }
  term = values.term;
  if (values.type === "request_vote") reply({ vote_granted: true });
  else if (values.type === "append_entries") {
    store(values.entries ?? []);
    note(`LEADER => ${host}:${port}`);
    reply({ success: true, last_log_index: log.length });
    if (number === 2) setTimeout(stand, 2200);
  } else if (values.type === "request_vote_response") {
    if (log.at(-1)?.term !== term) lead();
  } else if (++responses === 3 - number) break;
}
clearInterval(greeting);
// The series must have time to see this leader.
setTimeout(() => router.destroy(), 200);
