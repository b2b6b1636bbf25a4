import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import { test } from "node:test";
import { dial } from "../../../../src/sources/live/sockets/sockets.ts";
import { longTest } from "../../../support/long-test.ts";
import { SampleRun } from "../../../support/sample-pictures.ts";
import { until } from "../../../support/until.ts";
import { folderOf, Lab } from "./lab.ts";
import { serve, token } from "./socket-cases.ts";

test("a node does not use Node's global agent, which may lead to a proxy", async (t) => {
  const { server } = await serve(t);
  // VS Code gives the global agent to a request that has none.
  const { request } = http;
  t.mock.method(http, "request", (options: http.RequestOptions) =>
    request({ ...options, agent: options.agent ?? http.globalAgent }),
  );
  const viaGlobalAgent = t.mock.method(http.globalAgent, "createConnection");
  const socket = dial(server.port, token);
  t.after(() => socket.terminate());
  await once(socket, "open");
  assert.equal(viaGlobalAgent.mock.callCount(), 0);
});

longTest(
  "if the nodes cannot connect, the user gets the error, and the story names that reason",
  async (t) => {
    const blocked = t.mock.method(
      http.Agent.prototype,
      "createConnection",
      (_: unknown, done: (error: Error) => void) => done(new Error("blocked")),
    );
    const errors: string[] = [];
    const cannotConnect = ({ message }: Error) => void errors.push(message);
    const lab = await Lab.open(t, await folderOf(t), { size: 3, cannotConnect });
    await until("an error of each connection", () => errors[5], 60);
    const hasLostTerm = (node: string) =>
      lab.events.some(
        (event) => event.kind === "termChanged" && event.node === node && event.term > 2,
      );
    await lab.until("elections", () => ["n1", "n2", "n3"].every(hasLostTerm) || undefined);
    const run = new SampleRun(lab.cluster.members);
    for (const event of lab.events) run.history.take(event);
    const update = run.update();
    assert(update.kind === "opened");
    const story = (update.picture.episodes ?? []).map(({ text }) => text).join("\n");
    assert.match(story, /elections fail[^\n]* the nodes cannot connect to each other/);
    assert.doesNotMatch(story, /split vote/);

    blocked.mock.restore();
    await lab.write('{"a": 1}');
    assert.deepEqual(errors, Array(6).fill("blocked"));
  },
);
