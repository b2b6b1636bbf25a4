export { tourPredictions } from "./predictions.ts";
export { recordTour, stopIds, type RecordedTour, type StopId } from "./record-tour.ts";
export { stopsOf, type TourStop } from "./stops.ts";
export { tourSource } from "./tour-source.ts";
