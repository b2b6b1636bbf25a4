import { exampleFileNames, nodeOfFileName } from "../../../../sources/file-text/index.ts";
import { answersFileName } from "../../answers/index.ts";
import { isGzippedLog, isHtmlFile, isOtherArchive, isSavedRunFile, isZip } from "../file-types.ts";
import { submissionFileName, type SubmissionFile } from "./submission-file.ts";
import type { SubmissionListing } from "./listing.ts";

export interface UnmarkableReason {
  readonly problem: string;
  readonly byHand: boolean;
  readonly remarks: readonly string[];
}

const wantedTexts = {
  cluster: { readable: "run or node files", example: `node files, such as ${exampleFileNames[0]}` },
  answers: { readable: answersFileName, example: answersFileName },
};

/** Says why nothing in a submission can be checked. `problems` are about the files that could not be read. */
export function explainUnmarkable(
  listing: SubmissionListing,
  problems: readonly string[],
  unread: readonly string[],
  wanted: keyof typeof wantedTexts = "cluster",
): UnmarkableReason {
  const { readable, example } = wantedTexts[wanted];
  const { files, skipped } = listing;
  const archives = files.filter(isNamedAsArchive);
  const causes = [...problems, ...archives.map(({ path }) => archiveText(path))];
  const [cause, ...remarks] = causes;
  const paths = files.map(({ path }) => path);
  const listed = new Set(paths);
  const hasCause = (path: string) =>
    !isHtmlFile(path) && causes.some((each) => each.includes(path));
  const unexplained = unread.filter((path) => listed.has(path) && !hasCause(path));
  if (unexplained.length > 0) {
    const problem = `To be marked by hand: Raft Lab finds no ${readable} that it can read, only ${formatTruncatedList(unexplained)}.`;
    return { problem, byHand: true, remarks: [...causes, ...files.flatMap(howRunWasLost)] };
  }
  if (cause !== undefined) return { problem: cause, byHand: unread.length > 0, remarks };
  const link = skipped.find(({ why }) => why === "link");
  const problem =
    paths.length > 0
      ? `The submission has no ${example}. It contains ${formatTruncatedList(paths)}.`
      : link !== undefined
        ? linkText(link.path)
        : skipped.length > 0
          ? `The submission contains only files that Raft Lab skips: ${formatTruncatedList(skipped.map(({ path }) => path))}.`
          : "The submission is empty.";
  return { problem, byHand: false, remarks };
}

function isNamedAsArchive(file: SubmissionFile): boolean {
  return isOtherArchive(file.path) && !isGzippedLog(submissionFileName(file));
}

/** A sentence for each link that has the name of a file that could be checked. Other links do not matter. */
export function linkProblems({ skipped }: SubmissionListing): readonly string[] {
  return skipped.flatMap(({ path, why }) => {
    const name = path.slice(path.lastIndexOf("/") + 1);
    const matters =
      nodeOfFileName(name) !== null || isSavedRunFile(name) || isZip(name) || isHtmlFile(name);
    return why === "link" && matters ? [linkText(path)] : [];
  });
}

function howRunWasLost({ path, reportForm }: SubmissionFile): readonly string[] {
  const advice = "Ask for the .html file that Raft Lab wrote.";
  if (reportForm === "mhtml") {
    return [
      `A browser saved ${path} as one file, which drops the data embedded in the report. ${advice}`,
    ];
  }
  return reportForm === "text" ? [`${path} has only the text of a report. ${advice}`] : [];
}

function linkText(path: string): string {
  return `${path} is a link, and Raft Lab does not follow links. Put a copy in its place.`;
}

function archiveText(name: string): string {
  const ending = name.slice(name.lastIndexOf(".")).toLowerCase();
  return `${name} cannot be read, because it is a ${ending} file. Unpack it here, or ask for a zip.`;
}

export function formatTruncatedList(names: readonly string[]): string {
  const shown = names.slice(0, 3).join(", ");
  return names.length <= 3 ? shown : `${shown} and ${names.length - 3} more`;
}
