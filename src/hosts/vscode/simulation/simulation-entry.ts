/** Entry of the bundle that is loaded when the user first starts a simulation or a branch. */
export { startSimulation } from "./start-simulation.ts";
export { goOnFromHere } from "./go-on.ts";
