import type { TestContext } from "node:test";
import { TourGuide } from "../../../../../../src/features/teaching/commands/tour/tour-guide.ts";
import { tourCommands } from "../../../../../../src/features/teaching/commands/tour/commands.ts";
import { scriptedContext } from "../../../../../unit/commands/scripted-host.ts";

/** A scripted host that also has the guided tour. */
export function contextWithTour(context: TestContext) {
  const scripted = scriptedContext(context);
  /** One item for each time that the tour was followed to its end. */
  const tourEnds: "ended"[] = [];
  const chapterEnds: number[] = [];
  const guide = new TourGuide(scripted.panel, ({ at, count }) => {
    chapterEnds.push(at);
    if (at === count - 1) tourEnds.push("ended");
  });
  for (const [id, command] of Object.entries(tourCommands(guide)))
    scripted.commands.set(id, command);
  return { ...scripted, guide, tourEnds, chapterEnds };
}
