// The lazy part of the web page. Whatever the main script imports from here would be loaded with it.
export { labInReport } from "../../report/simulated/index.ts";
export { openPageLab, type PageLab } from "./page-lab.ts";
