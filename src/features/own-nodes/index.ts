// The router delivers a message first, and reads it later. If reading falls too far behind, no later message is
// checked, and the run says so (`router/backlog.ts`).

export type {
  OwnNodesControl,
  OwnNodesResult,
  OwnNodesSource,
  OwnNodesWarning,
} from "./own-nodes-run.ts";
export { openOwnNodes } from "./own-nodes-source.ts";
export {
  StartFailure,
  type ClientApiSummary,
  type ClientOperation,
  type ClientOutcome,
} from "./wire.ts";
export {
  runSeries,
  seriesStepText,
  type SeriesCoverageAim,
  type SeriesResult,
  type SeriesStep,
} from "./series/index.ts";
export { hasRaftosScripts, proposeSetup, type SetupProposal } from "./proposal/index.ts";
export {
  commandLinesOf,
  loadSetup,
  maxOwnNodes,
  replaceProgramInSetup,
  runNameOf,
  setupMistakeText,
  setupName,
  setupOfFlags,
  wireNames,
  type Setup,
  type SetupFlags,
} from "./setup/index.ts";
export { findRaftosPythons, pythonWithRaftos, type RaftosPython } from "./wires/raftos/index.ts";
