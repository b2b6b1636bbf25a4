/** What a student does on the page of puzzles and questions. */
import assert from "node:assert/strict";
import type { Frame } from "playwright-core";
import * as v from "valibot";
import {
  builtInLevel,
  PuzzleAttempt,
  type PuzzleId,
} from "../../../../src/features/teaching/puzzles/index.ts";
import type { PartWithAnswer } from "../../../../src/features/teaching/questions/index.ts";

/** A button, as a user would describe it. */
export interface ButtonQuery {
  /** Its words, up to a colon. */
  readonly label?: string;
  readonly tooltip?: string;
  /** An option in the picture has no words. This is its id. */
  readonly option?: string;
  /** How many buttons with the same words stand before it. */
  readonly skipped?: number;
  /** The count of moves that the page must show first. */
  readonly tally?: string;
}

/** The buttons for the moves of our solution. */
export function moveButtonsOf(id: PuzzleId): readonly ButtonQuery[] {
  const level = builtInLevel(id);
  const attempt = new PuzzleAttempt(level);
  return level.puzzle.solution.map(({ text }, made) => {
    const { offers } = attempt.screen;
    assert(attempt.move(text), text);
    const offer = offers.find(({ line }) => line === attempt.lines.at(-1));
    assert(offer !== undefined, `${id} has no button for ${text}`);
    // Two messages on one link may say the same. Then the older one stands first.
    const alike = offers.filter(({ description }) => description === offer.description);
    const tally = made === 1 ? "1 move" : `${made} moves`;
    return { label: offer.label, tooltip: offer.description, skipped: alike.indexOf(offer), tally };
  });
}

/** Clicks on the page with the mouse. Playwright's own click takes several times as long inside two frames. */
export class PracticeMouse {
  readonly #page: Frame;
  readonly #corner: { readonly x: number; readonly y: number };

  /** The page must keep its position in the window from now on. */
  static async on(page: Frame): Promise<PracticeMouse> {
    const box = await (await page.frameElement()).boundingBox();
    assert(box !== null, "the page is hidden");
    return new PracticeMouse(page, box);
  }

  private constructor(page: Frame, corner: { readonly x: number; readonly y: number }) {
    this.#page = page;
    this.#corner = corner;
  }

  async click(wanted: ButtonQuery): Promise<void> {
    const position = await lookFor(this.#page, wanted);
    await this.#page.page().mouse.click(this.#corner.x + position.x, this.#corner.y + position.y);
  }

  /** Makes the moves of our solution, or only the first ones. */
  async makeMoves(id: PuzzleId, count = Infinity): Promise<void> {
    for (const button of moveButtonsOf(id).slice(0, count)) await this.click(button);
  }

  /** Picks the options that each part calls right. */
  async answer(parts: readonly Pick<PartWithAnswer, "right">[]): Promise<void> {
    for (const [at, { right }] of parts.entries()) {
      if (at > 0) await this.click({ label: `Continue to Part ${at + 1}` });
      for (const option of right) await this.click({ option });
      await this.click({ label: "Check" });
    }
  }
}

/** Presses Tab until the focus is in the button's group, the arrow key until it is on the button, and Enter. */
export async function pressByKeys(page: Frame, wanted: ButtonQuery): Promise<void> {
  for (let keys = 0; keys < 60; keys++) {
    const { key } = await lookFor(page, wanted);
    await page.page().keyboard.press(key);
    if (key === "Enter") return;
  }
  assert.fail(`the keys do not reach ${JSON.stringify(wanted)}`);
}

/** The middle of the button in the page, and the key that leads towards it. */
async function lookFor(page: Frame, wanted: ButtonQuery) {
  const found: unknown = await page.evaluate(`(${lookInPage})(${JSON.stringify(wanted)})`);
  assert(found !== null, `the page shows no button ${JSON.stringify(wanted)}`);
  return v.parse(v.object({ x: v.number(), y: v.number(), key: v.string() }), found);
}

/**
 * Waits until the button is there, can be pressed, and is covered by nothing. It is a text, because these tests
 * are checked without the types of a browser.
 */
const lookInPage = `async ({ label, tooltip, option, skipped = 0, tally }) => {
  const fits = (button) =>
    option === undefined
      ? (button.innerText.trim() + ":").startsWith(label + ":") && (tooltip === undefined || button.title === tooltip)
      : button.dataset.name === "option " + option;
  const keyTowards = (button, focus) => {
    if (focus === button) return "Enter";
    if (button.closest("[data-group]")?.contains(focus)) return "ArrowRight";
    return focus.compareDocumentPosition(button) & Node.DOCUMENT_POSITION_PRECEDING ? "Shift+Tab" : "Tab";
  };
  for (const end = Date.now() + 30000; Date.now() < end; ) {
    const button = [...document.querySelectorAll("button")].filter(fits)[skipped];
    const isTurn = tally === undefined || document.querySelector(".tally")?.textContent === tally;
    if (button !== undefined && isTurn && button.ariaDisabled !== "true") {
      button.scrollIntoView({ block: "nearest" });
      const { left, top, width, height } = button.getBoundingClientRect();
      const [x, y] = [left + width / 2, top + height / 2];
      const key = keyTowards(button, document.activeElement);
      if (button.contains(document.elementFromPoint(x, y))) return { x, y, key };
    }
    await new Promise((wake) => setTimeout(wake, 5));
  }
  return null;
}`;
