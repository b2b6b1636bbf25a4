import type { Locator, Page } from "playwright-core";

/** The parts of VS Code's own page into which we write. Its menus and its other items are not ours. */
const ourParts =
  '.part.sidebar, .tabs-container, .notification-toast, .statusbar-item[id^="raft-lab"]';

/**
 * What Raft Lab shows in a window: the words of our parts and of every webview, also those that a user has to
 * scroll to, and the labels of the primary buttons. A word is a text between spaces that has a letter or a digit.
 */
export async function onScreen(page: Page) {
  const webviews = page.frames().filter((frame) => frame.parentFrame()?.parentFrame());
  const parts = [page.locator(ourParts), ...webviews.map((frame) => frame.locator("body"))];
  const words = (await Promise.all(parts.map(textsIn))).flat().join(" ").split(/\s+/);
  const buttons = parts.map((part) =>
    part.locator("button.primary, .monaco-button:not(.secondary)").filter({ visible: true }),
  );
  return {
    words: words.filter((word) => /[\p{L}\d]/u.test(word)),
    primaryButtons: (await Promise.all(buttons.map((each) => each.allInnerTexts()))).flat(),
  };
}

/** The text of each visible element, without that of its children. */
function textsIn(parts: Locator): Promise<readonly string[]> {
  return parts.evaluateAll((roots) =>
    roots
      .flatMap((root) => [root, ...root.querySelectorAll("*")])
      .filter((each) => each.checkVisibility() && !each.closest(".visually-hidden"))
      .flatMap((each) => [...each.childNodes])
      .map((node) => (node.nodeName === "#text" ? (node.textContent ?? "") : "")),
  );
}
