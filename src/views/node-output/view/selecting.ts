/**
 * Keeps a selection within the column in which it began. Otherwise a selection over several lines would
 * contain the lines of all other nodes, too.
 */
export function selectWithinColumns(grid: HTMLElement): void {
  const rule = new CSSStyleSheet();
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, rule];
  grid.addEventListener("pointerdown", ({ target }) => {
    const cell = target instanceof Element ? target.closest(".cell") : null;
    const place = [...(cell?.parentElement?.children ?? [])].findIndex((each) => each === cell) + 1;
    void rule.replace(place === 0 ? "" : `.cell:not(:nth-child(${place})) { user-select: none; }`);
  });
}

/** The numbers of the selected lines. Empty if there is only one: then just the selected text is copied. */
export function selectedLines(grid: HTMLElement): readonly number[] {
  const selection = document.getSelection();
  if (selection === null || selection.isCollapsed || selection.rangeCount === 0) return [];
  const range = selection.getRangeAt(0);
  const found = [...grid.querySelectorAll<HTMLElement>(".line")].filter(
    (line) =>
      range.intersectsNode(line) &&
      getComputedStyle(line.parentElement ?? line).userSelect !== "none",
  );
  return found.length < 2 ? [] : found.map((line) => Number(line.dataset["at"]));
}
