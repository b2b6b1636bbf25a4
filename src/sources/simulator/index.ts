export { Chance, type TimeRange } from "./chance.ts";
export type { DiskState } from "./disk.ts";
export type { Hand } from "./hand.ts";
export type { Slowness } from "./network.ts";
export { pastOf, NodesSoFar, type RunWithPast } from "./past-of.ts";
export type { Past } from "./past.ts";
export { newRecipe, recipeFrom, recipeUntil, type PlacedAction, type Recipe } from "./recipe.ts";
export {
  SimulatedCluster,
  type RealTime,
  type SimulatedClusterOptions,
} from "./simulated-cluster.ts";
export { asFastAsItGoes, Simulator, type SimulatorOptions } from "./simulator.ts";
export type { DriverSettings, Mishap } from "./simulated-node.ts";
export { fairWeather, weatherOf, type Weather } from "./weather.ts";
export { simulationSource, type SimulationSource } from "./simulation-source.ts";
