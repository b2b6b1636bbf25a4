import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";

/** The module that reads a report's styles from the disk. */
export const reportStylesModule = /[/\\]html-styles\.ts$/;

/** The code that replaces that module in a bundle, and the file whose text it holds. */
export async function bundledReportStyles(path: string) {
  const styles = join(dirname(path), "report.css");
  const text = JSON.stringify(await readFile(styles, "utf8"));
  return { contents: `export const reportCss = ${text};`, watchFiles: [styles] };
}
