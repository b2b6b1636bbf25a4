// Makes the text of a saved run. This part needs no Node, so a web page can import it.
export {
  runMetadataOf,
  serializeWholeRun,
  withWriteProgress,
  type RunMetadata,
} from "./serialize-run.ts";
