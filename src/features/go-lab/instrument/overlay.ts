import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { readPackage } from "../lab/go-package.ts";
import { blankCommentsAndStrings } from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";
import {
  patchHarness,
  patchNetwork,
  patchPersister,
  patchRaft,
  patchService,
  type PatchedFile,
} from "./patch.ts";
import { withRequestRecorder } from "./request-calls.ts";
import { persisterFieldIn } from "./service-calls.ts";
import { withFailureRecorder } from "./failure-recorder-calls.ts";

export interface Overlay {
  /** The file for `go build -overlay`; undefined if nothing can be recorded and Go needs no overlay. */
  readonly path: string | undefined;
  /** Says what the recording lacks, in one sentence for each thing. */
  readonly missing: readonly string[];
}

/**
 * Copies the lab's own files into `folder` and adds the recorder to the copies. Also writes the overlay
 * file, which tells Go to build the copies. The student's files do not change.
 */
export async function writeOverlay(lab: GoLab, folder: string): Promise<Overlay> {
  const network = join(lab.root, "labrpc", "labrpc.go");
  const patched = new Map<string, PatchedFile>();
  patched.set(network, await patchNetwork(await readFile(network, "utf8")));
  const { text: recorded, missing: lacking = [] } = patched.get(network) ?? {};
  if (recorded === undefined)
    return { path: await writePlainOverlay(lab, folder), missing: lacking };
  const missing: string[] = [];
  for (const path of [
    join(lab.raftFolder, "persister.go"),
    join(lab.root, "tester1", "persister.go"),
  ]) {
    const text = await readFile(path, "utf8").catch(() => undefined);
    if (text !== undefined) patched.set(path, patchPersister(text, lab.module));
  }
  if (![...patched].some(([path, { text }]) => path !== network && text !== undefined)) {
    missing.push(
      "Saved state is not recorded: persister.go has no Save method that takes it as []byte.",
    );
  }
  if (lab.raftFolder !== lab.folder) {
    patched.set(network, { text: await withRequestRecorder(recorded), missing: lacking });
    missing.push(...(await addService(patched, lab)));
    await addFailureRecorder(patched, lab);
    return { path: await write(patched, lab, folder), missing };
  }
  const names = (await readdir(lab.folder)).filter((name) => name.endsWith(".go"));
  for (const name of names.filter((each) => each !== "persister.go")) {
    const path = join(lab.folder, name);
    const text = await readFile(path, "utf8");
    if (isOfTester(name, text)) patched.set(path, patchHarness(text, lab.module));
  }
  await addRaft(patched, lab.folder, lab.module);
  await addFailureRecorder(patched, lab);
  return {
    path: await write(patched, lab, folder),
    missing: [...missing, ...missingNotesOf(patched)],
  };
}

/** Writes the overlay with which the lab builds without the recorder; undefined if it needs none. */
export async function writePlainOverlay(lab: GoLab, folder: string): Promise<string | undefined> {
  return lab.goMod === undefined ? undefined : await write(new Map(), lab, folder);
}

/** Adds the files of a lab on top of Raft, and those of its Raft. Returns what the recording lacks. */
async function addService(
  patched: Map<string, PatchedFile>,
  lab: GoLab,
): Promise<readonly string[]> {
  const field = persisterFieldIn(blankCommentsAndStrings((await readPackage(lab.raftFolder)).text));
  for (const folder of [...lab.serviceFolders, lab.raftFolder]) {
    const ownField = folder === lab.raftFolder ? field : undefined;
    const paths = (await readdir(folder)).map((name) => join(folder, name));
    for (const path of paths.filter((each) => each.endsWith(".go") && !patched.has(each))) {
      const text = await readFile(path, "utf8");
      patched.set(path, patchService(text, lab.module, ownField, folder === lab.folder));
    }
  }
  const all = [...patched.values()];
  const has = (call: string) => all.some(({ text }) => text?.includes(`raftlab.${call}(`));
  if (!has("RaftLabMember")) {
    return ["No node is recorded: the function Make of your Raft lacks the lab's parameters."];
  }
  const missing = all.flatMap((each) => each.missing);
  if (!has("RaftLabMake")) {
    missing.push("Applied entries and hangs are not recorded: no Raft struct has a persister.");
  } else if (!has("RaftLabReceive")) {
    missing.push(
      "Applied entries are not recorded: Raft Lab does not find where your service reads applyCh.",
    );
  }
  return missing;
}

/** Adds the student's files in the folder of Raft, if the service calls one of their functions. */
async function addRaft(patched: Map<string, PatchedFile>, folder: string, module: string) {
  const names = (await readdir(folder)).filter((name) => /(?<!_test)\.go$/.test(name));
  const paths = names.map((name) => join(folder, name));
  const texts = await Promise.all(paths.map((path) => readFile(path, "utf8")));
  const field = texts.map((text) => persisterFieldIn(blankCommentsAndStrings(text))).find(Boolean);
  if (field === undefined) return;
  for (const [at, path] of paths.entries()) {
    if (patched.get(path)?.text !== undefined) continue;
    patched.set(path, patchRaft(texts[at] ?? "", module, field));
  }
}

/** Adds the calls that record how a test stands when it fails. They come last, on top of all others. */
async function addFailureRecorder(patched: Map<string, PatchedFile>, lab: GoLab): Promise<void> {
  // Since 2025, the labs on top of Raft check their clients' responses in a package that they share.
  const shared = lab.folder === lab.raftFolder ? [] : [join(lab.root, "kvtest1")];
  for (const folder of new Set([lab.raftFolder, lab.folder, ...lab.serviceFolders, ...shared])) {
    const names = await readdir(folder).catch(() => []);
    for (const name of names.filter((each) => each.endsWith(".go"))) {
      const path = join(folder, name);
      const { text: before = await readFile(path, "utf8"), missing = [] } = patched.get(path) ?? {};
      const isTesters =
        name === "config.go" || name === "persister.go" || name.endsWith("_test.go");
      const isOfRaft = folder === lab.raftFolder && !isTesters;
      const text = withFailureRecorder(before, lab.module, { isOfRaft });
      if (text !== undefined) patched.set(path, { text, missing });
    }
  }
}

/**
 * Whether a file belongs to the tester. The student writes raft.go. The tester's files lie beside it, and
 * use testing.T or a channel of ApplyMsg; any other file is the student's own.
 */
function isOfTester(name: string, text: string): boolean {
  return name !== "raft.go" && /\*testing\.T\b|\bchan (?:\w+\.)?ApplyMsg\b/.test(text);
}

async function write(
  patched: ReadonlyMap<string, PatchedFile>,
  lab: GoLab,
  folder: string,
): Promise<string> {
  const replaced: Record<string, string> = {};
  let count = 0;
  for (const [path, { text }] of patched) {
    if (text === undefined) continue;
    const copy = join(folder, `${count++}.go`);
    await writeFile(copy, text);
    replaced[path] = copy;
  }
  if (lab.goMod !== undefined) {
    // Go would take a file named go.mod for a module in the temporary folder.
    const copy = join(folder, "module");
    await writeFile(copy, lab.goMod);
    replaced[join(lab.root, "go.mod")] = copy;
  }
  const overlay = join(folder, "overlay.json");
  await writeFile(overlay, JSON.stringify({ Replace: replaced }));
  return overlay;
}

function missingNotesOf(patched: ReadonlyMap<string, PatchedFile>): readonly string[] {
  const texts = [...patched.values()].map(({ text }) => text ?? "");
  const has = (call: string): boolean => texts.some((text) => text.includes(`raftlab.${call}(`));
  const missing = [...patched.values()].flatMap((each) => each.missing);
  if (!has("RaftLabApply")) {
    missing.push("Applied entries are not recorded: the tester has no loop over applyCh.");
  }
  if (!has("RaftLabStart")) {
    missing.push(
      "Calls of Start are not recorded: no Raft struct has both a persister and the lab's method Start.",
    );
  }
  if (!has("RaftLabMade")) {
    missing.push(
      "Make is not recorded, so a node that hangs may go unnoticed: no function Make has the lab's parameters and makes a Raft struct with a persister.",
    );
  }
  return missing;
}
