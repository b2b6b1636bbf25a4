import { readFile } from "node:fs/promises";
import { join } from "node:path";

/**
 * The styles of a report in HTML. They fit browser windows of any width, light and dark themes, and A4 paper
 * without colours. Pictures keep their white background.
 *
 * In a bundle, `tools/build/report-styles.ts` replaces this module by one that holds the text.
 */
export const reportCss = await readFile(join(import.meta.dirname, "report.css"), "utf8");
