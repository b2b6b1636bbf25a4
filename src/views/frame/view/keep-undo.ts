/** VS Code would take these keys for its own Undo and Redo, which know nothing of a text box. */
export function keepUndo(event: Event): void {
  if (!(event instanceof KeyboardEvent) || !(event.ctrlKey || event.metaKey)) return;
  if (["z", "y"].includes(event.key.toLowerCase())) event.stopPropagation();
}
