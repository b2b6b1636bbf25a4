import { constants } from "node:fs";
import { lstat, open, type FileHandle } from "node:fs/promises";
import { dirname } from "node:path";
import { lacksPermission, retryWhileHeld } from "./held-file.ts";
import { hasErrorCode } from "./errors.ts";

/** Thrown when a path should be a file but is something else, such as a folder or a link. */
export class NotAFile extends Error {
  override readonly name = "NotAFile";

  constructor(path: string) {
    super(`${path} is not a regular file`);
  }
}

/** What we may do with an open file. Open it as "durable" for `writeDurably`. */
export type FileAccessMode = "read" | "write" | "append" | "durable";

/**
 * On Linux, a file can be opened so that each write ends only when its bytes are on the disk. That costs
 * half as much as a write and then a sync. macOS and Windows may keep such bytes in the disk's own memory,
 * so there we sync.
 */
const hasDurableWrites = process.platform === "linux";

/**
 * Opens an existing file, but no link and no pipe. A link could lead out of the folder, and opening a pipe
 * would wait for ever. If another program holds the file, tries again until the timeout.
 *
 * On Windows, a file that is open for appending cannot be cut.
 *
 * @throws NotAFile
 */
export function openRegular(
  path: string,
  access: FileAccessMode,
  timeoutMillis?: number,
): Promise<FileHandle> {
  const attempt = async (): Promise<FileHandle> => {
    if (!(await lstat(path)).isFile()) throw new NotAFile(path);
    // Windows does not have the flag O_NOFOLLOW.
    return open(path, openFlags[access] | (constants.O_NOFOLLOW ?? 0));
  };
  const mode = access === "read" ? constants.R_OK : constants.R_OK | constants.W_OK;
  const isDenied = () => lacksPermission(path, mode);
  return retryWhileHeld(path, attempt, { timeoutMillis, isDenied });
}

const openFlags = {
  read: constants.O_RDONLY,
  write: constants.O_RDWR,
  append: constants.O_RDWR | constants.O_APPEND,
  durable: constants.O_RDWR | (hasDurableWrites ? constants.O_DSYNC : 0),
} as const;

/** Who may read a new file: everybody whom the umask allows, or only the user. */
export type ReadPermission = "umask" | "user";

const modeFor = { umask: 0o666, user: 0o600 } as const;

/** Creates a file. Rejects if the name exists already. */
export function createRegular(
  path: string,
  access: FileAccessMode = "write",
  readers: ReadPermission = "umask",
  timeoutMillis?: number,
): Promise<FileHandle> {
  return create(path, access, modeFor[readers], timeoutMillis);
}

/** Creates a file that will be renamed to `target`. It gets the mode of the file that it will replace. */
export async function createReplacement(
  path: string,
  target: string,
  readers: ReadPermission = "umask",
): Promise<FileHandle> {
  const old = await lstat(target).catch(() => undefined);
  // Windows has only one bit, for read-only, and such a file cannot be replaced there.
  if (old?.isFile() !== true || process.platform === "win32")
    return createRegular(path, "write", readers);
  const mode = old.mode & 0o777;
  const file = await create(path, "write", mode);
  // The umask may have removed bits. Some drives, such as USB sticks, refuse to set a mode.
  await file.chmod(mode).catch(() => {});
  return file;
}

/** On Windows, a deleted file keeps its name for as long as another program holds it. */
function create(
  path: string,
  access: FileAccessMode,
  mode: number,
  timeoutMillis?: number,
): Promise<FileHandle> {
  const flags = openFlags[access] | constants.O_CREAT | constants.O_EXCL;
  return retryWhileHeld(path, () => open(path, flags | (constants.O_NOFOLLOW ?? 0), mode), {
    timeoutMillis,
    isDenied: () => lacksPermission(dirname(path), constants.W_OK),
  });
}

/** Whether a file could not be created because its name exists already. */
export function isAlreadyExistsError(error: unknown): boolean {
  return hasErrorCode(error, "EEXIST");
}

export async function isSameFile(one: FileHandle, other: FileHandle): Promise<boolean> {
  const [first, second] = [await one.stat({ bigint: true }), await other.stat({ bigint: true })];
  return first.ino === second.ino && first.dev === second.dev;
}

/** The bytes of a file; undefined if there are more than `limit`. */
export async function readRegular(
  path: string,
  limit: number,
  timeoutMillis?: number,
): Promise<Buffer | undefined> {
  const file = await openRegular(path, "read", timeoutMillis);
  try {
    const { size } = await file.stat();
    return size > limit ? undefined : await file.readFile();
  } finally {
    await file.close();
  }
}

/**
 * Writes the whole text at this position, even if the system needs several writes for it. Returns the
 * position after the text.
 */
export async function writeAt(
  file: FileHandle,
  position: number,
  text: string | Buffer,
): Promise<number> {
  return position + (await write(file, text, position));
}

/** As `writeAt`, but resolves only when the text is on the disk. The file must be open as "durable". */
export async function writeDurably(
  file: FileHandle,
  position: number,
  text: string,
): Promise<number> {
  const end = await writeAt(file, position, text);
  if (!hasDurableWrites) await file.datasync();
  return end;
}

/** Writes the whole text at the end of a file that is open for appending. */
export async function writeAtEnd(file: FileHandle, text: string | Buffer): Promise<void> {
  await write(file, text, null);
}

async function write(
  file: FileHandle,
  text: string | Buffer,
  position: number | null,
): Promise<number> {
  const bytes = typeof text === "string" ? Buffer.from(text) : text;
  let written = 0;
  while (written < bytes.length) {
    const left = bytes.length - written;
    const at = position === null ? null : position + written;
    written += (await file.write(bytes, written, left, at)).bytesWritten;
  }
  return written;
}

/** Fills the buffer from this position on, until the file ends. Returns how many bytes it has read. */
export async function readAt(file: FileHandle, position: number, into: Buffer): Promise<number> {
  let filled = 0;
  while (filled < into.length) {
    const left = into.length - filled;
    const { bytesRead } = await file.read(into, filled, left, position + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return filled;
}
