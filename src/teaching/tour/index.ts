export { paperTourSource } from "./paper-tour-source.ts";
export { tourPoints } from "./tour-points.ts";
export { tourSources } from "./tour-source.ts";
export { tourTexts } from "./tour-texts.ts";
