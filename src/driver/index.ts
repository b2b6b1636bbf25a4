export type { Application } from "./application.ts";
export { Driver, type DriverOptions } from "./driver.ts";
export type { SnapshotPolicy } from "./applier.ts";
export { askedBy, type Asked } from "./deduplicator.ts";
export { Schedule, type Appointment } from "./schedule.ts";
export type { TakenOver } from "./taken-over.ts";
export { beginWork, type World } from "./world.ts";
