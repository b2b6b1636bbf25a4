import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { runningCluster } from "../../../../src/commands/lab/running-cluster.ts";
import { openLiveSource, type LiveCluster } from "../../../../src/sources/live/index.ts";
import { scriptedContext } from "../scripted-host.ts";

const never = new AbortController().signal;
/** Made when it is needed, because all test files are loaded before the first test begins. */
export const timeoutSignal = () => AbortSignal.timeout(20_000);

/** A lab, and a function that starts a fast cluster of three in a new folder. */
export async function newLab(
  context: TestContext,
  options: Partial<Parameters<typeof openLiveSource>[0]> = {},
) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-unit-"));
  const commandContext = scriptedContext(context);
  const { lab } = commandContext;
  context.after(() => rm(folder, { recursive: true, force: true }));
  const opened: LiveCluster[] = [];
  const start = (signal: AbortSignal = never) =>
    lab.start({
      signal,
      open: async (closing) => {
        const source = await openLiveSource({
          folder,
          size: 3,
          startAnew: false,
          preset: "paper",
          signal: closing,
          fileFailed: (_node, _file, error) => assert.fail(String(error)),
          ...options,
        });
        opened.push(source.control);
        return runningCluster(source, source.control);
      },
    });
  return { lab, parts: commandContext, start, opened, folder };
}
