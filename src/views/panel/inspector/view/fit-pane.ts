/** The height of the first line below a heading. */
const lineHeight = 18;

/**
 * Ends the inspector's pane above a heading whose text would be out of sight. The user still reaches both by
 * scrolling.
 */
export function fitPane(inspector: Element): void {
  const pane = inspector.querySelector<HTMLElement>(".pane");
  if (pane === null) return;
  const { top } = pane.getBoundingClientRect();
  const height = inspector.getBoundingClientRect().bottom - top;
  const topOf = (element: Element) => element.getBoundingClientRect().top - top + pane.scrollTop;
  const cut = [...pane.querySelectorAll("h3")]
    .filter((heading) => topOf(heading.nextElementSibling ?? heading) + lineHeight > height)
    .map((heading) => topOf(heading.closest(".outlook") ?? heading))
    .find((start) => start > height / 2 && start < height);
  pane.style.marginBottom = cut === undefined ? "" : `${Math.ceil(height - cut)}px`;
}
