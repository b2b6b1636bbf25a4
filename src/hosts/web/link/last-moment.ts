import type { BrowserHistory } from "./page-address.ts";

/** In `sessionStorage`, so each tab has its own. docs/formats.md lists this key. */
const key = `raftLab.moment ${location.pathname}${location.search}`;

/**
 * Makes a reload continue a simulation at its last moment. Call this before the address is opened.
 *
 * The address cannot do that alone. A browser chooses the address to reload before it tells the page, and an
 * address that followed the clock would fill the browser's list of visited pages.
 */
export function keepLastMoment(entries: BrowserHistory, linkNow: () => string | undefined): void {
  const [address, link] = swapStored(undefined)?.split("\n") ?? [];
  const { text, runName } = entries.current();
  if (link !== undefined && address === text && isReturning())
    entries.write("replace", link, runName);

  const save = () => {
    const [shown, now] = [entries.current().text, linkNow()];
    // With an empty address, the visitor has done nothing yet.
    swapStored(shown === "" || now === undefined ? undefined : `${shown}\n${now}`);
  };
  addEventListener("pagehide", save);
  // A phone discards a hidden tab without a `pagehide`.
  document.addEventListener("visibilitychange", save);
}

/** False if the visitor has followed a link, which must show its own moment. */
function isReturning(): boolean {
  return performance
    .getEntriesByType("navigation")
    .some((entry) => entry instanceof PerformanceNavigationTiming && entry.type !== "navigate");
}

/** Returns the text that was stored before. Undefined removes the key. */
function swapStored(text: string | undefined): string | undefined {
  try {
    const before = sessionStorage.getItem(key) ?? undefined;
    sessionStorage.removeItem(key);
    if (text !== undefined) sessionStorage.setItem(key, text);
    return before;
  } catch {
    // Without storage, a reload goes back to the last action.
    return undefined;
  }
}
