import {
  maxProblemsPerFile,
  type Problem,
  type RelatedLocation,
} from "../../../sources/file-text/index.ts";
import {
  groupsOfAnalysis,
  printedFilesOf,
  realFileOf,
  type FolderAnalysis,
  type ProblemsByFile,
} from "../../../sources/node-files/index.ts";

/**
 * Chooses the problems that the editor shows if some logs of other programs are not open.
 *
 * Somebody who opens the log of one node wants to know what is wrong with its cluster. But the folder may hold
 * the output of a hundred runs, each with its own problems. So of a closed log only these count:
 * - A problem that a line of an open log helps to prove. It is shown at that line.
 * - A broken rule that only several logs show, such as two leaders. It is shown in its own file.
 *
 * A closed log of entries that was compared with no open one gets no problem.
 */
export function shownProblems(
  all: ProblemsByFile,
  analysis: FolderAnalysis,
  isOpen: (file: string) => boolean,
): ProblemsByFile {
  const logs = printedFilesOf(analysis);
  const isClosedLog = (file: string): boolean => logs.has(file) && !isOpen(file);
  const shown = new Map<string, readonly Problem[]>();
  const add = (file: string, problem: Problem) => {
    const others = shown.get(file) ?? [];
    if (others.length < maxProblemsPerFile) shown.set(file, [...others, problem]);
  };
  for (const [file, problems] of all) if (!isClosedLog(file)) shown.set(file, problems);
  for (const [file, problems] of all) {
    if (!isClosedLog(file)) continue;
    for (const problem of problems) {
      const { because, severity } = problem;
      const location = because.find((each) => isOpen(each.file));
      if (location !== undefined) add(location.file, shownAt(location, problem));
      else if (severity === "error" && because.some((each) => each.file !== file)) {
        add(file, problem);
      }
    }
  }
  const groups = [...groupsOfAnalysis(analysis), ...(analysis.groups?.together ?? [])].map(
    (group) => group.view.logs,
  );
  const related = new Set(
    groups
      .filter((group) => group.map(realFileOf).some(isOpen))
      .flat()
      .map(realFileOf),
  );
  for (const log of groups.flat())
    if (log.isDetected === true && !related.has(realFileOf(log))) shown.delete(realFileOf(log));
  return shown;
}

/** The same problem, at one of its related lines. */
function shownAt({ file, range }: RelatedLocation, problem: Problem): Problem {
  const { at, text, because } = problem;
  return {
    ...problem,
    at: { file, range },
    // The text may name other lines of its own file by their numbers alone.
    text: `Line ${at.range.start.line + 1} of ${at.file}: ${text}`,
    because: [
      { ...at, message: "The problem was found in this line." },
      ...because.filter((each) => each.file !== file || each.range !== range),
    ],
  };
}

/** The Problems view has room for one sentence. In a printed log, doubts and advice become related information. */
export function withShortTexts(all: ProblemsByFile, analysis: FolderAnalysis): ProblemsByFile {
  const shortened = [...printedFilesOf(analysis)].map(
    (file) => [file, (all.get(file) ?? []).map(withShortText)] as const,
  );
  return new Map([...all, ...shortened]);
}

function withShortText(problem: Problem): Problem {
  const { at, fact, summary, because } = problem;
  const text = summary ?? fact;
  const message = summary === undefined ? problem.text.slice(fact.length).trim() : problem.text;
  return message === "" ? problem : { ...problem, text, because: [...because, { ...at, message }] };
}
