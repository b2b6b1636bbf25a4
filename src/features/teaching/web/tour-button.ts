import type { TourGuide } from "../commands/index.ts";
import type { BarItem } from "../../../hosts/web/window/bar.ts";
import type { WebContext } from "../../../hosts/web/window/web-context.ts";

/** The button of the guided tour. A tour that has begun goes on where it is. */
export function tourButton({ host, panel, shell }: WebContext, guide: TourGuide): BarItem {
  return {
    area: "sections",
    label: "Tour",
    icon: "compass",
    press: () =>
      guide.tour?.isPaperLesson === false ? panel.show() : host.execute("raftLab.startTour"),
    isCurrent: () => shell.front === "panel" && guide.tour?.isPaperLesson === false,
  };
}
