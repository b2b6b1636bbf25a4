import { basename, dirname, join, posix, resolve } from "node:path";
import { pathExists } from "../../../platform/node/index.ts";
import { layoutOf, type GoLayout } from "./go-layout.ts";
import { readPackage, goFileText, type GoPackage } from "./go-package.ts";

/** A folder with the tests of MIT 6.5840 (6.824 until 2022): of the Raft lab, or of a lab on top of Raft. */
export interface GoLab extends GoLayout {
  /** The year of the lab's tester, as far as its files show: 2018, or 2020 to 2026. */
  readonly edition: number;
  /** The folder of the package that holds the tests, such as …/src/raft. */
  readonly folder: string;
  /** The folder of the student's Raft. In the Raft lab itself, this is `folder`. */
  readonly raftFolder: string;
  /** The folders of the packages between the tests and Raft, such as …/src/shardkv and …/src/shardctrler. */
  readonly serviceFolders: readonly string[];
  /** The names that the tester gives to its groups of nodes; empty unless the lab is sharded. */
  readonly groups: readonly string[];
  /** The folder that holds the lab's packages, such as …/src. */
  readonly root: string;
  /** What stands before `/labrpc` in an import: `6.5840`, or `..` in 2020, or nothing in 2018. */
  readonly module: string;
  /** Since 2026 each server is a process of its own. */
  readonly shape: "oneProcess" | "processes";
}

/** In real time, we record the servers of 2026 only in the Raft lab itself. */
export function isUnrecordedInRealTime(lab: GoLab): boolean {
  return lab.shape === "processes" && lab.folder !== lab.raftFolder;
}

/** Finds the lab whose tests are in the folder; undefined if none can be recorded. It only reads files. */
export async function findLab(folder: string): Promise<GoLab | undefined> {
  const found = await examine(resolve(folder));
  return typeof found === "string" ? undefined : found;
}

/** The lab in a folder that is known to hold one. */
export async function requireLab(folder: string): Promise<GoLab> {
  const lab = await findLab(folder);
  if (lab === undefined) throw new Error(`${folder} contains no tests of the Raft lab`);
  return lab;
}

/** Why the tests in the folder cannot be recorded; undefined if they can, or if it holds no tests of a lab. */
export async function findRecordingObstacle(folder: string): Promise<string | undefined> {
  const found = await examine(resolve(folder));
  return typeof found === "string" ? found : undefined;
}

async function examine(folder: string): Promise<GoLab | string | undefined> {
  const own = await readPackage(folder);
  if (!/^func Test/m.test(own.tests)) return undefined;
  const named = (name: string) => own.imports.find((path) => posix.basename(path) === name);
  // The sharded lab of 2026 reaches the network only through the tester, which lies beside it.
  const network = named("labrpc") ?? named("tester1")?.replace(/tester1$/, "labrpc");
  if (network === undefined) return isRaft(own) ? otherNetwork(own) : undefined;
  const root = await rootAbove(folder);
  const text = await goFileText(join(root, "labrpc", "labrpc.go"));
  if (text === "") return `they import "${network}", but labrpc/labrpc.go is not in ${root}`;
  if (!/\breqMsg\b/.test(text)) {
    return "their labrpc.go is not the network of MIT's lab: it has no type reqMsg, at which Raft Lab records the messages";
  }
  const module = network.slice(0, Math.max(network.lastIndexOf("/"), 0));
  const layout = await layoutOf(root, folder, module);
  if (layout === undefined) {
    return `they import "labrpc", which Go finds only in a folder named src. Move the lab's packages into such a folder`;
  }
  const [raft, ...services] = await raftAndUsers(own, root, module);
  if (raft === undefined) return "the code that they test does not use Raft";
  const edition = await editionOf(root, module, raft);
  const shape = edition === 2026 ? "processes" : "oneProcess";
  const groups = groupsOf(folder, edition);
  const serviceFolders = services.map((each) => each.folder);
  const folders = { folder, raftFolder: raft.folder, serviceFolders, root };
  return { ...layout, ...folders, edition, groups, module, shape };
}

function isRaft({ text }: GoPackage): boolean {
  return /^package raft\b/m.test(text);
}

/** Most packages lie beside labrpc. The package rsm lies one folder deeper. */
async function rootAbove(folder: string): Promise<string> {
  const [above, higher] = [dirname(folder), dirname(dirname(folder))];
  const isHigher =
    !(await pathExists(join(above, "labrpc"))) && (await pathExists(join(higher, "labrpc")));
  return isHigher ? higher : above;
}

/**
 * The package itself if it is Raft, or else the Raft that it imports, directly or through other packages.
 * The packages that lead to Raft follow it. Empty if there is no Raft.
 */
async function raftAndUsers(
  own: GoPackage,
  root: string,
  module: string,
): Promise<readonly GoPackage[]> {
  const prefix = module === "" ? "" : `${module}/`;
  const packages = new Map([[own.folder, own]]);
  const importedBy = ({ imports }: GoPackage) =>
    imports.flatMap((path) =>
      path.startsWith(prefix) ? [join(root, path.slice(prefix.length))] : [],
    );
  if (isRaft(own)) return [own];
  for (const each of packages.values()) {
    for (const folder of importedBy(each)) {
      if (!packages.has(folder)) packages.set(folder, await readPackage(folder));
    }
  }
  const all = [...packages.values()];
  const found = new Set(all.filter(isRaft).slice(0, 1));
  for (const { folder } of found) {
    for (const user of all) if (importedBy(user).includes(folder)) found.add(user);
  }
  return [...found];
}

/** Since 2025 the tests add groups as they need them, and the controller does not use Raft. */
function groupsOf(folder: string, edition: number): readonly string[] {
  if (!basename(folder).startsWith("shardkv")) return [];
  if (edition < 2025) return ["100", "101", "102", "controller"];
  return Array.from({ length: 9 }, (_, at) => String(at + 1));
}

function otherNetwork({ imports }: GoPackage): string {
  const other = imports.find((path) => /rpc/i.test(posix.basename(path)));
  const how = other === undefined ? "do not use" : `send their messages through "${other}", not`;
  return `their nodes ${how} labrpc, the network of MIT's lab. Raft Lab records only that network`;
}

async function editionOf(root: string, module: string, raft: GoPackage): Promise<number> {
  if (await pathExists(join(root, "main", "raft1d.go"))) return 2026;
  if (await pathExists(join(root, "tester1"))) return 2025;
  if (/^func Test\w+3[A-D]\(/m.test(raft.tests)) return 2024;
  if (/\*Persister\) Save\(/.test(raft.text)) return 2023;
  if (/^func TestSnapshotInit2D\(/m.test(raft.tests)) return 2022;
  if (/\bSnapshotValid\b/.test(raft.text)) return 2021;
  return module === "" ? 2018 : 2020;
}
