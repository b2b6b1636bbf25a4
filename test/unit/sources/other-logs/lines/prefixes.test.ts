import assert from "node:assert/strict";
import { test } from "node:test";
import {
  readStatement,
  unsupportedProgramOfLine,
} from "../../../../../src/sources/other-logs/programs/read-line.ts";
import { readLogFromChunks } from "../../../../../src/sources/other-logs/node/lab-log-file.ts";
import { formatStatementBriefly } from "../log-text.ts";

// The lines of a program are understood in the forms in which people get them: through the system's journal,
// Kubernetes, Docker, or a tool that joins the logs of several nodes.

const etcd =
  '{"level":"info","ts":"2025-03-02T10:15:04.110Z","logger":"raft","msg":"a1a1a1a1a1a1a1a1 became leader at term 5"}';
const consul =
  '2025-03-02T10:15:04.110Z [INFO]  agent.server.raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"';
const own = "2025/03/02 10:15:04 [1] becomes leader, term 5";

const prefixes: Readonly<Record<string, string>> = {
  "journalctl, syslog": "Mar 02 10:15:04 host-a prog[901]: ",
  "journalctl -o short-iso": "2025-03-02T10:15:04+0000 host-a prog[901]: ",
  "rsyslog with full dates": "2025-03-02T10:15:04.110427+00:00 host-a prog[901]: ",
  "kubectl logs --prefix": "[pod/node-0/prog] ",
  "kubectl logs --prefix --timestamps": "[pod/node-0/prog] 2025-03-02T10:15:04.110427123Z ",
  "/var/log/containers": "2025-03-02T10:15:04.110427123Z stderr F ",
  "docker compose logs": "prog-1  | ",
  "docker compose logs, with colours": "\u001B[36mprog-1  | \u001B[0m",
};

const programs = { etcd, consul, "a lab": own };

for (const [name, prefix] of Object.entries(prefixes)) {
  test(`what ${name} puts in front of a line does not hide the line`, () => {
    for (const [program, line] of Object.entries(programs)) {
      const [bare, read] = [line, prefix + line].map((each) => readStatement(each, 0, each.length));
      assert(bare != null && read != null, program);
      assert.equal(formatStatementBriefly(read), formatStatementBriefly(bare));
      // Docker and Kubernetes may give a more exact time than a program that leaves out the milliseconds.
      assert.equal(Math.trunc((read.time ?? 0) / 1000), Math.trunc((bare.time ?? 0) / 1000));
    }
  });
}

function said(line: string): string | null {
  const statement = readStatement(line, 0, line.length);
  return statement && formatStatementBriefly(statement);
}

test("a line is also understood in Docker's own files, and after a name and a space", () => {
  const inDocker = JSON.stringify({
    log: `${etcd}\n`,
    stream: "stderr",
    time: "2025-03-02T10:15:04Z",
  });
  assert.equal(said(inDocker), "a1a1a1a1a1a1a1a1 leads in 5");
  assert.equal(said(`etcd-0 etcd ${etcd}`), "a1a1a1a1a1a1a1a1 leads in 5");
  const swarm =
    'time="2025-03-02T10:15:04.1Z" level=info msg="a1a1a1a1a1a1a1a1 became leader at term 5"';
  assert.equal(said(swarm), "a1a1a1a1a1a1a1a1 leads in 5");
});

/** An entry as `journalctl -o json` prints it, with fields before and after the message. */
function journalEntry(message: string | readonly number[], fields: object = fromHost): string {
  return JSON.stringify({
    _CMDLINE: `prog ${"--option ".repeat(300)}`,
    __REALTIME_TIMESTAMP: "1740910504110427",
    MESSAGE: message,
    MESSAGE_ID: "39f53479d3a045ac",
    ...fields,
  });
}

/** The same entry as older versions of `journalctl` print it. */
function withSpaces(entry: string): string {
  const fields = Object.entries<unknown>(JSON.parse(entry)).map(([name, value]) => {
    const shown = Array.isArray(value) ? `[ ${value.join(", ")} ]` : JSON.stringify(value);
    return `${JSON.stringify(name)} : ${shown}`;
  });
  return `{ ${fields.join(", ")} }`;
}

const fromHost = { _HOSTNAME: "host-a", SYSLOG_IDENTIFIER: "prog", _PID: "901" };
const bytesOf = (text: string) => [...new TextEncoder().encode(text)];

test("an entry of journalctl -o json says the same as the line of journalctl", () => {
  for (const [program, line] of Object.entries(programs)) {
    const printed = `2025-03-02T10:15:04.110427+0000 host-a prog[901]: ${line}`;
    const expected = readStatement(printed, 0, printed.length);
    assert(expected !== null, program);
    const inColour = bytesOf(`\u001B[32m${line}\u001B[0m`);
    const entries = {
      text: journalEntry(line),
      bytes: journalEntry(inColour),
      "text, older version": withSpaces(journalEntry(line)),
      "bytes, older version": withSpaces(journalEntry(inColour)),
    };
    for (const [version, each] of Object.entries(entries)) {
      assert.deepEqual(readStatement(each, 0, each.length), expected, `${program}, ${version}`);
    }
  }
});

test("an entry of the journal needs no host, and without a message it says nothing", () => {
  assert.equal(said(journalEntry(etcd, {})), "a1a1a1a1a1a1a1a1 leads in 5");
  assert.equal(said(journalEntry(own, {})), "node 1 leads in 5");
  assert.equal(said(journalEntry([], fromHost)), null);
  assert.equal(said(`{"MESSAGE":${JSON.stringify(etcd)}}`), null);
});

test("a long log of the journal is read, also where the messages are arrays of bytes", async () => {
  const entries = [etcd, `\u001B[32m${etcd}`].map((line) => journalEntry(bytesOf(line), {}));
  const pieces = (async function* () {
    yield await Promise.resolve(new TextEncoder().encode(`${entries.join("\n")}\n`));
  })();
  const read = await readLogFromChunks(pieces, "journal.log", []);
  assert.deepEqual(
    read?.document.statements.map(
      ({ line, statement }) => `${line} ${formatStatementBriefly(statement)}`,
    ),
    ["0 a1a1a1a1a1a1a1a1 leads in 5", "1 a1a1a1a1a1a1a1a1 leads in 5"],
  );
});

test("a program whose logs are not read is recognised in the journal, too", () => {
  const kudu =
    "I0302 10:00:03.114363 16581 raft_consensus.cc:2949] T ad3b P f2cb: Becoming Leader.";
  assert.equal(unsupportedProgramOfLine(journalEntry(kudu)), "YugabyteDB or Kudu");
  assert.equal(said(journalEntry(kudu)), null);
});

test("the number of a process is not taken for a node", () => {
  assert.equal(said("Mar 02 10:15:04 host-a prog[901]: becomes leader, term 5"), "leads in 5");
});

test("Vault's JSON and the newer lines of CockroachDB are understood", () => {
  const vault =
    '{"@level":"info","@message":"entering candidate state","@module":"storage.raft","@timestamp":"2025-03-02T10:15:04.1Z","node":{},"term":5}';
  assert.equal(said(vault), "stands in 5");
  const cockroach =
    "I250302 10:15:04.110300 311 raft/raft.go:840 ⋮ [T1,Vsystem,n1,s1,r7/1:‹/Table/52›] 45  1 became leader at term 5";
  assert.equal(said(cockroach), "range 7 1 leads in 5");
});

test("a time with a zone is the same moment as in UTC", () => {
  const times = [
    "10:15:04.110Z",
    "12:15:04.110+0200",
    "12:15:04.110+02:00",
    "05:45:04.110-0430",
  ].map((time) => {
    const line = etcd.replace("10:15:04.110Z", time);
    return readStatement(line, 0, line.length)?.time;
  });
  assert.deepEqual(new Set(times), new Set([Date.UTC(2025, 2, 2, 10, 15, 4, 110)]));
});

test("a student's line keeps its container and its zone", () => {
  const line = "web-1  | 2025-03-02T12:15:04+02:00 INFO became leader in term 5";
  const statement = readStatement(line, 0, line.length);
  assert.deepEqual([statement?.source, statement?.offset], ["web-1", 120]);
});

test("a node's line that t.Log indents is no complaint of the tester", () => {
  assert.equal(said("    raft.go:80: node 1 becomes leader, term 5"), "node 1 leads in 5");
  assert.equal(said("    raft_test.go:80: [1] becomes leader, term 5"), "node 1 leads in 5");
  const complaint = "    raft_test.go:80: node 1 becomes leader without a majority";
  assert.equal(readStatement(complaint, 0, complaint.length)?.said.kind, "complains");
});
