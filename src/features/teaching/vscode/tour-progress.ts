import type { ExtensionContext } from "vscode";
import { updateProgress } from "../../../hosts/vscode/window/node/progress-files.ts";
import type { TourChapter } from "../commands/index.ts";

const takenKey = "raftLab.hasTakenTour";
const chaptersKey = "raftLab.tourChapters";

/** Whether the user has ever followed each chapter of the guided tour to its end, in any window. */
export function hasTakenTour({ globalState }: ExtensionContext): boolean {
  return globalState.get(takenKey) === true;
}

/** For each chapter, whether the user has finished it. Empty until they have finished one. */
export function finishedTourChapters({ globalState }: ExtensionContext): readonly boolean[] {
  const saved = globalState.get(chaptersKey);
  return Array.isArray(saved) ? saved.map((each) => each === true) : [];
}

export function rememberTourChapter(extension: ExtensionContext, { at, count }: TourChapter): void {
  const before = finishedTourChapters(extension);
  const finished = Array.from({ length: count }, (_, each) => each === at || before[each] === true);
  void updateProgress(extension.globalState, chaptersKey, finished);
  if (finished.every(Boolean)) void updateProgress(extension.globalState, takenKey, true);
}
