import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { blankCommentsAndStrings, goFunctionsIn, Insertions } from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";
import { readBundledGoFile } from "../lab/go-file.ts";

export interface HarshNetwork {
  /** Entries for `Replace`, to be laid over those of the recorder. */
  readonly replaced: Readonly<Record<string, string>>;
  /** Has a sentence if the lab's network cannot have harsh faults. */
  readonly missing: readonly string[];
}

const noFaults =
  "All seeds have only the tester's own faults, because labrpc.go differs too much from the lab's.";

/**
 * Adds the harsh faults to the lab's network. They do nothing without `RAFTLAB_FAULTS=harsh`, so one program
 * serves all seeds. `recorder` is the `Replace` of the recorder. The copies are written into `folder`.
 */
export async function harshNetworkFor(
  lab: Pick<GoLab, "root">,
  recorder: Readonly<Record<string, string>>,
  folder: string,
): Promise<HarshNetwork> {
  const network = join(lab.root, "labrpc", "labrpc.go");
  const text = withHarshFaults(await readFile(recorder[network] ?? network, "utf8"));
  if (text === undefined) return { replaced: {}, missing: [noFaults] };
  const [copy, faults] = [join(folder, "harsh-labrpc.go"), join(folder, "harsh.go")];
  await writeFile(copy, text);
  await writeFile(faults, await readBundledGoFile("network/harsh.go"));
  const replaced = { [network]: copy, [join(lab.root, "labrpc", "raftlab_harsh.go")]: faults };
  return { replaced, missing: [] };
}

/** The fields of Network that `harsh.go` reads. */
const fields = [/\.mu\.Lock\(\)/, /\.enabled\[/, /\.connections\[/, /\.servers\[/];

/**
 * Takes labrpc.go with the recorder in it. A request is recorded before it is delayed, and a reply after it
 * was held, so the recording shows what the nodes saw. Every line keeps its line number.
 */
export function withHarshFaults(text: string): string | undefined {
  const code = blankCommentsAndStrings(text);
  const call = goFunctionsIn(code).find(
    ({ type, name }) => type === "ClientEnd" && name === "Call",
  );
  const recorded = /\{ raftlabCall\((\w{1,80}), (\w{1,80})\);/.exec(code);
  const reply = "<- raftlabReply(";
  if (call === undefined || recorded === null || !code.includes(reply)) return undefined;
  if (!fields.every((field) => field.test(code))) return undefined;
  const [statement, network, request] = recorded;
  const insertions = new Insertions(text);
  insertions.add(call.body + 1, ` raftlabSends(${call.self}.endname);`);
  insertions.add(
    recorded.index + statement.length,
    ` if raftlabLoses(${network}, ${request}) { ${request}.replyCh ${reply}${request}, replyMsg{}); return };`,
  );
  return insertions.toString().replaceAll(reply, "<- raftlabHarshReply(");
}
