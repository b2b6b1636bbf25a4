/** Says that a client had to send its command again. */
export function attemptText(attempt: number): string {
  return attempt === 2 ? "on the second try" : `on try ${attempt}`;
}
