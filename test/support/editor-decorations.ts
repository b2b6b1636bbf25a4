import type { Page } from "playwright-core";
import { until } from "./until.ts";

/** Waits until `count` lines in the editors match, with the marks and notes that decorations add to them. */
export async function untilDecorated(page: Page, pattern: RegExp, count = 1): Promise<void> {
  await until(`${count} lines like ${pattern}`, async () => {
    const lines = await decoratedLines(page);
    return lines.filter((line) => pattern.test(line)).length === count || undefined;
  });
}

/** A decoration's text is in a style sheet, so no locator finds it. The rows of a wrapped line are joined. */
function decoratedLines(page: Page): Promise<readonly string[]> {
  return page.locator(".editor-instance").evaluateAll((editors) =>
    editors.flatMap((editor) => {
      const numberedTops = [...editor.querySelectorAll(".margin-view-overlays .line-numbers")]
        .filter(({ textContent }) => textContent !== "")
        .map((number) => Math.round(number.getBoundingClientRect().top));
      const rows = [...editor.querySelectorAll(".view-line")].toSorted(
        (one, other) => one.getBoundingClientRect().top - other.getBoundingClientRect().top,
      );
      const texts = rows.map((row) => {
        const parts = [...row.querySelectorAll("span > span")].map((span) => {
          const [before, after] = ["::before", "::after"].map((part) => {
            const content =
              span.ownerDocument.defaultView?.getComputedStyle(span, part).content ?? "";
            return content.startsWith('"') ? content.slice(1, -1) : "";
          });
          return `${before}${span.textContent}${after}`.replaceAll("\u00a0", " ");
        });
        const beginsLine = numberedTops.includes(Math.round(row.getBoundingClientRect().top));
        return (beginsLine ? "\n" : "") + parts.join("");
      });
      return texts.join("").split("\n");
    }),
  );
}
