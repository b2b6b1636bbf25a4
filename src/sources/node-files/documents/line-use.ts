import type { PartHeading } from "../../file-text/index.ts";

/** The lines between two prompts or headings. */
export interface TextPart {
  /** Undefined above the first heading. Its files are named from the folder that holds all printed files. */
  heading: PartHeading | undefined;
  /** The first line, and the line after the last one. */
  readonly from: number;
  to: number;
  /** How many commands above it may have changed the files. */
  readonly epoch: number;
  /** The files that its heading names, or else the pattern for them. Each path begins with its computer. */
  readonly files: readonly string[];
  /** The paths that its command deletes, in the same form. */
  readonly deleted: readonly string[];
  hasEvents: boolean;
  hasIndexes: boolean;
}

/**
 * What the reading of a file has done with one of its lines. A `log` line is in one of the file's parts, and a
 * `nodeState` line in a printed `.storage` or `.state_machine`.
 */
export type LineUse = "blank" | "log" | "event" | "nodeState" | SkipReason;

/**
 * Why no rule checks a line:
 *
 * - `otherText`: it is a prompt, a comment, or any other text without entries.
 * - `amongOutput`: its entry stands among the events of a running program, or behind other text.
 * - `filtered`: a command such as `grep` or `diff` has printed its entry, without its index or its file.
 * - `replaced`: it repeats an entry, or a later line has replaced its entry.
 * - `wrapped`: the terminal has broken the long lines of its log, and may have dropped spaces at their ends.
 * - `tooManyParts`: the file has too many logs above it.
 */
export type SkipReason =
  | "otherText"
  | "amongOutput"
  | "filtered"
  | "replaced"
  | "wrapped"
  | "tooManyParts";
