import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";

// Operators bring logs of many days, logs of many Raft groups, and excerpts of a few lines.

/** What a command prints about a folder with these files, with single spaces. It must succeed. */
async function printed(command: string, files: Record<string, readonly string[]>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-"));
  try {
    for (const [name, lines] of Object.entries(files)) {
      await writeFile(join(folder, name), `${lines.join("\n")}\n`);
    }
    let text = "";
    const add = (more: string) => void (text += more);
    const version = () => Promise.reject(new Error("not asked for"));
    assert.equal(await runCommandLine([command, folder], { out: add, err: add, version }), 0, text);
    return text.replaceAll(/ {2,9}/g, " ");
  } finally {
    await rm(folder, { recursive: true });
  }
}

const kafka = (time: string, text: string) =>
  `[2025-03-${time},000] INFO [RaftManager id=7] ${text}`;

const elected = (minute: string, epoch: number) => [
  kafka(`${minute}:00`, `Completed transition to CandidateState(localId=7, epoch=${epoch})`),
  kafka(`${minute}:01`, `Completed transition to Leader(localId=7, epoch=${epoch})`),
];

test("a shutdown after a long silence ends its own run, and does not begin the next", async () => {
  const text = await printed("leaders", {
    "server.log": [
      ...elected("02 10:00", 1),
      ...elected("02 10:05", 2),
      kafka("03 10:05:01", "Beginning graceful shutdown"),
      kafka("03 10:05:02", "Completed transition to ResignedState(localId=7, epoch=2, voters=[7])"),
      kafka(
        "03 12:00:00",
        "Completed transition to ResignedState(localId=7, epoch=1, voters=[7]) from null",
      ),
      ...elected("03 12:01", 2),
    ],
  });
  assert.match(text, /term 2 was stopped after 24 h\n/);
  assert.match(text, /^run 2, from line 7$/m);
});

test("Raft groups that run at the same time are one run", async () => {
  const files = {
    "nats.log": ["orders", "bills", "mail"].map(
      (name) =>
        `[1] 2025/03/02 10:15:04.000000 [INF] JetStream cluster new stream leader for 'shop > ${name}'`,
    ),
  };
  assert.match(await printed("leaders", files), /: 1 run of 3 Raft groups with lines of 1 node, 3/);
  assert.match(await printed("teach", files), /finds 3 leaderships in 1 run\./);
});

test("teach reads all files of a rotated log, and says if it leaves out logs", async () => {
  const files = (nameOf: (day: string, hour: string) => string) =>
    Object.fromEntries(
      Array.from({ length: 64 }, (_, at) => {
        const [day, hour] = [`${10 + (at >> 3)}`, `${10 + (at % 8)}`];
        return [nameOf(day, hour), elected(`${day} ${hour}:00`, at + 1)];
      }),
    );
  const rotated = files((day, hour) => `server.log.2025-03-${day}-${hour}`);
  assert.match(await printed("teach", rotated), /finds 64 leaderships in 1 run\./);
  const separate = files((day, hour) => `day${day}hour${hour}.log`);
  assert.match(await printed("teach", separate), /finds 60 leaderships .{0,20}\(in a sample of /);
});

test("a leader of etcd is told even if the line of its loss names no writer", async () => {
  const text = await printed("leaders", {
    "etcd.log": [
      "09:30:00.100000 raft.go:10: raft: a1a1a1a1a1a1a1a1 became candidate at term 8",
      "09:30:00.200000 raft.go:20: raft: a1a1a1a1a1a1a1a1 received vote from a1a1a1a1a1a1a1a1 at term 8",
      "09:30:00.300000 node.go:30: raft: lost leader b2b2b2b2b2b2b2b2 at term 8",
    ],
  });
  assert.match(text, /b2b2b2b2b2b2b2b2 leads term unknown .{0,60}\(as a1a1a1a1a1a1a1a1 says\)/);
});

test("a vote that a candidate receives shows an election", async () => {
  const line =
    "2025-03-02T10:15:04.110+0000 I REPL     [replexec-0] VoteRequester(term 6) received a yes vote from b:27017";
  assert.match(await printed("leaders", { "mongod.log": [line] }), /^Elections: 1$/m);
});

test("a log with only a dry run mentions an election", async () => {
  const line =
    "2025-03-02T10:15:04.110+0000 I REPL     [replexec-0] conducting a dry run election. current term: 6";
  assert.match(
    await printed("leaders", { "mongod.log": [line] }),
    /^Stands out: .* asks for votes .*, and no line shows that it wins\.$/m,
  );
});

test("the clock and the level in front of a line of JSON do not make another node", async () => {
  const mongo = (id: number) =>
    `{"t":{"$date":"2025-03-02T10:15:04.000+00:00"},"s":"I",  "c":"ELECTION", "id":${id},   "ctx":"c","msg":"…","attr":{"term":4}}`;
  for (const [first, second] of [
    ["[2025-03-02T10:15:05.100Z]", "[2025-03-02T10:15:06.200Z]"],
    ["[10:15:05]", "[10:15:06]"],
    ["10:15:05.100 INFO db - STDOUT:", "10:15:06.200 WARN db - STDOUT:"],
  ]) {
    const lines = [`${first} ${mongo(21444)}`, `${second} ${mongo(21450)}`];
    const text = await printed("leaders", { "db.log": lines });
    assert.match(text, /10:15:04 .{0,300}db leads term 4/);
    assert.match(text, /with lines of 1 node,/);
  }
});
