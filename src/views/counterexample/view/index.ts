export { causeLocationView, counterexampleView } from "./counterexample-view.ts";
