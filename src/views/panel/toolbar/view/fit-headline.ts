/** Each of these classes gives the title more room than the one before. */
const squeezes = ["without-quiet-chips", "has-icon-chips", "without-details", "has-small-title"];

/**
 * Fits a headline into its fixed height without cutting a word. The chips get shorter, and the last notes are
 * left to the tooltip and to screen readers. If even the first note is too long, it gets smaller, and then scrolls.
 */
export function fitHeadline(headline: Element): void {
  const title = headline.querySelector(".say-title");
  const box = headline.querySelector(".say-notes");
  if (title === null || box === null) return;
  const notes = [...box.children];
  const focused = headline.querySelector(".tool.details:focus");
  headline.classList.remove(...squeezes);
  box.classList.remove("is-small");
  for (const note of notes) note.classList.remove("visually-hidden");
  for (const squeeze of squeezes) {
    if (title.scrollWidth > title.clientWidth) headline.classList.add(squeeze);
  }
  // Details has left its room to the title. The keyboard goes on at the menu, which has it too.
  if (focused?.getClientRects().length === 0) headline.querySelector<HTMLElement>(".more")?.focus();
  const overflows = () => box.scrollHeight > box.clientHeight + 2;
  const shown = notes.filter((note) => note.getClientRects().length > 0);
  for (const note of shown.slice(1).toReversed()) {
    if (overflows()) note.classList.add("visually-hidden");
  }
  box.classList.toggle("is-small", overflows());
  box.classList.toggle("is-scrolled", overflows());
  if (overflows()) box.setAttribute("tabindex", "0");
  else box.removeAttribute("tabindex");
}
