import { inPage, type Evaluator, type ShownDocuments } from "./in-page.ts";

export type Edges = Readonly<Record<"top" | "bottom" | "left" | "right", number>>;

/** A line of text of which at least a part is in sight. */
export interface VisibleLine {
  /** The whole text, also if it has more lines. */
  readonly text: string;
  /** The lines of one text have the same number. */
  readonly textNumber: number;
  /** Which of the shown documents has the line. */
  readonly documentNumber: number;
  /** The part that is in sight, in the pixels of that document. */
  readonly box: Edges;
  /** A part of the line is hidden, and neither an ellipsis nor the edge of a long text explains that. */
  readonly isCut: boolean;
  /** As it is drawn, so a picture's scale counts. */
  readonly fontSize: number;
  /** The line is part of a picture that is scaled to fit its room, or a page of paper. */
  readonly isScaled: boolean;
}

/** The box of a line is higher than its letters, by this much at each side. */
export const lineSlack = 2.5;

/** The user reads these by scrolling, so their edges may cut a line. Every other part must end at a whole line. */
const longTexts = [
  "html",
  ".stage",
  ".pane:has(.variables)",
  ".log-answer",
  ".beat-words",
  ".outline-place *",
  "main:has(> .table)",
  "main.checklist",
  ".sheet-place",
  ".sheet-place .lines",
].join();

/** The lines in the order of the page. */
export function visibleLines(page: Evaluator): Promise<readonly VisibleLine[]> {
  return inPage(page, findLines, { slack: lineSlack, scrolled: longTexts });
}

function findLines(
  documents: ShownDocuments,
  { slack, scrolled }: { readonly slack: number; readonly scrolled: string },
): readonly VisibleLine[] {
  const edgesOf = (around: Element, owner: Element): Edges => {
    if (around.parentElement === null)
      return { top: 0, left: 0, right: around.clientWidth, bottom: around.clientHeight };
    const { top, left, right, bottom } = around.getBoundingClientRect();
    // The other bands scroll away behind the player.
    const player = around.querySelector(":scope > .player");
    const isBehind = player !== null && player.clientHeight > 0 && !player.contains(owner);
    return { top, left, right, bottom: isBehind ? player.getBoundingClientRect().top : bottom };
  };
  /** Undefined if the line is out of sight. */
  const clip = (whole: Edges, owner: Element) => {
    let [box, isCut, hasEllipsis] = [whole, false, false];
    for (let around: Element | null = owner; around !== null; around = around.parentElement) {
      const { textOverflow, clipPath, overflowY, opacity } = getComputedStyle(around);
      // This path leaves a text to screen readers.
      if (clipPath === "inset(50%)" || opacity === "0") return undefined;
      hasEllipsis ||= textOverflow === "ellipsis" || clipPath !== "none";
      if (overflowY === "visible" && around.parentElement !== null) continue;
      const { top, bottom, left, right } = edgesOf(around, owner);
      const scrolls = around.matches(scrolled) && around.scrollHeight > around.clientHeight + 1;
      isCut ||= !scrolls && (box.top < top - slack || box.bottom > bottom + slack);
      isCut ||= !hasEllipsis && (box.left < left - 1 || box.right > right + 1);
      box = {
        top: Math.max(box.top, top),
        bottom: Math.min(box.bottom, bottom),
        left: Math.max(box.left, left),
        right: Math.min(box.right, right),
      };
    }
    return box.right - box.left < 2 || box.bottom - box.top <= slack ? undefined : { box, isCut };
  };
  const isScalable = (element: Element): element is SVGGraphicsElement => "getCTM" in element;
  const lines: VisibleLine[] = [];
  let textNumber = 0;
  for (const [documentNumber, page] of documents().entries()) {
    const walker = page.createTreeWalker(page.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const [owner, text] = [node.parentElement, node.textContent?.trim() ?? ""];
      const hidden = "title, script, details:not([open]) > :not(summary)";
      if (owner === null || text === "" || owner.closest(hidden) !== null) continue;
      const style = getComputedStyle(owner);
      if (style.visibility !== "visible") continue;
      const { a = 1, b = 0 } = (isScalable(owner) && owner.getCTM()) || {};
      const scale = Math.hypot(a, b);
      const font = {
        fontSize: Number.parseFloat(style.fontSize) * scale,
        isScaled: Math.abs(scale - 1) > 0.001 || owner.closest("figure") !== null,
      };
      const range = page.createRange();
      range.selectNodeContents(node);
      textNumber++;
      for (const whole of range.getClientRects()) {
        const seen = clip(whole, owner);
        if (seen !== undefined) lines.push({ text, textNumber, documentNumber, ...font, ...seen });
      }
    }
  }
  return lines;
}
