import type { TourStanding } from "../host/answers.ts";
import type { CommandTable } from "../lab/command.ts";
import type { TourGuide } from "./tour-guide.ts";
import type { Tour } from "./tour.ts";

export function tourCommands(guide: TourGuide) {
  const moving = (move: (tour: Tour) => void) => () => {
    guide.go(move);
    return standing(guide);
  };
  return {
    "raftLab.startTour": async (_raw, { host }) => {
      await guide.start(host);
      return standing(guide);
    },
    "raftLab.tourNext": moving((tour) => tour.next()),
    "raftLab.tourBack": moving((tour) => tour.back()),
    "raftLab.endTour": () => guide.end(),
  } satisfies CommandTable;
}

function standing({ tour }: TourGuide): TourStanding | undefined {
  const picture = tour?.picture() ?? null;
  if (picture === null) return undefined;
  const { stop, count, title, isEnd } = picture;
  return { stop, count, title, isEnd };
}
