import type { Millis } from "../../raft/index.ts";
import type { FigureRule } from "../../trace/index.ts";

/** What helps the user to understand a moment, besides the picture of the cluster. */
export interface ReadingAids {
  /** In the order of the run. */
  readonly bookmarks: readonly BookmarkPicture[];
  readonly rules: RulesPicture;
  readonly outlook: OutlookPicture;
}

/** A moment that the user has marked. */
export interface BookmarkPicture {
  readonly seq: number;
  readonly time: Millis;
  /** What the user wrote; it may be empty. */
  readonly text: string;
}

/** The rules of Figure 2 in this run. */
export interface RulesPicture {
  /**
   * The rules that were followed at the moment shown. While time goes on, also those of the last
   * moments.
   */
  readonly followed: readonly FigureRule[];
  /**
   * How often each rule was followed in the part of the run that is kept. Rules that were never
   * followed are left out.
   */
  readonly counts: Readonly<Partial<Record<FigureRule, number>>>;
}

/** What must happen, from the moment shown on, before something changes. */
export interface OutlookPicture {
  readonly about: "cluster" | "node" | "entry";
  readonly lines: readonly Outlook[];
}

/**
 * A sentence with its section of the paper. `at` is when it happens if nothing else happens first;
 * null if unknown.
 */
export interface Outlook {
  readonly text: string;
  readonly section: string;
  readonly at: Millis | null;
}
