import type { ExtensionContext } from "vscode";

const key = "raftLab.hasTakenTour";

/** Whether the user has ever followed the guided tour to its end, in any window. */
export function hasTakenTour({ globalState }: ExtensionContext): boolean {
  return globalState.get(key) === true;
}

export function rememberTour({ globalState }: ExtensionContext): void {
  void globalState.update(key, true);
}
