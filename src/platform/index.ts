export { Pace, paced } from "./pace.ts";
export { grouped } from "./grouped.ts";
