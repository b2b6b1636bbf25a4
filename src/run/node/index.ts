export { inThread, sourceJob } from "./in-thread.ts";
