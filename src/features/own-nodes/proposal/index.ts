export { proposeSetup, type SetupProposal } from "./propose-setup.ts";
export { isCode, readProjectFiles } from "./project-files.ts";
export { hasRaftosScripts } from "./has-raftos-scripts.ts";
