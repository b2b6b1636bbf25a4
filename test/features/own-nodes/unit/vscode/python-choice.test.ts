import assert from "node:assert/strict";
import { chmod, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { editorWith } from "./editor-with.ts";

const skip = process.platform === "win32" && "the stand-in for Python is a script of a shell";

/** A raftos project on a computer without any Python. */
async function projectWith(context: TestContext, python: string, files = {}) {
  const setup = JSON.stringify({ wire: "raftos", command: `${python} node.py` });
  const editor = await editorWith(context, { "raft-nodes.jsonc": setup, ...files });
  for (const name of ["PATH", "HOME", "USERPROFILE", "VIRTUAL_ENV", "CONDA_PREFIX"]) {
    const old = process.env[name];
    process.env[name] = editor.root;
    context.after(() => {
      if (old === undefined) Reflect.deleteProperty(process.env, name);
      else process.env[name] = old;
    });
  }
  return editor;
}

test(
  "the Python is chosen before the only consent, and the next folder gets it unasked",
  { skip },
  async (context) => {
    const first = await projectWith(context, "python3", {
      "bin/python": "#!/bin/sh\necho raftos in 3.7\n",
    });
    const python = join(first.root, "bin/python");
    await chmod(python, 0o755);
    const consents: string[] = [];
    const decline = {
      showInformationMessage: (_text: string, { detail }: { detail: string }) =>
        Promise.resolve(void consents.push(detail)),
    };
    Object.assign(first.vscode.window, decline);
    first.calls.press(0);
    await first.run("raftLab.startOwnNodes");
    assert.equal(first.calls.shown[0]?.choices[0], "Python 3.7 with raftos");
    assert.deepEqual(
      consents.map((text) => text.includes(python)),
      [true],
    );

    // No search finds this Python any more.
    Object.assign(process.env, { VIRTUAL_ENV: "", CONDA_PREFIX: "" });
    const script = 'import raftos\nraftos.register("127.0.0.1:8000", cluster=["127.0.0.1:8001"])';
    const next = await editorWith(context, { "node.py": script }, first.globalState);
    await next.run("raftLab.startOwnNodes", { isAgain: true });
    assert((await readFile(join(next.root, "raft-nodes.jsonc"), "utf8")).includes(python));
  },
);

test("a student without a Python gets help, or our own cluster", async (context) => {
  const { run, calls, vscode } = await projectWith(context, "python3");
  const done: string[] = [];
  const note = (text: string) => Promise.resolve(void done.push(text));
  Object.assign(vscode.env, { clipboard: { writeText: note } });
  Object.assign(vscode.commands, { executeCommand: note });
  for (const item of [0, 1]) {
    calls.press(item);
    await run("raftLab.startOwnNodes");
  }
  assert.deepEqual(done, [
    "conda create -n raftos -c conda-forge python=3.7",
    "raftLab.startCluster",
  ]);
});

for (const [what, python, files] of [
  ["Python", "env/python", {}],
  ["raftos", "python3", { "raftos/server.py": "" }],
] as const) {
  test(`a project's own ${what} is not tried before the student agrees`, async (context) => {
    const { run, calls } = await projectWith(context, python, files);
    await run("raftLab.startOwnNodes");
    assert.deepEqual(
      calls.shown.map(({ text }) => text),
      ["Start the nodes of raft-nodes.jsonc?"],
    );
  });
}
