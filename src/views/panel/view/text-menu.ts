/**
 * In a webview, VS Code offers Cut, Copy and Paste in every context menu. They work only on text:
 * in an input field, or if words are selected. So they are offered only there.
 */
export function offerTextMenu(within: HTMLElement): void {
  const offer = (isText: boolean) => {
    within.dataset["vscodeContext"] = JSON.stringify({ preventDefaultContextMenuItems: !isText });
  };
  offer(false);
  // VS Code reads the context when the event reaches the document. This handler runs before that.
  within.addEventListener(
    "contextmenu",
    ({ target }) => {
      const selected = document.getSelection();
      const hasSelectedText = selected !== null && !selected.isCollapsed;
      offer(target instanceof HTMLInputElement || hasSelectedText);
    },
    { capture: true },
  );
}
