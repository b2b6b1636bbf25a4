export { markSubmissionsJob } from "./marking/index.ts";
