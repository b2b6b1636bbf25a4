export { judgeLab, type LabPlaces } from "./judge-lab.ts";
