import { readdir, readFile, writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import {
  blankCommentsAndStrings,
  findClosingBracket,
  goFunctionsIn,
  Insertions,
} from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";
import { readBundledGoFile } from "../lab/go-file.ts";

type Replaced = Readonly<Record<string, string>>;

/**
 * Makes the seeds of a lab on top of Raft cheap; `network/pace.go` says how. Returns entries to be laid over
 * `replaced`, the `Replace` of the overlay so far. The copies are written into `folder`.
 */
export async function clientPaceOverlayFor(
  lab: Pick<GoLab, "folder" | "module" | "raftFolder" | "root">,
  replaced: Replaced,
  folder: string,
): Promise<Replaced> {
  if (lab.folder === lab.raftFolder) return {};
  const textOf = (path: string) => readFile(replaced[path] ?? path, "utf8");
  const network = join(lab.root, "labrpc", "labrpc.go");
  const texts = new Map([
    [join(lab.root, "labrpc", "raftlab_pace.go"), await readBundledGoFile("network/pace.go")],
    [network, (await textOf(network)).replace(recordedCall, "$& raftlabSlowsRetries($1);")],
  ]);
  for (const path of await testerFilesOf(lab)) {
    const text = withClientPace(await textOf(path), lab.module);
    if (text !== undefined) texts.set(path, text);
  }
  const copies: Record<string, string> = {};
  for (const [at, [path, text]] of [...texts].entries()) {
    copies[path] = join(folder, `paced-${at}.go`);
    await writeFile(copies[path], text);
  }
  return copies;
}

const recordedCall = /\{ raftlabCall\(\w{1,80}, (\w{1,80})\);/;

/** Since 2025, the loops of the clients are in a package that the labs share. */
async function testerFilesOf({ folder, root }: Pick<GoLab, "folder" | "root">) {
  const shared = join(root, "kvtest1");
  const [own, others] = await Promise.all([readdir(folder), readdir(shared).catch(() => [])]);
  return [
    ...own.filter((name) => /(?:^|_)test\.go$/.test(name)).map((name) => join(folder, name)),
    ...others.filter((name) => name.endsWith(".go")).map((name) => join(shared, name)),
  ];
}

/** The head of a loop that neither a count nor the clock ends. */
const openLoop =
  /\bfor (?:true |atomic\.Load\w{1,8}\(&?\w{1,80}\) == 0 |\w{1,80} := 0; true; \w{1,80}\+\+ )?\{/g;
const operation = /(?:Get|Put|Append)(?:Json)?\(/;

/** A test that fails if a number is too small may count operations. */
function checksMinimum(code: string): boolean {
  return [...code.matchAll(/\bif [\w.()]{1,80} <=? /g)].some(({ 0: comparison, index }) => {
    return /^[^{\n]{1,80}\{[^{}]{0,400}Fatal/.test(code.slice(index + comparison.length));
  });
}

/**
 * Takes a file of the tester. Each sleep is announced, and a client may rest before each round of an open loop.
 * Every line keeps its line number. Undefined if the file has neither.
 */
export function withClientPace(text: string, module: string): string | undefined {
  const code = blankCommentsAndStrings(text);
  const insertions = new Insertions(text);
  for (const { body, end } of goFunctionsIn(code)) {
    const inside = code.slice(body, end);
    if (checksMinimum(inside)) continue;
    for (const found of inside.matchAll(/\btime\.Sleep\(/g)) {
      const open = body + found.index + found[0].length - 1;
      insertions.add(open + 1, "raftlabPace.RaftLabSleeps(");
      insertions.add(findClosingBracket(code, open), ")");
    }
    for (const found of inside.matchAll(openLoop)) {
      const open = body + found.index + found[0].length - 1;
      const isOfClient = operation.test(code.slice(open, findClosingBracket(code, open)));
      if (isOfClient) insertions.add(open + 1, " raftlabPace.RaftLabRound();");
    }
  }
  if (insertions.count === 0) return undefined;
  insertions.addImports(code, { raftlabPace: posix.join(module, "labrpc") });
  return insertions.toString();
}
