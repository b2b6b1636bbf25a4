import assert from "node:assert/strict";
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { emptyLog } from "../../../../src/raft/index.ts";
import { RaftosFiles } from "../../../../src/sources/live/raftos/raftos-files.ts";
import { RaftosStateFile } from "../../../../src/sources/live/raftos/raftos-state-file.ts";
import { uncompactedLogFileBeginning } from "../../../../src/sources/live/wal/wal.ts";
import { until } from "../../../support/until.ts";
import { folderFor } from "./folders.ts";

const nothing = { currentTerm: 1, votedFor: null, log: emptyLog };

function setTo(value: number) {
  return [{ kind: "command", term: 1, command: `{"x": ${value}}` }] as const;
}

test("the first change of a state is written at once, and quick ones after it together", async (t) => {
  const path = join(await folderFor(t), "127.0.0.1_8000.state_machine");
  const { file } = await RaftosStateFile.open(path, nothing, () => {});
  assert.equal(await file.apply(setTo(0), false), 0);
  assert.equal(await readFile(path, "utf8"), '{"x": 0}');
  let written = 0;
  for (let value = 1; value <= 200; value++) {
    if ((await file.apply(setTo(value), false)) === 0) written++;
  }
  assert(written < 100, `${written} of 200 changes were written by themselves`);
  assert.equal(await file.apply([], true), 0);
  assert.equal(await readFile(path, "utf8"), '{"x": 200}');
});

async function openFiles(stem: string, onError: (file: string, error: unknown) => void) {
  const { files } = await RaftosFiles.open({
    paths: {
      log: `${stem}.log`,
      storage: `${stem}.storage`,
      stateMachine: `${stem}.state_machine`,
    },
    saved: nothing,
    earlierLog: null,
    wal: { log: emptyLog, logFile: uncompactedLogFileBeginning, logFileLost: async () => {} },
    onNotice: () => {},
    addressOf: (id) => id,
    onError,
  });
  return files;
}

test("a state that could not be written is not tried again after the files are closed", async (t) => {
  const folder = await folderFor(t);
  const files = await openFiles(join(folder, "127.0.0.1_8000"), () => {});
  await rm(folder, { recursive: true });
  const now = t.mock.method(performance, "now", () => 1e9);
  t.mock.timers.enable({ apis: ["setTimeout"] });
  files.applied(setTo(1));
  await files.close();
  await mkdir(folder);
  now.mock.mockImplementation(() => 2e9);
  t.mock.timers.runAll();
  await files.settled();
  assert.deepEqual(await readdir(folder), []);
});

test("a state that waits is written soon, though nothing more happens", async (t) => {
  const stem = join(await folderFor(t), "127.0.0.1_8000");
  const files = await openFiles(stem, (file, error) => assert.fail(`${file}: ${String(error)}`));
  t.after(() => files.close());
  for (let value = 1; value <= 20; value++) {
    files.applied(setTo(value));
    await new Promise((resolve) => setImmediate(resolve));
  }
  await until("the newest state", async () => {
    const text = await readFile(`${stem}.state_machine`, "utf8").catch(() => "");
    return text === '{"x": 20}' ? true : undefined;
  });
  files.applied(setTo(21));
  files.applied(setTo(22));
  await files.settled();
  assert.equal(await readFile(`${stem}.state_machine`, "utf8"), '{"x": 22}');
});
