import assert from "node:assert/strict";
import { test } from "node:test";
import { checks, Checker } from "../../../../src/rules/checks/index.ts";
import { ClusterClient } from "../../../support/cluster-client.ts";
import { assertSame, folderOf, Lab } from "./lab.ts";
import { serve, token, until } from "./socket-cases.ts";
import { longTest } from "../../../support/long-test.ts";

longTest(
  "clients lose nothing and store nothing twice, though leaders crash with their commands in hand",
  async (context) => {
    const lab = await Lab.open(context, await folderOf(context), { size: 3 });
    const { cluster } = lab;
    const ports = () => cluster.members.flatMap(({ id }) => cluster.portOf(id) ?? []);
    const client = new ClusterClient({ ports, token: cluster.token });
    context.after(() => client.close());
    const signal = AbortSignal.timeout(240_000);

    const submitted: Promise<{ readonly kind: string }>[] = [];
    for (let round = 0; round < 3; round++) {
      const leader = await lab.leader();
      for (let i = 0; i < 20; i++) {
        submitted.push(client.submit(`{"x${round}": ${i}}`, signal));
      }
      // The leader has the commands in its log by now, and some of them are committed.
      await lab.until("a request", () =>
        lab.events.findLast(({ kind, node }) => kind === "requested" && node === leader),
      );
      await lab.act({ kind: "crash", node: leader }, "crashed");
      await lab.act({ kind: "restart", node: leader }, "started");
    }
    for (const answer of await Promise.all(submitted)) assert.equal(answer.kind, "committed");
    await lab.agreed();

    const log = assertSame(await lab.files("log"));
    for (let round = 0; round < 3; round++) {
      for (let i = 0; i < 20; i++) {
        const times = log.split(`{"x${round}": ${i}}`).length - 1;
        assert.equal(times, 1, `x${round}=${i} stands ${times} times in the log`);
      }
    }
    const checker = new Checker(checks);
    for (const event of lab.events) checker.take(event);
    assert.deepEqual(checker.findings, []);
  },
);

longTest("a node that does not answer in time is let go", async (t) => {
  const { server, closed } = await serve(t);
  const client = new ClusterClient({ ports: () => [server.port], token });
  t.after(() => client.close());
  const giving = new AbortController();
  const given = assert.rejects(client.submit('{"x": 1}', giving.signal));
  await until(() => closed.length > 0, "the end of the connection");
  giving.abort();
  await given;
});

test("a client that gives up is told so, and what can never be stored is refused", async (context) => {
  const lab = await Lab.open(context, await folderOf(context), { size: 1 });
  await lab.leader();
  const port = lab.cluster.portOf("n1") ?? 0;
  const options = { ports: () => [port], token: lab.cluster.token };
  const client = new ClusterClient(options);
  context.after(() => client.close());
  const answer = await client.submit("[1]", new AbortController().signal);
  assert.equal(answer.kind, "refused");
  await lab.act({ kind: "crash", node: "n1" }, "crashed");
  await assert.rejects(client.submit('{"x": 1}', AbortSignal.timeout(100)));
});
