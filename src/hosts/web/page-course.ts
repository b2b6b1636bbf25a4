import type { DeepLinkDependencies } from "./link/links.ts";
import type { ScenarioPractice } from "./scenarios/scenarios.ts";
import type { BarItem } from "./window/bar.ts";

/** The tour, puzzles and questions that a feature adds to the web page. */
export interface PageCourse extends Pick<
  DeepLinkDependencies,
  "guide" | "exercise" | "onDidPractise" | "showTask"
> {
  readonly practice: ScenarioPractice;
  readonly tourButton: BarItem;
  readonly practiceButton: BarItem;
}
