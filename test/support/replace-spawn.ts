import childProcess, { type SpawnOptions } from "node:child_process";
import { syncBuiltinESMExports } from "node:module";
import type { TestContext } from "node:test";

/**
 * Until the test ends, Node stands in for each program for which `nodeArgsFor` returns Node's arguments. A
 * script cannot stand in by itself, because Windows starts none without a shell.
 */
export function replaceSpawn(
  context: TestContext,
  wordsOfNode: (program: string, words: readonly string[]) => readonly string[] | undefined,
): void {
  const { spawn } = childProcess;
  const { mock } = context.mock.method(
    childProcess,
    "spawn",
    (program: string, words: readonly string[], options: SpawnOptions) => {
      const replaced = wordsOfNode(program, words);
      return spawn(replaced === undefined ? program : process.execPath, replaced ?? words, options);
    },
  );
  syncBuiltinESMExports();
  context.after(() => {
    mock.restore();
    syncBuiltinESMExports();
  });
}
