import { basename } from "node:path";
import type { InputDoubt, LabLog } from "../../other-logs/index.ts";
import { fileNoticeText, type FileNotice } from "../../file-text/index.ts";

interface FileNotices {
  /** The folder or archive. A notice without a name is about it. */
  readonly below: string;
  readonly notices: readonly { readonly name: string; readonly notice: FileNotice }[];
}

/** The notices that mean that lines may be missing. */
export function inputDoubtsIn({ below, notices }: FileNotices): readonly InputDoubt[] {
  return notices
    .filter(({ notice }) => !isHarmlessNotice(notice))
    .map(({ name, notice }) => ({ file: basename(name || below), text: fileNoticeText(notice) }));
}

/** A log keeps only so many doubts, because an archive may have thousands of logs and of unread files. */
const maxDoubts = 20;

/** The unread lines may be of any node, so each log that was found with them gets the doubts. */
export function withInputDoubts(log: LabLog, doubts: readonly InputDoubt[]): LabLog {
  if (doubts.length === 0) return log;
  return { ...log, inputDoubts: [...(log.inputDoubts ?? []), ...doubts.slice(0, maxDoubts)] };
}

/** The harmless kinds are listed, so that a new kind of notice is a doubt by default. */
const harmlessKinds: ReadonlySet<FileNotice["kind"]> = new Set([
  "utf16",
  "copy",
  "report",
  "earlierRun",
  "otherFiles",
  "empty",
  "changedOnDisk",
]);

export function isHarmlessNotice(notice: FileNotice): boolean {
  return harmlessKinds.has(notice.kind) || (notice.kind === "archive" && notice.why === "beside");
}
