import { textOfBytes } from "../../../../platform/index.ts";
import { printedFilesIn } from "../../../../sources/node-files/index.ts";
import {
  detectReportFormat,
  fileKindOfName,
  identifyFile,
  isLogByText,
  maxPastedTextLength,
  readPartHeading,
  withLineFeeds,
} from "../../../../sources/file-text/index.ts";
import { isOtherArchive, isReportBackup } from "../file-types.ts";
import { detectArchive } from "./node/detect-archive.ts";
import { submissionFileName, type SubmissionFile } from "./submission-file.ts";

type DetectedContent = Pick<SubmissionFile, "reportForm" | "contentKind">;

/** Recognises a file by its start. Students rename files, often because a course site refuses their ending. */
export async function detectContent(name: string, start: Uint8Array): Promise<DetectedContent> {
  const text = withLineFeeds(textOfBytes(start));
  if (text.startsWith("PK\u0003\u0004"))
    return renamedZip.test(name) || isOtherArchive(name) ? { contentKind: "zip" } : {};
  const archive = await detectArchive(start);
  if (archive !== undefined) return { contentKind: archive };
  const reportForm = detectReportFormat(start);
  if (reportForm !== null) return { reportForm };
  if (/^\s*\{\s*"rafttrace"/.test(text)) return { contentKind: "run" };
  if (/^\s*\{\s*"version"/.test(text) && text.includes('"puzzles"'))
    return { contentKind: "answers" };
  // Under this name, the output of a node stays output, even if it quotes entries.
  const { kind, basis } = identifyFile("node1.log", text);
  if (basis === "text" && (kind === "log" || kind === "nodeOutput")) return { contentKind: kind };
  if (kind === "log" && basis === "excerpt" && isPasteOfLogs(name, text))
    return { contentKind: "pastedLogs" };
  return {};
}

/** A node's own log may begin with the command that has printed it. A `.log.txt` was saved from a terminal. */
function isPasteOfLogs(name: string, text: string): boolean {
  if (/\.txt$/i.test(name) && /_\d{1,5}\.log\b/.test(text)) return true;
  if (fileKindOfName(name) === "log") return false;
  if (text.split("\n").some(printsSeveralFiles)) return true;
  return [...printedFilesIn(name, text).values()].some((printed) =>
    isLogByText("node1.log", printed),
  );
}

function printsSeveralFiles(line: string): boolean {
  return (readPartHeading(line.slice(0, maxPastedTextLength))?.names.length ?? 0) > 1;
}

/** Word files and many other formats are zips, too, and must stay closed. */
const renamedZip = /^[^.]*$|\.zip|\.(?:txt|pdf)$/i;

/** Looks at the start of so many files, the largest first. docs/marking-reference.md lists this limit, too. */
const maxScanned = 500;

/** The same files, each with what its start shows. */
export async function withDetectedContent(
  files: readonly SubmissionFile[],
): Promise<readonly SubmissionFile[]> {
  const largest = files
    .filter(({ path }) => !isReportBackup(path))
    .toSorted((one, other) => other.bytes - one.bytes)
    .slice(0, maxScanned);
  const detected = new Map<SubmissionFile, DetectedContent>();
  for (const file of largest) {
    // If the file matters, reading it whole fails too, and says why.
    const start = await file.readStart?.().catch(() => null);
    if (start) detected.set(file, await detectContent(submissionFileName(file), start));
  }
  return files.map((file) => ({ ...file, ...detected.get(file) }));
}
