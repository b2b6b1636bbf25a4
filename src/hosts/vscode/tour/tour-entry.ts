/** Entry of the bundle for the guided tour and the exercise; loaded on use. */
export { breakFile } from "./break-file.ts";
export { openTour } from "./open-tour.ts";
export { PanelSession } from "../../../views/presenter/index.ts";
export { Tour } from "./tour.ts";
