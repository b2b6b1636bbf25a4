import { hasErrorCode } from "./errors.ts";
import { NotAFile } from "./regular-file.ts";

/** The result of opening or reading a file. */
export type FileResult<T> =
  | { readonly kind: "found"; readonly value: T }
  | { readonly kind: "absent" }
  /** The name belongs to a link, a folder or the like. */
  | { readonly kind: "notAFile" };

export async function toFileResult<T>(operation: Promise<T>): Promise<FileResult<T>> {
  try {
    return { kind: "found", value: await operation };
  } catch (error) {
    if (isNotFoundError(error)) return { kind: "absent" };
    if (error instanceof NotAFile) return { kind: "notAFile" };
    throw error;
  }
}

/** Whether the file system reports with this error that a file or a folder does not exist. */
export function isNotFoundError(error: unknown): boolean {
  return hasErrorCode(error, "ENOENT");
}
