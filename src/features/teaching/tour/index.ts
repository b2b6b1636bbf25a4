export { paperTourSource } from "./paper-tour-source.ts";
export { tourTakeaways } from "./tour-takeaways.ts";
export { tourSources } from "./tour-source.ts";
export { tourTexts } from "./tour-texts.ts";
