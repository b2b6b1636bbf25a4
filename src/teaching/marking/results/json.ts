import { shownJson } from "../../../sources/text/index.ts";
import type { MarkedClass } from "../marked.ts";

/** All results, for other programs. */
export function jsonText({ task, submissions, likenesses, notes }: MarkedClass): string {
  return shownJson({ task, submissions, likenesses, notes });
}
