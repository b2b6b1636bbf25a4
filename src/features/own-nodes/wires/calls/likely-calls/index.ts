export { hasKey, likelyCallsOf, type LikelyCalls } from "./likely-calls.ts";
export type { ProjectText } from "./project-lines.ts";
