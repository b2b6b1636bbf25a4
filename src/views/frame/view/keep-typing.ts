/**
 * Keeps the keys of a text box from VS Code. Its own Undo and Redo know nothing of the box. And it learns late that
 * the panel has lost the focus, so the first letters of an answer could time out a node or pause the cluster.
 */
export function keepTyping(event: Event): void {
  if (!(event instanceof KeyboardEvent)) return;
  const isOfBox =
    event.ctrlKey || event.metaKey
      ? ["z", "y"].includes(event.key.toLowerCase())
      : !event.altKey && !/^(?:F\d{1,2}|Escape|Tab)$/.test(event.key);
  if (isOfBox) event.stopPropagation();
}
