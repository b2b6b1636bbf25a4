import { TourGuide, tourCommands } from "../commands/index.ts";
import type { PageCourse } from "../../../hosts/web/page-course.ts";
import { tourButton } from "./tour-button.ts";
import { withFallbackSimulation } from "../../../hosts/web/window/simulation.ts";
import type { WebContext } from "../../../hosts/web/window/web-context.ts";
import { WebCourse } from "./course.ts";
import { LabSection } from "./lab-section.ts";

export function teachingInPage(context: WebContext): PageCourse {
  const course: WebCourse = new WebCourse(context, () => lab.show());
  const lab = new LabSection(context, course);
  const guide = new TourGuide(context.panel, ({ at, count }) => {
    if (at === count - 1) void course.guide.playedToEnd("tour");
  });
  context.host.offer(withFallbackSimulation(tourCommands(guide)), context);
  return {
    guide,
    practice: course.guide,
    tourButton: tourButton(context, guide),
    practiceButton: course.section,
    exercise: () => course.guide.session.savedState?.exercise,
    onDidPractise: course.onDidChange,
    labButton: lab.button,
    showLab: () => lab.show(),
    showTask: async () => (await lab.showTeachersLab()) || (await course.showTask()),
  };
}
