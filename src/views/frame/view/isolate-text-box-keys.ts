/**
 * Keeps the keys of a text box from VS Code. Its own Undo and Redo know nothing of the box. And it learns late that
 * the panel has lost the focus, so the first letters of an answer could time out a node or pause the cluster.
 */
export function isolateTextBoxKeys(event: Event): void {
  if (!(event instanceof KeyboardEvent)) return;
  const command = historyCommandOf(event);
  if (command !== undefined) {
    // On a Mac, the browser undoes only through the menu, whose keys VS Code switches off for a webview.
    event.preventDefault();
    document.execCommand(command);
  }
  const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
  const isTyping = !hasModifier && !/^(?:F\d{1,2}|Escape|Tab)$/.test(event.key);
  if (command !== undefined || isTyping) event.stopPropagation();
}

function historyCommandOf(event: KeyboardEvent): "undo" | "redo" | undefined {
  // Windows reports AltGr as Ctrl and Alt. With Z, it types a letter in Polish.
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return undefined;
  // In a layout without Latin letters, shortcuts go by the position of the key.
  const letter = /^\P{ASCII}$/u.test(event.key) ? event.code.replace("Key", "") : event.key;
  if (letter.toLowerCase() === "y") return "redo";
  if (letter.toLowerCase() !== "z") return undefined;
  return event.shiftKey ? "redo" : "undo";
}
