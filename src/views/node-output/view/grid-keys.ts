/** Goes from line to line with the arrows, Home, End and the page keys; Enter does what a click does. */
export function listenToGridKeys(grid: HTMLElement, choose: (line: HTMLElement) => void): void {
  grid.addEventListener("keydown", (event) => {
    const here =
      event.target instanceof Element ? event.target.closest<HTMLElement>(".line") : null;
    if (here === null || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    if (event.key === "Enter" || event.key === " ") choose(here);
    else {
      const next = nextLine(grid, here, event.key);
      if (next === undefined) return;
      if (next !== null) focusOn(next);
    }
    // Otherwise VS Code would use the key, too.
    event.preventDefault();
    event.stopPropagation();
  });
  grid.addEventListener("focusin", ({ target }) => {
    const line = target instanceof Element ? target.closest<HTMLElement>(".line") : null;
    if (line !== null) setTabStop(grid, line);
  });
}

/** Makes this line the only one that the Tab key can reach. */
export function setTabStop(grid: HTMLElement, line: HTMLElement | null | undefined): void {
  for (const other of grid.querySelectorAll('.line[tabindex="0"]')) {
    if (other !== line) other.setAttribute("tabindex", "-1");
  }
  line?.setAttribute("tabindex", "0");
}

function focusOn(line: HTMLElement): void {
  line.focus({ preventScroll: true });
  line.scrollIntoView({ block: "nearest", inline: "nearest" });
}

const pageLines = 10;

/**
 * The line to which a key leads: null if there is none in that direction, undefined if the key has no
 * meaning here.
 */
function nextLine(
  grid: HTMLElement,
  here: HTMLElement,
  key: string,
): HTMLElement | null | undefined {
  if (key === "ArrowLeft" || key === "ArrowRight") {
    return beside(here, key === "ArrowRight" ? 1 : -1);
  }
  const column = columnOf(grid, here);
  const at = column.indexOf(here);
  const steps: Readonly<Record<string, number>> = {
    ArrowDown: at + 1,
    ArrowUp: at - 1,
    PageDown: Math.min(at + pageLines, column.length - 1),
    PageUp: Math.max(at - pageLines, 0),
    Home: 0,
    End: column.length - 1,
  };
  const next = steps[key];
  return next === undefined ? undefined : (column[next] ?? null);
}

/** The lines in the same column as this one. */
function columnOf(grid: HTMLElement, here: HTMLElement): readonly HTMLElement[] {
  return [...grid.querySelectorAll<HTMLElement>(`.cell:nth-child(${columnIndexOf(here)}) > .line`)];
}

/** The number of the line's column, counted from 1 as in CSS. */
function columnIndexOf(line: HTMLElement): number {
  const cell = line.parentElement;
  return [...(cell?.parentElement?.children ?? [])].findIndex((each) => each === cell) + 1;
}

/**
 * The line to the left or right, at the same height or else the nearest above. A column without such a line
 * is skipped.
 */
function beside(here: HTMLElement, direction: 1 | -1): HTMLElement | null {
  const row = here.closest(".row");
  const columns = row?.childElementCount ?? 0;
  for (
    let index = columnIndexOf(here) + direction;
    index > 1 && index <= columns;
    index += direction
  ) {
    for (let other = row; other !== null; other = other.previousElementSibling) {
      const line = other.querySelector<HTMLElement>(`:scope > .cell:nth-child(${index}) > .line`);
      if (line !== null) return line;
    }
  }
  return null;
}
