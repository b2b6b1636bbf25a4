import assert from "node:assert/strict";
import { test } from "node:test";
import { History } from "../../../../src/run/history/index.ts";
import { openRunFromBytes } from "../../../../src/sources/saved/index.ts";
import { TraceEncoder } from "../../../../src/sources/saved/codec/codec.ts";

/** Opens a recording with these members and events. */
function opened(events: readonly object[], ids: readonly string[] = []) {
  const members = ids.map((id) => ({ id, name: id, address: "" }));
  const lines = [
    { rafttrace: 4 },
    { record: "about", members, date: 0, run: { kind: "recording", test: "TestA" } },
    ...events.map((event, seq) => ({ seq, time: seq, ...event })),
  ];
  return openRunFromBytes(Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join("")));
}

const names = (count: number) => Array.from({ length: count }, (_, at) => `x${at}`);
const appeared = (node: string, members = [node]) => ({ node, kind: "appeared", members });
const changed = (name: string) => ({
  node: "n0",
  kind: "variablesChanged",
  changes: [[name, "1"]],
});

for (const [what, eventOf] of [
  ["nodes", appeared],
  ["variables", changed],
] as const) {
  const eventsOf = (count: number) => names(count).map((name) => eventOf(name));

  test(`a run with 1000 ${what} opens, however often it names them`, async () => {
    assert.equal((await opened([...eventsOf(1000), ...eventsOf(2)])).problem, null);
  });

  test(`a run with more ${what} ends before the line that names one too many`, async () => {
    const run = await opened(eventsOf(1100));
    assert(run.kind === "run");
    assert.equal(run.history.count, 1000);
    assert.equal(
      run.problem?.text,
      `Raft Lab reads at most 1000 different ${what} in a run, and line 1003 names more. The run ends before it.`,
    );
  });
}

test("a run that begins with too many nodes is refused", async () => {
  for (const [line, run] of [
    [2, await opened([appeared("x0")], names(1001))],
    [3, await opened([appeared("x0", names(1001))])],
  ] as const) {
    assert.deepEqual(
      [run.kind, run.problem?.kind, run.problem?.line],
      ["refused", "tooLarge", line],
    );
  }
});

test("a run that begins at a moment with too many variables is refused", async () => {
  const history = new History();
  const changes = names(1001).map((name) => [name, "1"] as const);
  history.take({ seq: 0, time: 0, node: "n0", kind: "variablesChanged", changes });
  const about = { members: [], date: 0, run: { kind: "recording", test: "TestA" } } as const;
  const lines = [...new TraceEncoder().beginning(about, history.moment(1))];
  const run = await openRunFromBytes(Buffer.from(`${lines.join("\n")}\n`));
  assert.deepEqual([run.kind, run.problem?.kind], ["refused", "tooLarge"]);
});
