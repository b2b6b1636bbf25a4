import type { PanelModel } from "./model.ts";
import type { ShownDetail } from "./protocol/protocol.ts";

/** What the picture of a lesson shows besides the nodes. */
export interface LessonParts {
  readonly hasTimers: boolean;
  readonly hasVotes: boolean;
  /** Messages always travel between two beats. At a beat, they would distract from a sentence about something else. */
  readonly hasMessages: boolean;
  readonly hasMessageNames: boolean;
  readonly hasLogs: boolean;
  readonly hasCommitIndexes: boolean;
  readonly hasValues: boolean;
  readonly hasSnapshots: boolean;
}

/** For a lesson whose author has not chosen. */
const defaultDetails: readonly ShownDetail[] = ["timers", "messages", "values"];

/** Undefined if the whole panel is shown: with Details, and for any run but a lesson with beats. */
export function lessonParts({
  picture,
  showsDetails,
}: Pick<PanelModel, "picture" | "showsDetails">): LessonParts | undefined {
  if (showsDetails || picture?.beat?.of !== "lesson") return undefined;
  const { details = defaultDetails, isThere } = picture.beat;
  const has = (detail: ShownDetail) => details.includes(detail);
  return {
    hasTimers: has("timers"),
    hasVotes: has("votes"),
    hasMessages: has("messages") || !isThere,
    hasMessageNames: has("messages") && isThere,
    hasLogs: has("logs") || has("commit") || has("values") || has("snapshots"),
    hasCommitIndexes: has("commit"),
    hasValues: has("values"),
    hasSnapshots: has("snapshots"),
  };
}
