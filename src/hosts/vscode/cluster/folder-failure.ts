/**
 * Explains why the lab's folder cannot be used, and what the user can do about it. Undefined if the error
 * is about something else.
 */
export function folderFailureText(error: unknown, folder: string): string | undefined {
  switch (codeOf(error)) {
    case "EACCES":
    case "EPERM":
    case "EROFS":
    // Node.js gives this code, too, if it cannot make a folder on a read-only disk.
    case "ENOENT":
      return `The folder ${folder} is not writable. Change its permissions, or choose another folder in the settings.`;
    case "EEXIST":
    case "ENOTDIR":
      return `The folder ${folder} cannot be created, because a file has that name. Rename the file, or choose another folder in the settings.`;
    case "ENOSPC":
    case "EDQUOT":
      return `The disk with the folder ${folder} is full. Free some space, then try again.`;
    case "ENAMETOOLONG":
      return `The path of the folder ${folder} is too long. Choose a shorter one in the settings.`;
    default:
      return undefined;
  }
}

/** Errors of sockets have codes, too, but no path. Neither has a failed write to an open file. */
function codeOf(error: unknown): unknown {
  if (!(error instanceof Error) || !("code" in error)) return undefined;
  const isDiskFull = error.code === "ENOSPC" || error.code === "EDQUOT";
  return isDiskFull || "path" in error ? error.code : undefined;
}
