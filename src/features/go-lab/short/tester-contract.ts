import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { goFileText } from "../lab/go-package.ts";
import { blankCommentsAndStrings, findClosingBracket } from "../lab/go-source.ts";

/** How the student's own tester uses a Raft. A service that asks for more would see a violation in a correct one. */
export interface TesterContract {
  /** The capacity of applyCh. */
  readonly buffer: number;
  readonly takesSnapshots: boolean;
  /** It calls `Snapshot` in a goroutine of its own. */
  readonly snapshotsAside: boolean;
  /** It calls `CondInstallSnapshot` before it takes a snapshot from applyCh. */
  readonly asksToInstall: boolean;
  /** With snapshots, it accepts only the very next entry. Until 2021, it ignores a repeated one. */
  readonly isStrict: boolean;
}

export async function readTesterContract(folder: string): Promise<TesterContract> {
  const names = (await readdir(folder)).filter((name) => name.endsWith(".go"));
  const texts = await Promise.all(names.map((name) => goFileText(join(folder, name))));
  // In each edition, the file that makes the nodes also reads their applyCh.
  return parseTesterContract(
    texts.filter((text) => /= ?(?:raft\.)?Make\(/.test(blankCommentsAndStrings(text))).join("\n"),
  );
}

export function parseTesterContract(tester: string): TesterContract {
  const code = blankCommentsAndStrings(tester);
  const capacity = /\bmake\(chan [\w.]{0,40}ApplyMsg, ?(\w{1,40})/.exec(code)?.[1] ?? "0";
  const call = code.indexOf(".Snapshot(");
  // The function that takes the snapshots, up to that call.
  const start = Math.max(0, code.lastIndexOf("\nfunc ", call));
  const readsApplyCh = (from: number) =>
    ["range ", "<-"].some((each) => code.slice(from, call).includes(each));
  const literal = code.lastIndexOf("go func(", call);
  const isInLiteral =
    literal >= start && findClosingBracket(code, code.indexOf("{", literal)) > call;
  const snapshotsAside =
    /\bgo [\w.[\]]{1,60}\.Snapshot\(/.test(code) ||
    (call !== -1 && isInLiteral && !readsApplyCh(literal));
  // If another function takes them, we do not know whether applyCh is read meanwhile. So no send may block.
  const isKnown = call === -1 || snapshotsAside || readsApplyCh(start);
  return {
    buffer: isKnown && /^\d{1,3}$/.test(capacity) ? Number(capacity) : largeBuffer,
    takesSnapshots: call !== -1,
    snapshotsAside,
    asksToInstall: code.includes(".CondInstallSnapshot("),
    isStrict: code
      .replaceAll(" ", "")
      .split("\n")
      .some((line) => line.includes(".CommandIndex!=") && line.includes("+1")),
  };
}

/** The form in which `go/short/service.go` reads it. */
export function contractText({
  buffer,
  asksToInstall,
  isStrict,
  snapshotsAside,
}: TesterContract): string {
  return [buffer, asksToInstall, isStrict, snapshotsAside].join(" ");
}

/** No script has this many commands. */
const largeBuffer = 1000;
