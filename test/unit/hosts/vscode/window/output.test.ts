import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderIn } from "../../../../../src/trace/index.ts";
import { newLab, timeoutSignal } from "../../../commands/lab/live-lab.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { LogLevel } = await import("vscode");
const { logEventsToOutput } = await import("../../../../../src/hosts/vscode/window/output.ts");

test("the output tells where the files are of a node that has left", async (context) => {
  const { lab, start } = await newLab(context);
  const lines: string[] = [];
  const info = (line: string) => void lines.push(line);
  const [logLevel, others] = [LogLevel.Info, () => {}];
  const rest = { trace: others, debug: others, warn: others, error: others };
  logEventsToOutput({ logLevel, info, ...rest }, lab);
  const running = await start();
  await running.watch.until((view) => leaderIn(view) !== undefined, timeoutSignal());
  await running.perform({ kind: "submit", node: null, command: '{"x": 1}' }, timeoutSignal());
  const [member] = running.cluster.members.slice(-1);
  assert(member !== undefined);
  const node = member.id;
  // On a busy machine the leader may change in the middle of a removal. Then we ask for the removal
  // again.
  const signal = timeoutSignal();
  const remove = () => running.perform({ kind: "removeNode", node }, signal);
  while ((await remove()).kind !== "done") assert(!signal.aborted, "it was not removed");
  await running.watch.until(({ nodes }) => !nodes.has(node), timeoutSignal());
  const told = lines.find((line) => line.startsWith("node3's files stay")) ?? "";
  assert.match(told, /: node3\.log, /);
  assert(told.includes(`${member.address.replace(":", "_")}.wal`), told);
});
