export type { SeriesCoverageAim } from "./aims.ts";
export { runSeries, type SeriesOptions, type SeriesResult } from "./run-series.ts";
export { seriesStepText, type SeriesStep } from "./series-step.ts";
export type { SeriesControl } from "./workload.ts";
