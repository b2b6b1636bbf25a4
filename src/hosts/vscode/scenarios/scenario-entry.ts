/** Entry of the bundle that is loaded when a scenario is first played. */
export { playScenario } from "./play-scenario.ts";
export { setScenarioSpeed } from "../window/playback-speed.ts";
