import { shownText } from "../../text/index.ts";

/** `n1.log:12`. `line` is counted from 0. */
export function logPlaceText(file: string, line: number): string {
  return `${shownText(file, 1_000)}:${line + 1}`;
}
