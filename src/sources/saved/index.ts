// The lab's list, the report and the marks all read the same story: all runs in the cluster's folder (`story/`).
// No sentence may depend on what a gap in the story hides.
//
// A report or an exported page that is opened as a run is only searched as text. The web host imports only
// `reading/`, `writing/` and `packed/`, which need no Node.

export {
  carriedFiles,
  carriedRun,
  carriedTaskRun,
  carryLimits,
  htmlOfReport,
  isCarriedRun,
  lackHtml,
  lacksFiles,
  lineEndsIn,
  reportTooLarge,
  taskOfCarried,
  type CarriedFile,
} from "./packed/carried-files.ts";
export { earlierCopies } from "./node/earlier-work.ts";
export { isReportAt, mayHoldRunAt, openRun } from "./node/open-run.ts";
export { carriedHtml, pageWith, TooLargeForPage, type PageContent } from "./node/pack.ts";
export { RunKeeper } from "./node/run-keeper.ts";
export { saveRun } from "./node/save-run.ts";
export { storyIn } from "./node/story-folder.ts";
export { StoryKeeper } from "./node/story-keeper.ts";
export {
  filesOfTasksWithoutRun,
  newestTaskRuns,
  runsOfLab,
  type TaskRun,
} from "./node/task-runs.ts";
export { plainPageName, writePage } from "./node/write-page.ts";
export { CannotUnpack, type CourseTexts } from "./packed/index.ts";
export { isNamedAsPage } from "./packed/open-file.ts";
export { openRunIn, type OpenedRun } from "./reading/index.ts";
export { aboutOf, watchedText, wholeRun, type RunAbout } from "./writing/index.ts";
export { openStory, type OpenedPart, type OpenedStory } from "./story/open-story.ts";
export {
  clusterNamedIn,
  milestonesIn,
  partNamed,
  partsToDrop,
  storyAmong,
  type StoredFile,
  type StoryFile,
} from "./story/story-files.ts";
