import {
  argumentFields,
  type TourStanding,
  type CommandTable,
  type Panel,
} from "../../../../commands/index.ts";
import type { TourGuide } from "./tour-guide.ts";

/** Next and Back also move a lesson that has beats. */
export function tourCommands(guide: TourGuide) {
  return {
    "raftLab.startTour": async (raw, { host, panel }) => {
      await guide.start(host, argumentFields(raw)["inPapersWords"] === true);
      return tourStatus(panel);
    },
    "raftLab.tourNext": (_raw, { panel }) => {
      if (guide.tour === undefined) panel.session?.nextBeat();
      else guide.tour.next();
      panel.refresh();
      return tourStatus(panel);
    },
    "raftLab.tourBack": (_raw, { panel }) => {
      (guide.tour ?? panel.session?.beats)?.back();
      panel.refresh();
      return tourStatus(panel);
    },
    "raftLab.endTour": () => guide.end(),
  } satisfies CommandTable;
}

function tourStatus({ guide, session }: Panel): TourStanding | undefined {
  const picture = guide?.picture(session?.beats.picture() ?? null) ?? null;
  if (picture === null) return undefined;
  const { at, count, isThere, text } = picture;
  const stop = Math.min(isThere ? at : at + 1, count - 1);
  return { stop, count, title: text.replaceAll("**", ""), isEnd: at === count - 1 };
}
