export { PracticeGuide } from "./practice/practice-guide.ts";
export { exerciseNamed } from "./practice/practise-argument.ts";
export { tourCommands } from "./tour/commands.ts";
export { TourGuide } from "./tour/tour-guide.ts";
export type { TourChapter } from "./tour/tour.ts";
