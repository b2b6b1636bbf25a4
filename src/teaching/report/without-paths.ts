/**
 * Shortens each path in a text to the name of the file. The error messages of the disk contain the whole
 * path, and so often the name of the user.
 */
export function withoutPaths(text: string): string {
  let [shown, at] = ["", 0];
  for (let start = text.indexOf("'"); start !== -1; start = text.indexOf("'", at)) {
    const end = text.indexOf("'", start + 1);
    const isPath = /^(?:[a-z]:)?[\\/]/i.test(text.slice(start + 1, start + 4));
    shown += text.slice(at, start + 1);
    at = start + 1;
    if (!isPath || end === -1) continue;
    shown += text.slice(at, end).split(/[\\/]/).at(-1) ?? "";
    shown += "'";
    at = end + 1;
  }
  return shown + text.slice(at);
}
