export { ownNodesSummary } from "./own-nodes-summary.ts";
