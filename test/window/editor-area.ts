import type { Page } from "playwright-core";

// Reads VS Code's editor area from the page, as a user sees it.

export interface ShownTab {
  /** Unlike its number, a group's id stays the same while the group exists. */
  readonly groupId: string;
  /** The number of the group, and of the tab in it. Both count from 1. */
  readonly column: number;
  readonly index: number;
  readonly name: string;
  readonly isInFront: boolean;
  /** True if the tab is in front of the active group. */
  readonly isActive: boolean;
  readonly isPinned: boolean;
  readonly isDirty: boolean;
}

export interface EditorArea {
  readonly tabs: readonly ShownTab[];
  /** `editor ID` with the id of its group, `page` for a webview, or else the element that has the focus. */
  readonly focus: string;
}

export function readEditorArea(page: Page): Promise<EditorArea> {
  return page.evaluate(() => {
    const groups = [...document.querySelectorAll<HTMLElement>(".editor-group-container")];
    for (const { dataset } of groups) dataset["testId"] ??= crypto.randomUUID().slice(0, 4);
    const tabs = groups.flatMap((group, column) =>
      [...group.querySelectorAll(".tabs-container > .tab")].map((tab, index) => ({
        groupId: group.dataset["testId"] ?? "",
        column: column + 1,
        index: index + 1,
        name: tab.getAttribute("aria-label")?.split(",")[0] ?? "",
        isInFront: tab.classList.contains("active"),
        isActive: tab.classList.contains("active") && group.classList.contains("active"),
        isPinned: tab.classList.contains("sticky"),
        isDirty: tab.classList.contains("dirty"),
      })),
    );
    const focused = document.activeElement ?? document.body;
    const group = focused.closest<HTMLElement>(".editor-group-container");
    const other = focused.tagName === "IFRAME" ? "page" : focused.tagName;
    return { tabs, focus: group === null ? other : `editor ${group.dataset["testId"]}` };
  });
}

/**
 * Watches the visible logs while `act` runs, and returns the names of those in which a line lost its mark.
 * The layout must not change meanwhile, because a line is known by its position.
 */
export async function logsThatLoseMarks(
  page: Page,
  act: () => Promise<void>,
): Promise<readonly string[]> {
  const watcher = await page.evaluateHandle(() => {
    const lost = new Set<string>();
    const editors = [...document.querySelectorAll<HTMLElement>('.monaco-editor[data-uri$=".log"]')];
    const watched = editors.map((editor) => ({
      editor,
      name: editor.dataset["uri"]?.split("/").at(-1) ?? "",
      marked: new Set<string>(),
    }));
    const look = () => {
      for (const { editor, name, marked } of watched) {
        const lines = [...editor.querySelectorAll<HTMLElement>(".view-line")];
        if (lines.length === 0 && marked.size > 0) lost.add(name);
        for (const line of lines.filter(({ textContent }) => textContent.includes('"term"'))) {
          const hasMark = [...line.querySelectorAll("span > span")].some((part) =>
            /[✓?≠]/.test(getComputedStyle(part, "::before").content),
          );
          if (hasMark) marked.add(line.style.top);
          else if (marked.has(line.style.top)) lost.add(name);
        }
      }
    };
    const observer = new MutationObserver(look);
    for (const editor of editors) observer.observe(editor, { childList: true, subtree: true });
    look();
    return { lost, observer };
  });
  await act();
  return await watcher.evaluate(({ lost, observer }) => {
    observer.disconnect();
    return [...lost];
  });
}
