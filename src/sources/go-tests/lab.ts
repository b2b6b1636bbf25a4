import { readdir, readFile, stat } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";

/** A folder with the tests of the Raft lab of MIT 6.5840, which was 6.824 until 2022. */
export interface Lab {
  /** The year of the lab's tester, as far as its files show: 2021 to 2026. */
  readonly edition: number;
  /** The folder of the package that holds the tests, such as …/src/raft. */
  readonly folder: string;
  /** The folder that holds go.mod. */
  readonly root: string;
  /** The name of the module, such as `6.5840`. */
  readonly module: string;
  /** The Go version that go.mod asks for, such as `1.22`. */
  readonly minimumGo: string;
  /** Since 2026 each server is a process of its own. */
  readonly shape: "oneProcess" | "processes";
}

/** Finds the lab whose tests are in the folder; undefined if there are none. It only reads files. */
export async function findLab(folder: string): Promise<Lab | undefined> {
  const path = resolve(folder);
  const names = await readdir(path).catch(() => []);
  const tests = await Promise.all(
    names.filter((name) => name.endsWith("_test.go")).map((name) => textOf(join(path, name))),
  );
  if (!tests.some((text) => /^package raft\b/m.test(text) && labTest.test(text))) return undefined;
  const root = await rootAbove(path);
  if (root === undefined) return undefined;
  const network = await textOf(join(root, "labrpc", "labrpc.go"));
  if (!/\breqMsg\b/.test(network)) return undefined;
  const goMod = await textOf(join(root, "go.mod"));
  return {
    edition: await editionOf(root, path, tests.join("\n")),
    folder: path,
    root,
    module: /^module\s+"?([^\s"]+)/m.exec(goMod)?.[1] ?? basename(root),
    minimumGo: /^go\s+(\d+\.\d+(?:\.\d+)?)/m.exec(goMod)?.[1] ?? "1.13",
    shape: (await hasServerProgram(root)) ? "processes" : "oneProcess",
  };
}

/** The name of each lab test ends with its part of the lab: `TestBasicAgree3B` belongs to part 3B. */
const labTest = /^func Test\w+[234][A-D]\(/m;

async function editionOf(root: string, folder: string, tests: string): Promise<number> {
  if (await hasServerProgram(root)) return 2026;
  if (await exists(join(root, "tester1"))) return 2025;
  if (/^func Test\w+3[A-D]\(/m.test(tests)) return 2024;
  const persister = await textOf(join(folder, "persister.go"));
  if (/\)\s*Save\(/.test(persister)) return 2023;
  return /^func TestSnapshotInit2D\(/m.test(tests) ? 2022 : 2021;
}

function hasServerProgram(root: string): Promise<boolean> {
  return exists(join(root, "main", "raft1d.go"));
}

async function rootAbove(folder: string): Promise<string | undefined> {
  for (let at = folder; ; at = dirname(at)) {
    if (await exists(join(at, "go.mod"))) return at;
    if (dirname(at) === at) return undefined;
  }
}

async function exists(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}

async function textOf(path: string): Promise<string> {
  return readFile(path, "utf8").catch(() => "");
}
