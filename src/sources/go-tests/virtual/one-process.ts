import { join, posix } from "node:path";
import { goFileText } from "../lab/go-package.ts";
import { codeOnly } from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";
import { goFile } from "./go-file.ts";

/** Each `anchor` in the code of a file becomes `replacement`. Neither has a line break, so lines keep their numbers. */
type Edit = readonly [anchor: string, replacement: string];

/** The changes to the tester of 2026, by file. The functions that they call say why they are needed. */
const edits: Readonly<Record<string, readonly Edit[]>> = {
  "tester1/sockrpc/rpcclnt.go": [
    ["net.Dial(", "raftlabDial("],
    ["demux.NewTransport(", "raftlabTransport("],
    ["labrpc.Marshall(req)", "raftlabPack(req)"],
  ],
  "tester1/sockrpc/rpcsrv.go": [
    ["net.Listen(", "raftlabListen("],
    ["demux.NewTransport(", "raftlabTransport("],
    ["labrpc.Unmarshall(b, &req)", "raftlabUnpack(b, &req)"],
  ],
  "tester1/daemonclnt.go": [
    ["*exec.Cmd", "*raftlabCommand"],
    ["exec.Command(path(prog, cwd),", "raftlabCommandFor(exec.Command, cwd,"],
    ["os.Remove(", "_ = ("],
  ],
  "tester1/daemonsrv.go": [
    ["mep.Kill()", "_ = mep"],
    ["flag.Parse()", "_ = flag.Parse"],
    ["os.Args[1:]", "args"],
    ["labrpc.MakeNetwork()", "labrpc.RaftLabEnds{}"],
    ["rpcc = ds.rpcc", "raftlabKeepClient(ds.rpcc)"],
    ["ds.persister = <-ds.ch", "raftlabReady(); ds.persister = <-ds.ch"],
  ],
  "tester1/annotator.go": [["rpcc.RPCMarshall(", "raftlabClient().RPCMarshall("]],
};

/**
 * The files with which the servers of 2026 run inside the test's process: the text of each, by its path in
 * the lab. Answers a sentence if the tester is not the one that we know.
 */
export async function inOneProcess(lab: GoLab): Promise<ReadonlyMap<string, string> | string> {
  const files = new Map<string, string>();
  for (const [name, list] of Object.entries(edits)) {
    const path = join(lab.root, name);
    let text = await goFileText(path);
    if (text === "") return unknownTester(`it has no file ${name}`);
    for (const edit of list) {
      const changed = edited(text, edit);
      if (changed === undefined) return unknownTester(`${name} lacks the code "${edit[0]}"`);
      text = changed;
    }
    files.set(path, text);
  }
  if (!codeOnly(await goFileText(join(lab.root, "main", "raft1d.go"))).includes(".NewRfsrv)")) {
    return unknownTester("main/raft1d.go does not start its server with NewRfsrv");
  }
  const added = {
    "ends.go": join(lab.root, "labrpc"),
    "sockets.go": join(lab.root, "tester1", "sockrpc"),
    "commands.go": join(lab.root, "tester1"),
    "server.go": lab.raftFolder,
  };
  for (const [name, folder] of Object.entries(added)) {
    const text = await goFile(`processes/${name}`);
    files.set(join(folder, `raftlab-${name}`), withModule(text, lab.module));
  }
  return files;
}

function unknownTester(reason: string): string {
  return `Raft Lab cannot bring the servers of this tester into one process: ${reason}.`;
}

/** Undefined if the anchor is missing. A comment or a string that quotes it does not count. */
function edited(text: string, [anchor, replacement]: Edit): string | undefined {
  const between = codeOnly(text).split(anchor);
  if (between.length === 1) return undefined;
  let at = 0;
  const pieces = between.map(({ length }) => {
    const piece = text.slice(at, at + length);
    at += length + anchor.length;
    return piece;
  });
  return pieces.join(replacement);
}

/** Our files import the lab's packages from a module named `lab`. */
function withModule(text: string, module: string): string {
  return text.replaceAll('"lab/', () => `"${posix.join(module, "/")}`);
}
