import type { TourStanding } from "../ui/api.ts";
import type { Commands } from "../window/command.ts";
import { breakFile } from "./break-file.ts";
import type { TourGuide } from "./tour-guide.ts";
import type { Tour } from "./tour.ts";
import { openWalkthrough } from "./walkthrough-contexts.ts";

export function tourCommands(guide: TourGuide) {
  const moving = (move: (tour: Tour) => void) => () => {
    guide.go(move);
    return standing(guide);
  };
  return {
    "raftLab.startTour": async () => {
      await guide.start();
      return standing(guide);
    },
    "raftLab.tourNext": moving((tour) => tour.next()),
    "raftLab.tourBack": moving((tour) => tour.back()),
    "raftLab.endTour": () => guide.end(),
    "raftLab.openWalkthrough": openWalkthrough,
    "raftLab.breakFile": breakFile,
  } satisfies Commands;
}

function standing({ tour }: TourGuide): TourStanding | undefined {
  const picture = tour?.picture() ?? null;
  if (picture === null) return undefined;
  const { stop, count, title, isEnd } = picture;
  return { stop, count, title, isEnd };
}
