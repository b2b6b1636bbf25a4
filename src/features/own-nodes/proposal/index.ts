export { proposeSetup, type SetupProposal } from "./propose-setup.ts";
export { findOtherProtocol } from "./node-programs.ts";
export { isCode, readProjectFiles, type ProjectFile } from "./project-files.ts";
export { hasRaftosScripts } from "./has-raftos-scripts.ts";
