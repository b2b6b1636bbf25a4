// Own nodes are a student's programs, in any language. We start them, and relay their messages.
// The hosts enter at `cli/own-nodes-cli.ts` and `vscode/own-nodes-in-window.ts`. The manual is docs/own-nodes.md.
//
// 1. `setup/` reads `raft-nodes.jsonc`, and `proposal/` suggests one from the student's sources.
// 2. `own-nodes-source.ts` opens the transport, one of `wires/`. `processes/` starts and kills the nodes.
// 3. `router/` delivers, delays or drops each message. `message-reading/` finds out what it means, and the
//    feature message-checks checks it.
// 4. `series/` injects faults while clients write and read, and `wording/` sums up the run.
//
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
