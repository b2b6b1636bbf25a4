export { counterexampleView } from "./counterexample-view.ts";
