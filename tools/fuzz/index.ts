export { checkClientHistory, ClientHistory } from "./client-history.ts";
export {
  faultProfiles,
  randomFuzzConfig,
  type FaultProfile,
  type FuzzConfig,
  type StormFaultRates,
} from "./fuzz-config.ts";
export { FaultCounter, faultNames, noFaults, type FaultCounts } from "./fault-counts.ts";
export { figuresLine, type Figures } from "./figures.ts";
export {
  decodeHistory,
  encodeOperation,
  type DecodedHistory,
  type HistoryProblem,
} from "./history.ts";
export { runSeed, type SeedReport } from "./run-seed.ts";
export {
  shrinkSeed,
  type FailingSeed,
  type ShrinkOptions,
  type ShrinkResult,
} from "./shrink/shrink-seed.ts";
