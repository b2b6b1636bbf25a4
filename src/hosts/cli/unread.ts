/** Says why a file or folder that the user named cannot be read. `error` is the name of the error. */
export function unreadText(path: string, error: string): string {
  return error === "ENOENT" ? `${path} does not exist` : `${path} cannot be read (${error})`;
}
