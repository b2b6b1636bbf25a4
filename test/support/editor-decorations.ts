import type { Page } from "playwright-core";
import { until } from "./until.ts";

/** Waits until `count` lines in the editors match, with the marks and notes that decorations add to them. */
export async function untilDecorated(page: Page, pattern: RegExp, count = 1): Promise<void> {
  await until(`${count} lines like ${pattern}`, async () => {
    const lines = await decoratedLines(page);
    return lines.filter((line) => pattern.test(line)).length === count || undefined;
  });
}

/** A decoration's text is in a style sheet, so no locator finds it. */
function decoratedLines(page: Page): Promise<readonly string[]> {
  return page.locator(".editor-instance .view-line").evaluateAll((lines) =>
    lines.map((line) =>
      [...line.querySelectorAll("span > span")]
        .map((span) => {
          const [before, after] = ["::before", "::after"].map((part) => {
            const content =
              span.ownerDocument.defaultView?.getComputedStyle(span, part).content ?? "";
            return content.startsWith('"') ? content.slice(1, -1) : "";
          });
          return `${before}${span.textContent}${after}`.replaceAll("\u00a0", " ");
        })
        .join(""),
    ),
  );
}
