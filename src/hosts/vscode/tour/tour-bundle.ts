import type * as tourEntry from "./tour-entry.ts";

/** The code for the guided tour and the exercise. It is a bundle of its own. */
export type TourBundle = typeof tourEntry;

/** Loads the bundle at the first call. */
export function loadTourBundle(): Promise<TourBundle> {
  return import("./tour-entry.ts");
}
