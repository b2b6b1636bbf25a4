/** The message of an error, without the stack. */
export function errorText(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
