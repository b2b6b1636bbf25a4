export { createSourceJob, createThreadedSource } from "./threaded-source.ts";
