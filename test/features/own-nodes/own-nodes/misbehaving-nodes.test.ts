import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite, test, type TestContext } from "node:test";
import { StartFailure, type OwnNodesWarning } from "../../../../src/features/own-nodes/index.ts";
import { until } from "../../../support/until.ts";
import { isAlive, runNodes, setupOf, type RunningNodes } from "./running-nodes.ts";
import { misbehaviourCommand, smallRaft, testedWires, type TestedWire } from "./small-rafts.ts";
import { commandFile } from "../../../support/entry-points.ts";

/** Runs two right nodes beside this one. After it has misbehaved, they must still elect a leader and commit. */
async function beside(
  wire: TestedWire,
  third: object,
  awaitMisbehaviour: (nodes: RunningNodes, node: string) => Promise<void>,
) {
  const setup = setupOf({ ...smallRaft(wire, { byHand: true }), nodes: [{}, {}, third] });
  const ended = await runNodes(setup, async (nodes) => {
    const [a = "", b = "", c = ""] = nodes.ids;
    await nodes.printed("is ready", a, b);
    await awaitMisbehaviour(nodes, c);
    await nodes.elect(a, 1, b);
    await nodes.write(a, "1");
  });
  assert.deepEqual(ended.findings, []);
  return ended;
}

/** The only warning of a run with this third node. */
async function warningAbout(wire: TestedWire, third: object): Promise<OwnNodesWarning> {
  const { warnings } = await beside(wire, third, (nodes, node) =>
    nodes.until("a warning", () => nodes.warnings.some((each) => each.node === node)),
  );
  const [warning, ...more] = warnings;
  assert.ok(warning !== undefined);
  assert.deepEqual(more, []);
  return warning;
}

async function takenPort(context: TestContext): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  context.after(() => server.close());
  await once(server, "listening");
  const address = server.address();
  assert.ok(typeof address === "object" && address !== null);
  return address.port;
}

suite("a node that misbehaves gets a clear sentence", { concurrency: 3 }, () => {
  void test("its program does not exist", async () => {
    const setup = setupOf({ wire: "maelstrom", nodes: 3, command: ["./not-built"] });
    await assert.rejects(
      runNodes(setup, () => new Promise(() => {})),
      (error) => error instanceof StartFailure && /not-built" was not found/.test(error.message),
    );
  });

  void test("it exits", async () => {
    const { text, lastLines } = await warningAbout("udp", {
      command: misbehaviourCommand("udp", "exits"),
    });
    assert.match(text, /ended with exit code 1\./);
    assert.equal(lastLines.at(-1), "has lost its way");
  });

  void test("it floods its output", async () => {
    const third = { command: misbehaviourCommand("maelstrom", "floods") };
    const { events } = await beside("maelstrom", third, (nodes, node) =>
      nodes.printed("lines are left out here", node),
    );
    assert.ok(events.filter(({ kind }) => kind === "printed").length < 20_000);
  });

  for (const wire of testedWires) {
    void test(`it sends garbage on the wire ${wire}`, async () => {
      const { text } = await warningAbout(wire, { command: misbehaviourCommand(wire, "garbage") });
      assert.match(
        text,
        /Hello, world.{1,20}that is not a message|neither plain gRPC nor plain HTTP/,
      );
    });
  }

  // A datagram cannot be huge.
  for (const wire of testedWires.filter((each) => each !== "udp")) {
    void test(`it sends a huge message on the wire ${wire}`, async () => {
      const { text } = await warningAbout(wire, { command: misbehaviourCommand(wire, "huge") });
      assert.match(text, / 4 MB/);
    });
  }

  void test("the port in its code is taken", async (context) => {
    const { text, lastLines } = await warningAbout("maelstrom", {
      command: misbehaviourCommand("maelstrom", "binds"),
      environment: { FIXED_PORT: String(await takenPort(context)) },
    });
    assert.match(text, /Its port seems to be taken\./);
    assert.match(lastLines.at(-1) ?? "", /Address already in use/);
  });

  void test("the port in its setup is taken", async (context) => {
    const port = await takenPort(context);
    const setup = setupOf({
      ...smallRaft("grpc"),
      nodes: [{}, {}, { address: `127.0.0.1:${port}` }],
    });
    await assert.rejects(
      runNodes(setup, () => Promise.resolve()),
      (error) => error instanceof StartFailure && error.message.startsWith(`Port ${port} of `),
    );
  });
});

suite("no node and no child of a node is left", { concurrency: true }, () => {
  for (const signal of ["SIGINT", "SIGKILL"] as const) {
    void test(`when raft-lab run gets ${signal}`, async (context) => {
      const folder = await mkdtemp(join(tmpdir(), "raft-lab-left-"));
      context.after(() => rm(folder, { recursive: true, force: true }));
      const file = join(folder, "pids");
      await writeFile(file, "");
      const words = ["run", "--wire", "maelstrom", "--nodes", "3", "--seconds", "300", "--"];
      const command = spawn(
        process.execPath,
        [commandFile, ...words, ...misbehaviourCommand("maelstrom", "has_child")],
        { cwd: folder, env: { ...process.env, PIDS: file, TMPDIR: folder }, stdio: "ignore" },
      );
      context.after(() => command.kill("SIGKILL"));
      const pids = await until("three nodes and their children", async () => {
        const lines = (await readFile(file, "utf8")).trim().split("\n");
        return lines.length === 6 ? lines.map(Number) : undefined;
      });
      assert.ok(pids.every(isAlive));
      command.kill(signal);
      await once(command, "exit");
      await until("the end of all processes", () => !pids.some(isAlive) || undefined);
    });
  }
});
