import type { DeepLinkDependencies } from "./link/links.ts";
import type { ScenarioPractice } from "./scenarios/scenarios.ts";
import type { BarItem } from "./window/bar.ts";

/** The tour, the exercises and the lab that a feature adds to the web page. */
export interface PageCourse extends Pick<
  DeepLinkDependencies,
  "guide" | "exercise" | "onDidPractise" | "showLab" | "showTask"
> {
  readonly practice: ScenarioPractice;
  readonly tourButton: BarItem;
  readonly practiceButton: BarItem;
  readonly labButton: BarItem;
}
