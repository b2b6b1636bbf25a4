export { runSeries, type SeriesAim, type SeriesOptions, type SeriesResult } from "./run-series.ts";
export { seriesStepText, type SeriesStep } from "./series-step.ts";
export type { SeriesControl } from "./workload.ts";
