import type { Tab } from "../../../../panel/web/site.ts";

/** What a reader sees of a beat. */
export interface BeatLook {
  /** The boxes of Back and Next, and that of their frame. */
  readonly buttons: string;
  /** The buttons and texts that are not wholly in sight. */
  readonly cutOff: readonly string[];
  /** The parts of the picture that overlap, or leave the page. */
  readonly crowded: readonly string[];
  /** The texts of the picture that have lost their end. */
  readonly shortened: readonly string[];
  readonly sentence: string;
  /** The text for a screen reader. */
  readonly spoken: string;
  /** The label of each node for a screen reader. */
  readonly nodes: readonly string[];
  readonly pointers: number;
}

export function beatLook({ panel }: Tab): Promise<BeatLook> {
  return panel.locator("body").evaluate(look);
}

/** Runs in the panel's frame, so it cannot use anything outside this function. */
function look(body: Element): BeatLook {
  const all = (selector: string) =>
    [...body.querySelectorAll(selector)].filter((each) => each.closest("[hidden]") === null);
  const boxOf = (element: Element) => element.getBoundingClientRect();
  const nameOf = (element: Element) => {
    if (element.matches(".node-outline"))
      return `node ${element.closest("[data-node]")?.getAttribute("data-node")}`;
    const whole = element instanceof SVGGeometryElement ? element.closest("g[class]") : element;
    return `${whole?.classList[0] ?? element.tagName} “${whole?.textContent?.replace(/\s+/g, " ").trim()}”`;
  };
  const isInside = (element: Element, { innerWidth, innerHeight }: Window) => {
    const { left, top, right, bottom, height } = boxOf(element);
    return (
      height > 0 && left > -1 && top > -1 && right < innerWidth + 1 && bottom < innerHeight + 1
    );
  };
  const isInSight = (element: Element) => {
    const { x, y, width, height } = boxOf(element);
    const top = document.elementFromPoint(x + width / 2, y + height / 2);
    return isInside(element, window) && element.contains(top);
  };
  const covers = (element: Element, x: number, y: number) =>
    !(element instanceof SVGGeometryElement) ||
    element.isPointInFill(new DOMPoint(x, y).matrixTransform(element.getScreenCTM()?.inverse()));
  // The boxes of two round shapes may overlap at a corner that both leave empty.
  const overlap = (one: Element, other: Element) => {
    const [a, b] = [boxOf(one), boxOf(other)];
    for (let x = Math.max(a.left, b.left) + 1; x < Math.min(a.right, b.right) - 1; x++) {
      for (let y = Math.max(a.top, b.top) + 1; y < Math.min(a.bottom, b.bottom) - 1; y++) {
        if (covers(one, x, y) && covers(other, x, y)) return true;
      }
    }
    return false;
  };

  const frame = frameElement ?? body;
  const buttons = all(".beat-back, .beat-next");
  const sentences = all(".beat-text, .end-page h2");
  const scrolled = all(".beat-words").filter(
    (words) => words.scrollHeight > words.clientHeight + 1,
  );
  const parts = all(
    ".sketch :is(.node-outline, .sketch-label, .cell-box, .sketch-client rect, .sketch-message > rect)",
  ).filter((part) => boxOf(part).width > 0);
  return {
    buttons: JSON.stringify([frame, ...buttons].map(boxOf)),
    cutOff: [
      ...(isInside(frame, parent) ? [] : ["the frame leaves the window"]),
      ...(buttons.length === 2 && sentences.length === 1 ? [] : ["a part is missing"]),
      ...[...buttons, ...sentences].filter((each) => !isInSight(each)).map(nameOf),
      ...scrolled.map((words) => `${nameOf(words)} scrolls`),
    ],
    crowded: [
      ...parts.flatMap((one, at) =>
        parts
          .slice(at + 1)
          .filter((other) => overlap(one, other))
          .map((other) => `${nameOf(one)} overlaps ${nameOf(other)}`),
      ),
      ...parts
        .filter((part) => !isInside(part, window))
        .map((part) => `${nameOf(part)} is outside`),
    ],
    shortened: all(".sketch text").flatMap(({ textContent }) => textContent?.match(/.+…/) ?? []),
    sentence: sentences[0]?.textContent?.trim() ?? "",
    spoken: all(".beat-foot [role=status]")[0]?.textContent ?? "",
    nodes: all(".sketch [data-node] > [aria-label]").map(({ ariaLabel }) => ariaLabel ?? ""),
    pointers: all(".sketch-pointer").length,
  };
}
