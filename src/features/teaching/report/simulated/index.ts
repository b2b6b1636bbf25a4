// The report of a lab in the web page. This part needs no Node.
export { labInReport } from "./lab-in-report.ts";
export { simulatedLabReport, type DrawAll, type SimulatedLab } from "./simulated-lab-report.ts";
