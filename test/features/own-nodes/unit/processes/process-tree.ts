import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import type { TestContext } from "node:test";
import type { ProcessLaunchConfig } from "../../../../../src/features/own-nodes/processes/index.ts";
import { until } from "../../../../support/until.ts";

/**
 * A node that starts `children` generations below itself. Each process keeps a connection to the test for
 * as long as it lives, and ends when the test closes it.
 */
const family = `
  const [port, children, how] = process.argv.slice(1);
  for (const signal of ["SIGTERM", "SIGINT", "SIGHUP"]) process.on(signal, () => {});
  require("node:net").connect(port, "127.0.0.1").on("error", () => {}).on("close", () => process.exit()).resume();
  process.stdin.on("data", () => process.exit());
  if (children > 0) {
    // On Windows, Node itself would end a child that is not detached.
    const detached = how === "apart" || process.platform === "win32";
    const words = [...process.execArgv, port, children - 1, how];
    require("node:child_process").spawn(process.execPath, words, { detached, stdio: ["ignore", 1, 2] });
  }`;

export async function watchProcessTree(
  t: TestContext,
  children: number,
  how: "together" | "apart",
) {
  const living = new Set<Socket>();
  const server = createServer((socket) => {
    living.add(socket);
    socket
      .on("error", () => {})
      .on("close", () => living.delete(socket))
      .resume();
  });
  t.after(() => {
    server.close();
    for (const socket of living) socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  assert(typeof address === "object" && address !== null);
  const words = [process.execPath, "-e", family, String(address.port), String(children), how];
  return {
    launch: { words, environment: {}, folder: tmpdir() },
    started: () => until("all processes", () => living.size === children + 1 || undefined),
    ended: () => until("the end of all processes", () => living.size === 0 || undefined),
  };
}

/** A program that starts a node, as the editor does. */
export function editorWith(launch: ProcessLaunchConfig): string {
  const module = import.meta.resolve("../../../../../src/features/own-nodes/processes/index.ts");
  return `import(${JSON.stringify(module)}).then(({ NodeProcess }) =>
    new NodeProcess(${JSON.stringify(launch)}, { printed() {} }))`;
}

export async function killEditor(t: TestContext, children: number): Promise<void> {
  const { launch, started, ended } = await watchProcessTree(t, children, "together");
  const editor = spawn(process.execPath, ["-e", editorWith(launch)], { stdio: "ignore" });
  t.after(() => editor.kill("SIGKILL"));
  await started();
  editor.kill("SIGKILL");
  await ended();
}
