import { storedText, storeText } from "../ui/storage.ts";
import { readLink, serializeLink, type Link } from "./link.ts";

/** docs/formats.md lists this key. */
const key = "raftLab.place";

/** Where this browser was last. It is empty for a simulation, and undefined if the browser was never here. */
export function lastLocation(): Link | undefined {
  const text = storedText(key);
  if (text === null) return undefined;
  const link = readLink(text);
  return typeof link === "string" ? {} : link;
}

/** Keeps only the location of a link. Its actions might take long to repeat, and the visitor has not asked for that. */
export function rememberLocation(text: string): void {
  const link = readLink(text);
  // A slide belongs to its deck.
  if (typeof link === "string" || link.slide === true) return;
  const { lesson, tour, beat, puzzle, questions, lab } = link;
  storeText(key, serializeLink({ lesson, tour, beat, puzzle, questions, lab }));
}
