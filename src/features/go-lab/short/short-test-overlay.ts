import { writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { goFileText, readPackage } from "../lab/go-package.ts";
import { blankCommentsAndStrings, goFunctionsIn, Insertions } from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";
import { readBundledGoFile } from "../virtual/index.ts";

const ofNetwork = [
  "faults",
  "interruptions",
  "nodes",
  "pauses",
  "rounds",
  "script",
  "service",
  "wires",
];

/**
 * Adds the short test to a Raft lab. It changes no run of the course's tests. `overlay` is the `Replace` that has
 * the recorder and the harsh faults. Returns the entries that must be laid over it, with copies in `folder`.
 */
export async function shortTestOverlayFor(
  lab: GoLab,
  overlay: Readonly<Record<string, string>>,
  folder: string,
): Promise<Readonly<Record<string, string>>> {
  const [network, gob] = [join(lab.root, "labrpc"), join(lab.root, "labgob")];
  const calls = join(network, "labrpc.go");
  const keepsTypes = /^var checked map\[/m.test((await readPackage(gob)).text);
  const forgetting = await readBundledGoFile("short/types.go");
  const ours = new Map([
    [
      join(gob, "raftlab-types.go"),
      keepsTypes ? forgetting : forgetting.replace("checked = nil", ""),
    ],
    [join(lab.folder, "raftlab-short_test.go"), await readBundledGoFile("short/entry_test.go")],
  ]);
  for (const name of ofNetwork) {
    ours.set(
      join(network, `raftlab-short-${name}.go`),
      await readBundledGoFile(`short/${name}.go`),
    );
  }
  const replaced = { [calls]: join(folder, "short-labrpc.go") };
  await writeFile(
    join(folder, "short-labrpc.go"),
    withOwnCalls(await goFileText(overlay[calls] ?? calls)),
  );
  for (const [at, [path, text]] of [...ours].entries()) {
    replaced[path] = join(folder, `short-${at}.go`);
    // Our files import the lab's packages from a module named `lab`.
    const own = text.replace(
      /"lab\/(\w+)"/,
      (_, name: string) => `"${posix.join(lab.module, name)}"`,
    );
    await writeFile(replaced[path], own);
  }
  return replaced;
}

/** While a round is played, the lab's `Call` hands each call to it. */
function withOwnCalls(text: string): string {
  const insertions = new Insertions(text);
  for (const { type, name, self, parameters, body } of goFunctionsIn(
    blankCommentsAndStrings(text),
  )) {
    if (type !== "ClientEnd" || name !== "Call") continue;
    const values = [self, ...parameters.map((each) => each.name)].join(", ");
    insertions.add(
      body + 1,
      ` if raftlabPlaying != nil { return raftlabPlaying.call(${values}) };`,
    );
  }
  return insertions.toString();
}
