import { readdir } from "node:fs/promises";
import { join, posix } from "node:path";
import { goFileText, readPackage } from "../lab/go-package.ts";
import { blankCommentsAndStrings, Insertions } from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";
import { mainFileOf, serverFoldersOf, serverProgramsOf } from "../lab/server-programs.ts";
import { readBundledGoFile } from "../lab/go-file.ts";

/**
 * Each `anchor` in the code of a file of tester1 becomes `replacement`. Neither has a line break, so lines keep
 * their numbers.
 */
type Edit = readonly [file: string, anchor: string, replacement: string];

/** Edits that work only together. */
interface Change {
  readonly edits: readonly Edit[];
  /**
   * What a tester loses if it lacks an anchor. A tester without any anchor of `"nothing"` does not do the
   * thing that the edits prevent; with only some of them, it loses virtual time.
   */
  readonly loss: "nothing" | "speed" | "virtualTime";
  /** Our files for the package sockrpc, with the edits and without them. */
  readonly added?: string;
  readonly otherwise?: string;
}

/** The changes to the tester of 2026. The functions that they call say why they are needed. */
const changes: readonly Change[] = [
  {
    loss: "virtualTime",
    edits: [
      ["sockrpc/rpcclnt.go", "net.Dial(", "raftlabDial("],
      ["sockrpc/rpcsrv.go", "net.Listen(", "raftlabListen("],
      ["daemonclnt.go", "*exec.Cmd", "*raftlabCommand"],
      [
        "daemonclnt.go",
        "exec.Command(path(prog, cwd),",
        "raftlabCommandFor(exec.Command, cwd, prog,",
      ],
      ["daemonsrv.go", "labrpc.MakeNetwork()", "labrpc.RaftLabEnds{}"],
      ["daemonsrv.go", "ds.persister = <-ds.ch", "raftlabReady(); ds.persister = <-ds.ch"],
    ],
  },
  { loss: "nothing", edits: [["daemonclnt.go", "os.Remove(", "_ = ("]] },
  { loss: "nothing", edits: [["daemonsrv.go", "mep.Kill()", "_ = mep"]] },
  { loss: "nothing", edits: [["daemonsrv.go", "flag.Parse()", "_ = flag.Parse"]] },
  { loss: "nothing", edits: [["daemonsrv.go", "os.Args", "RaftLabArgs(os.Args)"]] },
  // The revision of January has neither.
  {
    loss: "nothing",
    edits: [
      ["daemonsrv.go", "rpcc = ds.rpcc", "raftlabKeepClient(ds.rpcc)"],
      ["annotator.go", "rpcc.RPCMarshall(", "raftlabClient().RPCMarshall("],
    ],
  },
  {
    loss: "speed",
    edits: [
      ["sockrpc/rpcclnt.go", "demux.NewTransport(", "raftlabTransport("],
      ["sockrpc/rpcsrv.go", "demux.NewTransport(", "raftlabTransport("],
    ],
    added: "whole-calls.go",
    otherwise: "streams.go",
  },
  {
    loss: "speed",
    edits: [
      ["sockrpc/rpcclnt.go", "labrpc.Marshall(req)", "raftlabPack(req)"],
      ["sockrpc/rpcsrv.go", "labrpc.Unmarshall(b, &req)", "raftlabUnpack(b, &req)"],
    ],
    added: "packing.go",
  },
];

const otherTypes = "a type in tester1/demux or tester1/sockrpc has changed";

/** A difference from the tester that we know reads like `tester1/daemonsrv.go lacks the code "…"`. */
export type SingleProcessPatch =
  | {
      readonly kind: "ready";
      /** The text of each file, by its path in the lab. */
      readonly files: ReadonlyMap<string, string>;
      /** The differences that cost only speed. */
      readonly differences: readonly string[];
    }
  | { readonly kind: "unknown"; readonly difference: string };

/**
 * The files with which the servers of 2026 run inside the test's process. `overlay` names the copies that
 * already stand in place of the lab's files. With `hasOtherTypes`, the changes for speed are left out:
 * the tester has their anchors, but does not build with them.
 */
export async function patchForSingleProcess(
  lab: GoLab,
  overlay: Readonly<Record<string, string>>,
  hasOtherTypes: boolean,
): Promise<SingleProcessPatch> {
  const tester = join(lab.root, "tester1");
  const files = new Map<string, string>();
  const differences = new Set<string>();
  const add = async (folder: string, name: string) => {
    const text = await readBundledGoFile(`processes/${name}`);
    const module = () => `"${posix.join(lab.module, "/")}`;
    // Our files import the lab's packages from a module named `lab`.
    files.set(join(folder, `raftlab-${name}`), text.replaceAll('"lab/', module));
  };
  for (const { edits, loss, added, otherwise } of changes) {
    const changed = new Map<string, string>();
    const lacks = loss === "speed" && hasOtherTypes ? [otherTypes] : [];
    for (const [name, anchor, replacement] of edits) {
      const path = join(tester, name);
      const text =
        changed.get(path) ?? files.get(path) ?? (await goFileText(overlay[path] ?? path));
      const after = edited(text, anchor, replacement);
      if (after !== undefined) changed.set(path, after);
      else
        lacks.push(`tester1/${name} ${text === "" ? "is missing" : `lacks the code "${anchor}"`}`);
    }
    const [difference] = lacks;
    if (difference === undefined) for (const [path, text] of changed) files.set(path, text);
    else if (loss === "speed") differences.add(difference);
    else if (loss === "virtualTime" || changed.size > 0) return { kind: "unknown", difference };
    const own = difference === undefined ? added : otherwise;
    if (own !== undefined) await add(join(tester, "sockrpc"), own);
  }
  await add(join(lab.root, "labrpc"), "ends.go");
  await add(join(tester, "sockrpc"), "sockets.go");
  await add(tester, "commands.go");
  const difference = await addPrograms(files, lab);
  if (difference !== undefined) return { kind: "unknown", difference };
  await addOwnFlags(files, lab, overlay);
  return { kind: "ready", files, differences: [...differences] };
}

/**
 * Makes each program of a server a function, which our stand-in for `exec.Command` calls. It lies in the
 * external package of the tests, because that may import all others. Returns a difference if it cannot.
 */
async function addPrograms(files: Map<string, string>, lab: GoLab): Promise<string | undefined> {
  const programs = await serverProgramsOf(lab);
  if (programs.length === 0) return "no file main/…d.go has the servers of these tests";
  const own = /^package[ \t]+(\w+)/m.exec(
    blankCommentsAndStrings((await readPackage(lab.folder)).text),
  )?.[1];
  for (const [at, program] of programs.entries()) {
    const main = `raftlabMain${at}`;
    const edits = {
      "package main": `package ${own}_test; import raftlabTester "${posix.join(lab.module, "tester1")}"`,
      "func main()": `func init() { raftlabTester.RaftLabPrograms["${program}"] = ${main} }; func ${main}()`,
      "os.Args": "raftlabTester.RaftLabArgs(os.Args)",
    };
    let text = await goFileText(mainFileOf(lab, program));
    for (const [anchor, replacement] of Object.entries(edits)) {
      const after = edited(text, anchor, replacement);
      if (after === undefined) return `main/${program}.go lacks the code "${anchor}"`;
      text = after;
    }
    files.set(join(lab.folder, `raftlab-${program}_test.go`), text);
  }
  return undefined;
}

/** Each use of a flag's variable, such as `tester.MaxRaftState`, becomes one of the server's own copy. */
async function addOwnFlags(
  files: Map<string, string>,
  lab: GoLab,
  overlay: Readonly<Record<string, string>>,
): Promise<void> {
  const tester = blankCommentsAndStrings((await readPackage(join(lab.root, "tester1"))).text);
  const declared = tester.matchAll(/\bflag\.(Bool|Float64|Int|Int64|String|Uint)Var\(&(\w+)/g);
  const types = new Map([...declared].map(([, type = "", name]) => [name, type.toLowerCase()]));
  for (const folder of await serverFoldersOf(lab)) {
    for (const file of (await readdir(folder)).filter((each) => /(?<!_test)\.go$/.test(each))) {
      const path = join(folder, file);
      const text = await goFileText(overlay[path] ?? path);
      const insertions = new Insertions(text);
      for (const { 0: use, 1: name, index } of blankCommentsAndStrings(text).matchAll(
        /\btester\.(\w+)/g,
      )) {
        if (!types.has(name)) continue;
        insertions.add(index, "(*tester.RaftLabFlag(&");
        insertions.add(index + use.length, `).(*${types.get(name)}))`);
      }
      if (insertions.count > 0) files.set(path, insertions.toString());
    }
  }
}

/** Undefined if the anchor is missing. A comment or a string that quotes it does not count. */
function edited(text: string, anchor: string, replacement: string): string | undefined {
  const between = blankCommentsAndStrings(text).split(anchor);
  if (between.length === 1) return undefined;
  let at = 0;
  const pieces = between.map(({ length }) => {
    const piece = text.slice(at, at + length);
    at += length + anchor.length;
    return piece;
  });
  return pieces.join(replacement);
}
