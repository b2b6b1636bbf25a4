import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { Hover, Location, MarkupContent } from "vscode-languageserver";
import { TestEditor } from "./test-editor.ts";

// Tests that the editor leads from a line that receives a message to the line that sends it, and
// back.

const folder = "vscode-vfs://lab";

type Texts = Readonly<Record<string, string>>;

async function opened(t: TestContext, texts: Texts): Promise<TestEditor> {
  const editor = await TestEditor.open(t);
  for (const [file, text] of Object.entries(texts)) {
    await editor.show(`${folder}/${file}`, text, "raft-output");
  }
  return editor;
}

/** The location of the line that holds these words, as `file:line`. */
function locationOf(texts: Texts, words: string): string {
  for (const [file, text] of Object.entries(texts)) {
    const line = text.split("\n").findIndex((each) => each.includes(words));
    if (line !== -1) return `${file}:${line}`;
  }
  throw new Error(`no line has ${words}`);
}

async function definition(editor: TestEditor, location: string): Promise<string | null> {
  const [file = "", line] = location.split(":");
  const found = await editor.ask<Location | null>("textDocument/definition", `${folder}/${file}`, {
    position: { line: Number(line), character: 3 },
  });
  return found === null ? null : shown(found);
}

function shown({ uri, range }: Location): string {
  return `${uri.slice(folder.length + 1)}:${range.start.line}`;
}

const lab = {
  "output.log": `000412 VOTE S1 starts election for T1
000413 VOTE S0 grants its vote to S1 at T1
000413 VOTE S2 grants its vote to S1 at T1
000414 VOTE S1 <- S0 vote received (2 of 3)
000414 LEAD S1 has a majority for T1, becomes leader
000520 LOG1 S1 appends (index 1, term 1) cmd 100
000521 LOG1 S1 -> S0 AppendEntries T1 PLI: 0 PLT: 0 N: 1 LC: 0
000521 LOG1 S1 -> S2 AppendEntries T1 PLI: 0 PLT: 0 N: 1 LC: 0
000523 LOG2 S0 <- S1 stores up to 1 at T1
000524 LOG2 S2 <- S1 AppendEntries T1
000530 TIMR S2 resets its timer
`,
};

const etcd = (time: string, words: string) =>
  `{"level":"info","ts":"2025-03-02T10:15:04.${time}Z","logger":"raft","msg":"${words}"}\n`;

const cases: readonly {
  readonly dialect: string;
  readonly texts: Texts;
  readonly ways: Readonly<Record<string, string>>;
}[] = [
  {
    dialect: "a lab's own output",
    texts: lab,
    ways: {
      "S1 <- S0 vote received": "S0 grants its vote",
      "S2 grants its vote": "S1 starts election",
      "S0 <- S1 stores up to 1": "S1 -> S0 AppendEntries",
      "S2 <- S1 AppendEntries": "S1 -> S2 AppendEntries",
    },
  },
  {
    dialect: "a lab with a file for each node",
    texts: {
      "node1.log":
        "000100 LOG1 S1 sends heartbeat, term 1\n000900 LOG1 S1 sends heartbeat, term 1 again\n",
      "node2.log": "000104 LOG2 S2 receives heartbeat from S1, term 1\n",
    },
    ways: { "receives heartbeat": "S1 sends heartbeat, term 1" },
  },
  {
    dialect: "etcd, with a file for each node",
    texts: {
      "a.log":
        etcd("101", "a1a1a1a1a1a1a1a1 became candidate at term 5") +
        etcd("110", "a1a1a1a1a1a1a1a1 received MsgVoteResp from b2b2b2b2b2b2b2b2 at term 5") +
        etcd("111", "a1a1a1a1a1a1a1a1 became leader at term 5"),
      "b.log":
        etcd("105", "b2b2b2b2b2b2b2b2 became follower at term 5") +
        etcd(
          "106",
          "b2b2b2b2b2b2b2b2 [logterm: 4, index: 9, vote: 0] cast MsgVote for a1a1a1a1a1a1a1a1 [logterm: 4, index: 9] at term 5",
        ) +
        etcd("112", "raft.node: b2b2b2b2b2b2b2b2 elected leader a1a1a1a1a1a1a1a1 at term 5"),
    },
    ways: {
      "received MsgVoteResp": "cast MsgVote",
      "cast MsgVote": "became candidate",
      "elected leader": "became leader",
    },
  },
  {
    dialect: "TiKV, by region",
    texts: {
      "tikv.log": `[2025/03/02 10:15:04.101 +00:00] [INFO] [raft.rs:1] ["became candidate at term 5"] [term=5] [raft_id=12] [region_id=8]
[2025/03/02 10:15:04.102 +00:00] [INFO] [raft.rs:1] ["became candidate at term 5"] [term=5] [raft_id=12] [region_id=9]
[2025/03/02 10:15:04.105 +00:00] [INFO] [raft.rs:1] ["[logterm: 4, index: 9, vote: 0] cast MsgVote for 12 [logterm: 4, index: 9] at term 5"] [raft_id=13] [region_id=8]
[2025/03/02 10:15:04.110 +00:00] [INFO] [raft.rs:1] ["received votes response"] [term=5] [type=MsgRequestVoteResponse] [approvals=2] [rejections=0] [from=13] [vote=true] [raft_id=12] [region_id=8]
`,
    },
    ways: {
      "received votes response": "cast MsgVote",
      "cast MsgVote": "[raft_id=12] [region_id=8]",
    },
  },
];

for (const { dialect, texts, ways } of cases) {
  test(`the definition of a receive is its send: ${dialect}`, async (t) => {
    const editor = await opened(t, texts);
    for (const [from, to] of Object.entries(ways)) {
      const found = await definition(editor, locationOf(texts, from));
      assert.equal(found, locationOf(texts, to), from);
    }
  });
}

test("the references of a send are the lines that receive it, also from one of these", async (t) => {
  const editor = await opened(t, lab);
  const uri = `${folder}/output.log`;
  for (const line of [0, 1]) {
    const found = await editor.ask<Location[]>("textDocument/references", uri, {
      position: { line, character: 3 },
      context: { includeDeclaration: true },
    });
    assert.deepEqual(found.map(shown), ["output.log:0", "output.log:1", "output.log:2"]);
  }
});

test("a line that receives nothing has no send", async (t) => {
  const editor = await opened(t, lab);
  for (const words of ["starts election", "S1 appends", "S1 -> S0 AppendEntries", "resets"]) {
    assert.equal(await definition(editor, locationOf(lab, words)), null, words);
  }
});

test("the hover of a receive links to its send", async (t) => {
  const editor = await opened(t, lab);
  const hover = await editor.ask<Hover & { contents: MarkupContent }>(
    "textDocument/hover",
    `${folder}/output.log`,
    { position: { line: 3, character: 3 } },
  );
  assert.match(hover.contents.value, /Sender\\: \[line 2\]\(vscode-vfs:\/\/lab\/output\.log#L2\)$/);
});
