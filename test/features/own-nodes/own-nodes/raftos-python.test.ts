import assert from "node:assert/strict";
import { mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { findRaftosPythons, pythonWithRaftos } from "../../../../src/features/own-nodes/index.ts";

test("a Python is offered only if it can import raftos, and the trial leaves no file", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-python-"));
  t.after(() => rm(folder, { recursive: true }));
  const library = join(folder, "raftos");
  await mkdir(library);
  for (const name of ["__init__.py", "server.py"]) await writeFile(join(library, name), "pass\n");
  const [{ program, version } = assert.fail("no Python was found")] =
    await findRaftosPythons(folder);
  assert.equal((await readdir(library)).length, 2);

  const startsWith = async (server: string) => {
    await writeFile(join(library, "server.py"), server);
    return (await pythonWithRaftos(program, folder)) !== undefined;
  };
  assert.equal(await startsWith("import a_missing_package\n"), false);
  assert.equal(
    await startsWith("def start(loop): Queue(loop=loop)\n"),
    Number(version.slice(2)) < 10,
  );
  assert.equal(await pythonWithRaftos(join(folder, "python")), undefined);
});
