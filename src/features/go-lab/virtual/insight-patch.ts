import { readdir, writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { goFileText } from "../lab/go-package.ts";
import {
  blankCommentsAndStrings,
  findClosingBracket,
  goFunctionsIn,
  Insertions,
  type GoFunction,
} from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";
import { isPersister } from "../instrument/service-calls.ts";
import { readBundledGoFile } from "../lab/go-file.ts";

/**
 * Adds the code that records prints, variables and lines. It sleeps until `RAFTLAB_INSIGHT=1` wakes it, so one
 * program serves the search and the replay. `replaced` is the recorder's overlay. Returns the entries that
 * must be laid over it, with copies in `folder`; none if the lab is not recorded.
 */
export async function insightOverlayFor(
  lab: Pick<GoLab, "root" | "raftFolder" | "module">,
  replaced: Readonly<Record<string, string>>,
  folder: string,
): Promise<Readonly<Record<string, string>>> {
  const network = join(lab.root, "labrpc");
  const recorder = replaced[join(network, "labrpc.go")];
  if (recorder === undefined) return {};
  const texts = new Map([[join(network, "labrpc.go"), withPositions(await goFileText(recorder))]]);
  for (const name of insightFiles) {
    texts.set(join(network, `raftlab-${name}.go`), await readBundledGoFile(`insight/${name}.go`));
  }
  for (const name of await readdir(lab.raftFolder)) {
    if (!name.endsWith(".go") || name.endsWith("_test.go")) continue;
    const path = join(lab.raftFolder, name);
    const text = patchForInsight(await goFileText(replaced[path] ?? path), lab.module);
    if (text !== undefined) texts.set(path, text);
  }
  const entries: Record<string, string> = {};
  for (const [at, [path, text]] of [...texts].entries()) {
    entries[path] = join(folder, `insight-${at}.go`);
    await writeFile(entries[path], text);
  }
  return entries;
}

const insightFiles = [
  "acts",
  "handlings",
  "lives",
  "positions",
  "prints",
  "probes",
  "records",
  "services",
  "values",
  "variables",
  "writes",
];

/** Takes labrpc.go with the recorder in it, and adds the calls of `positions.go`, `lives.go` and `services.go`. */
function withPositions(text: string): string {
  const code = blankCommentsAndStrings(text);
  const insertions = new Insertions(text);
  for (const { self, type, name, parameters, body } of goFunctionsIn(code)) {
    const last = parameters.at(-1)?.name;
    if (name === "raftlabBegin") insertions.add(body + 1, ` raftlabBeforeRecord(${last});`);
    if (name === "raftlabCall") insertions.add(body + 1, ` raftlabBeforeCall(${last});`);
    if (name === "RaftLabMade") insertions.add(body + 1, ` raftlabBeforeMade(${last});`);
    const [first, second, third] = parameters.map((each) => each.name);
    if (name === "raftlabHandle") insertions.add(body + 1, ` raftlabBeforeHandle(${first});`);
    if (name === "raftlabControl")
      insertions.add(body + 1, ` raftlabBeforeControl(${second}, ${last});`);
    if (name === "RaftLabMember")
      insertions.add(body + 1, ` raftlabBeforeMember(${first}, ${second}, ${third});`);
    if (type === "ClientEnd" && name === "Call") {
      insertions.add(body + 1, ` raftlabBeforeWay(${self}.endname, ${first});`);
    }
  }
  for (const { index } of code.matchAll(/\bmake\(chan replyMsg\b/g)) {
    insertions.add(index, "raftlabMadeInStep(");
    insertions.add(findClosingBracket(code, index + "make".length) + 1, ")");
  }
  return insertions.toString();
}

/**
 * Adds to a file of the student's Raft the calls that tell which node a goroutine works for, and where the
 * node's variables are. The file may have the recorder in it already. Every line keeps its line number.
 * Undefined if the file needs no call.
 */
export function patchForInsight(text: string, module: string): string | undefined {
  const code = blankCommentsAndStrings(text);
  const insertions = new Insertions(text);
  for (const each of goFunctionsIn(code)) {
    const { self, type, hasPointer, name, body } = each;
    if (code.charAt(body) !== "{") continue;
    if (type === undefined && name === "Make") addToMake(each, insertions, code);
    if (type !== "Raft" || !hasPointer || self === "_") continue;
    if (code.slice(body, findClosingBracket(code, body)).includes("NewDecoder(")) {
      insertions.add(body + 1, ` ${alias}.RaftLabRestores(${self});`);
    }
    if (/^[A-Z]/.test(name)) {
      insertions.add(body + 1, ` defer ${alias}.RaftLabLeave(${alias}.RaftLabEnter(${self}));`);
    }
  }
  if (insertions.count === 0) return undefined;
  insertions.addImports(code, { [alias]: posix.join(module, "labrpc") });
  return insertions.toString();
}

const alias = "raftlabInsight";

/** The result of `Make` gets a name if it has none, so that we see the node however it was built. */
function addToMake({ parameters, body }: GoFunction, insertions: Insertions, code: string): void {
  const persister = parameters[2];
  if (persister === undefined || persister.name === "_" || !isPersister(persister.type)) return;
  const begin = findClosingBracket(code, code.indexOf("(", code.lastIndexOf("\nfunc", body))) + 1;
  const result = code.slice(begin, body).trim();
  const named = /^\(([a-zA-Z]\w*) [\w.*]+\)$/.exec(result)?.[1];
  if (named === undefined) {
    if (!/^[\w.*]+$/.test(result)) return;
    insertions.add(begin, " (raftlabMade");
    insertions.add(code.indexOf(result, begin) + result.length, ")");
  }
  const before = `${alias}.RaftLabBeginMake(${persister.name})`;
  const call = ` defer ${alias}.RaftLabEndMake(${before}, &${named ?? "raftlabMade"});`;
  insertions.add(afterRecorder(code, body + 1), call);
}

/** The recorder's own calls come first, because they may give the node its number. */
function afterRecorder(code: string, at: number): number {
  return code.startsWith(" raftlab.", at) ? afterRecorder(code, code.indexOf(";", at) + 1) : at;
}
