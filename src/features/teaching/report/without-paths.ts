/**
 * Shortens each absolute path in a text to the name of the file. Error messages contain the whole path, and so
 * often the name of the user.
 */
export function withoutPaths(text: string): string {
  const starts = /(?<=^|[\s'"(=])(?:[a-z]:[\\/]|\\\\|file:\/|\/(?=[^\s/]))/gi;
  // A path may hold spaces and apostrophes, as in `/home/Ann O'Neil/lab`.
  const ends = /['"](?=$|[\s,;:)])|\n|$/g;
  let [shown, at] = ["", 0];
  for (let start = starts.exec(text); start !== null; start = starts.exec(text)) {
    ends.lastIndex = start.index;
    const path = text.slice(start.index, ends.exec(text)?.index);
    shown += text.slice(at, start.index);
    at = start.index + Math.max(path.lastIndexOf("/"), path.lastIndexOf("\\")) + 1;
    starts.lastIndex = start.index + path.length;
  }
  return shown + text.slice(at);
}

/** The same for the text of a saved run. What clients have submitted stays as it is. */
export function runWithoutPaths(trace: string): string {
  // Inside a command, every quote is escaped. So these names match only in the run's own records.
  const messages = /(?<=[{,]"(?:error|text|details)":)"[^"\\\n]*(?:\\.[^"\\\n]*)*"/g;
  return trace.replace(messages, (json) => {
    try {
      return JSON.stringify(withoutPaths(String(JSON.parse(json))));
    } catch {
      // The line is damaged. It must stay so, because the run ends there.
      return '"\\"';
    }
  });
}
