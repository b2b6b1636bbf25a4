import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { Run } from "../../../../src/run/index.ts";
import { noCorrections } from "../../../../src/features/message-checks/translation/index.ts";
import { openOwnNodes, StartFailure } from "../../../../src/features/own-nodes/index.ts";
import { until } from "../../../support/until.ts";
import { longTest } from "../../../support/long-test.ts";

/** Runs a real process for each command, in an empty project. */
async function started(context: TestContext, commands: readonly (readonly string[])[]) {
  const project = await mkdtemp(join(tmpdir(), "raft-lab-source-"));
  const nodes = commands.map((command) => ({ command, environment: {} }));
  const folders = { project, folder: ".", copy: false, files: {} };
  const source = await openOwnNodes(
    { wire: "maelstrom", nodes, ...folders, proto: [], messages: noCorrections },
    { name: "lab", seed: 1 },
  );
  const [run, stopping, printed] = [new Run(source), new AbortController(), [] as string[]];
  const ended = run.start(stopping.signal, {
    onEvent: (event) => void (event.kind === "printed" && printed.push(event.text)),
  });
  const stop = () => {
    stopping.abort();
    return ended;
  };
  context.after(async () => {
    await stop().catch(() => {});
    await rm(project, { recursive: true });
  });
  return { control: source.control, ended, printed, stop };
}

test("a program that does not exist fails the start, with what to do", async (context) => {
  const { ended } = await started(context, [["./no-such-node"]]);
  await assert.rejects(ended, (error) => {
    assert(error instanceof StartFailure);
    assert.match(error.message, /n0 could not start\. .*no-such-node.*Build it first/);
    return true;
  });
});

longTest("only a node that has written no file restarts with a warning", async (context) => {
  const message = JSON.stringify({ src: "n0", dest: "n1", body: { type: "hello" } });
  const idle = 'console.error("up"); process.stdin.resume()';
  const saving = `fs.writeFileSync(process.argv[1] + "/term", "1"); console.log('${message}'); ${idle}`;
  const { control, printed, stop } = await started(context, [
    [process.execPath, "-e", saving, "{folder}"],
    [process.execPath, "-e", idle],
  ]);
  await until("both nodes", () => printed[1]);
  await until("a message", () => control.guesses()[0]);
  for (const { id: node } of control.members) {
    await control.perform({ kind: "crash", node });
    assert.deepEqual(await control.perform({ kind: "restart", node }), { kind: "done" });
  }
  const forgetful = (await stop()).warnings.filter(({ kind }) => kind === "forgetful");
  assert.deepEqual(
    forgetful.map(({ node }) => node),
    ["n1"],
  );
});
