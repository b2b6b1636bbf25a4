export { Pace, paced } from "./pace.ts";
