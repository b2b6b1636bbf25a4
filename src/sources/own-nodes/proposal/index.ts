export { proposeSetup, type SetupProposal } from "./propose-setup.ts";
export { readProjectFiles } from "./project-files.ts";
