// The texts of the files in the format of raftos. This part needs no Node, so a web page can import it.
export { logLine, storageText } from "./raftos-format.ts";
