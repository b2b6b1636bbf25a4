import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { test, type TestContext } from "node:test";
import { findLab, findRecordingObstacle } from "../../../../../src/features/go-lab/index.ts";

type Files = Readonly<Record<string, string>>;

async function folderWith(t: TestContext, files: Files): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-layout-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), text);
  }
  return folder;
}

/** A lab whose Raft has this import. The name of its test has no part, such as `2A`. */
function labFiles(imports: string, root = "src"): Files {
  return {
    [`${root}/labrpc/labrpc.go`]: "package labrpc\n\ntype reqMsg struct{}\n",
    [`${root}/raft/raft.go`]: `package raft\n\n${imports}\n\nfunc Make() {}\n`,
    [`${root}/raft/test_test.go`]: "package raft\n\nfunc TestElection(t *testing.T) {}\n",
  };
}

test("the lab of 2018 is built in a GOPATH above src", async (t) => {
  const folder = await folderWith(t, labFiles('import "labrpc"'));
  const lab = await findLab(join(folder, "src", "raft"));
  assert.equal(lab?.edition, 2018);
  assert.equal(lab.environment["GO111MODULE"], "off");
  assert.equal(lab.environment["GOPATH"]?.split(delimiter)[0], folder);
});

test("the lab of 2020 is built without modules, even if somebody added a go.mod", async (t) => {
  const files = {
    ...labFiles('import "../labrpc"'),
    "go.mod": "module mine\n",
  };
  const lab = await findLab(join(await folderWith(t, files), "src", "raft"));
  assert.deepEqual([lab?.edition, lab?.environment["GO111MODULE"]], [2020, "off"]);
});

test("a go.mod above src is used as it is", async (t) => {
  const imports = 'import (\n\t// "../labrpc"\n\t"sync"\n\trpc "mine/src/labrpc"\n)';
  const files = { ...labFiles(imports), "go.mod": "module mine\n\ngo 1.17\n" };
  const folder = await folderWith(t, files);
  const lab = await findLab(join(folder, "src", "raft"));
  assert.deepEqual(
    [lab?.root, lab?.module, lab?.minimumGo, lab?.goMod, lab?.environment],
    [join(folder, "src"), "mine/src", "1.17", undefined, {}],
  );
});

test("a missing go.mod is made from the imports", async (t) => {
  const folder = await folderWith(t, labFiles('import "6.824/labrpc"'));
  assert.match((await findLab(join(folder, "src", "raft")))?.goMod ?? "", /^module 6\.824\n/);
});

test("a lab that cannot be recorded is told why", async (t) => {
  const network = "src/labrpc/labrpc.go";
  const cases: readonly (readonly [Files, string, RegExp])[] = [
    [labFiles('import "course/rpc"'), "src/raft", /through "course\/rpc", not labrpc/],
    [labFiles('import "sync"'), "src/raft", /do not use labrpc/],
    [{ ...labFiles('import "a/labrpc"'), [network]: "" }, "src/raft", /labrpc\.go is not in /],
    [{ ...labFiles('import "a/labrpc"'), [network]: "package labrpc" }, "src/raft", /reqMsg/],
    [labFiles('import "labrpc"', "lab"), "lab/raft", /only in a folder named src/],
  ];
  for (const [files, tests, cause] of cases) {
    const folder = join(await folderWith(t, files), tests);
    assert.equal(await findLab(folder), undefined);
    assert.match((await findRecordingObstacle(folder)) ?? "", cause);
  }
});

test("a folder without tests is no lab, and has no obstacle", async (t) => {
  const folder = join(await folderWith(t, labFiles('import "labrpc"')), "src");
  assert.deepEqual(
    [await findLab(folder), await findRecordingObstacle(folder)],
    [undefined, undefined],
  );
});

/** A package with tests in a lab of 2025. It imports the network and these packages. */
function serviceFiles(name: string, ...imports: readonly string[]): Files {
  const lines = ["labrpc", ...imports].map((path) => `import "a/${path}"\n`).join("");
  return {
    ...labFiles('import "a/labrpc"'),
    "src/tester1/config.go": "package tester\n",
    [`src/${name}/server.go`]: `package service\n\n${lines}`,
    [`src/${name}/kv_test.go`]: "package service\n\nfunc TestBasic4A(t *testing.T) {}\n",
  };
}

test("a lab on top of Raft leads to its Raft, also through another package", async (t) => {
  const files = {
    ...serviceFiles("kvraft1/rsm", "raft"),
    ...serviceFiles("shardkv1", "kvraft1/rsm"),
  };
  const root = join(await folderWith(t, files), "src");
  const [rsm, sharded] = [
    await findLab(join(root, "kvraft1/rsm")),
    await findLab(join(root, "shardkv1")),
  ];
  assert.deepEqual([rsm?.root, rsm?.raftFolder, rsm?.groups], [root, join(root, "raft"), []]);
  assert.deepEqual([sharded?.raftFolder, sharded?.groups[0]], [join(root, "raft"), "1"]);
});

test("a lab that reaches the network only through the tester is found", async (t) => {
  const files = {
    ...serviceFiles("shardkv1"),
    "src/shardkv1/server.go": 'package service\nimport "a/tester1"\nimport "a/raft"\n',
    "src/main/raft1d.go": "",
  };
  const lab = await findLab(join(await folderWith(t, files), "src", "shardkv1"));
  assert.deepEqual([lab?.module, lab?.shape], ["a", "processes"]);
});

test("a service without Raft is told why it is not recorded", async (t) => {
  const files = {
    ...serviceFiles("kvsrv"),
  };
  const root = join(await folderWith(t, files), "src");
  assert.match((await findRecordingObstacle(join(root, "kvsrv"))) ?? "", /does not use Raft/);
});
