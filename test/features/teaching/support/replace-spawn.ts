import childProcess, { type SpawnOptions } from "node:child_process";
import { syncBuiltinESMExports } from "node:module";
import type { TestContext } from "node:test";

/**
 * Until the test ends, Node stands in for each program for which `nodeArgsFor` returns Node's arguments. A
 * script cannot stand in by itself, because Windows starts none without a shell.
 */
export function replaceSpawn(
  context: TestContext,
  nodeArgsFor: (program: string, args: readonly string[]) => readonly string[] | undefined,
): void {
  const { spawn } = childProcess;
  const { mock } = context.mock.method(
    childProcess,
    "spawn",
    (program: string, args: readonly string[], options: SpawnOptions) => {
      const replaced = nodeArgsFor(program, args);
      return spawn(replaced === undefined ? program : process.execPath, replaced ?? args, options);
    },
  );
  syncBuiltinESMExports();
  context.after(() => {
    mock.restore();
    syncBuiltinESMExports();
  });
}
