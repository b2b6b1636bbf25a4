/**
 * A node on Maelstrom's wire that is just enough of a Raft: the first node is elected once, and then answers
 * all clients from its own memory. With `unelected`, it wins term 1, but leads term 2.
 * With `refused`, it leads although all refuse their votes.
 * With `exiting`, each node asks for votes and exits. With `removing FOLDER`, it first removes that folder.
 */
import { rmSync } from "node:fs";
import { createInterface } from "node:readline";
import * as v from "valibot";

const messageSchema = v.object({
  src: v.string(),
  dest: v.string(),
  body: v.looseObject({ type: v.string(), node_ids: v.optional(v.array(v.string()), []) }),
});

const [, folder] = process.argv.slice(process.argv.indexOf("removing"));
if (folder !== undefined) rmSync(folder, { recursive: true, force: true });

const isWilling = !process.argv.includes("refused");
const ledTerm = process.argv.includes("unelected") ? 2 : 1;
const values = new Map<unknown, unknown>();
let peers: readonly string[] = [];
let isLeader = false;
let sent = 0;

function send(src: string, dest: string, body: object): void {
  console.log(JSON.stringify({ src, dest, body: { ...body, msg_id: ++sent } }));
}

function lead(id: string): void {
  if (isLeader) return;
  isLeader = true;
  const empty = { prev_log_index: 0, prev_log_term: 0, entries: [], leader_commit: 0 };
  setInterval(() => {
    for (const peer of peers) send(id, peer, { type: "append_entries", term: ledTerm, ...empty });
  }, 100);
}

/** A peer that is still starting does not get the request, so it is repeated. */
function stand(id: string): void {
  if (isLeader) return;
  setTimeout(() => stand(id), 100);
  const log = { last_log_index: 0, last_log_term: 0 };
  for (const peer of peers) send(id, peer, { type: "request_vote", term: 1, ...log });
}

for await (const line of createInterface({ input: process.stdin })) {
  const { src, dest: id, body } = v.parse(messageSchema, JSON.parse(line));
  const reply = (fields: object) => send(id, src, { ...fields, in_reply_to: body["msg_id"] });
  if (body.type === "init") {
    reply({ type: "init_ok" });
    console.error(`process ${process.pid}`);
    peers = body.node_ids.filter((each) => each !== id);
    const isExiting = process.argv.includes("exiting");
    if (isExiting || id === body.node_ids[0]) stand(id);
    if (isExiting) process.exit();
  } else if (body.type === "request_vote")
    reply({ type: "vote", term: 1, vote_granted: isWilling });
  else if (body.type === "vote") lead(id);
  else if (body.type === "append_entries")
    reply({ type: "appended", term: ledTerm, success: true });
  else if (body.type === "appended") continue;
  else if (!isLeader) reply({ type: "error", code: 11 });
  else if (body.type === "write") {
    values.set(body["key"], body["value"]);
    reply({ type: "write_ok" });
  } else if (values.has(body["key"])) reply({ type: "read_ok", value: values.get(body["key"]) });
  else reply({ type: "error", code: 20 });
}
