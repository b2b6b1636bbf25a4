import { majorityOf } from "../../../raft/index.ts";
import type { Run } from "../../../run/index.ts";
import { leaderIn, type ClusterView } from "../../../trace/index.ts";
import type { BeatPicture, SketchPicture } from "../../../views/panel/index.ts";
import { sketchMessages, sketchMessageText } from "../../../views/presenter/index.ts";
import { createNameLookup } from "../../../views/wording/sentences/index.ts";

/** The page draws a little behind the cluster, so it still needs the messages of this time. */
const behindMillis = 500;

/** The simple picture of a running cluster, and one sentence that says what the visitor can do. */
export function landingPicture({
  history,
  members,
}: Pick<Run, "history" | "members">): BeatPicture {
  const { view, count: seq, end } = history;
  const leader = leaderIn(view);
  const parts: SketchPicture["parts"] =
    leader === undefined ? ["roles", "timers"] : ["roles", "heartbeats"];
  const messages = sketchMessages(
    history,
    { seq, time: Infinity, since: end - behindMillis },
    ({ message }) => sketchMessageText(message, parts),
  );
  const isFirstLeader = leader?.currentTerm === 1 && downIn(view) === 0;
  const invited = isFirstLeader ? ({ kind: "node", id: leader.id } as const) : null;
  return {
    of: "door",
    at: 0,
    count: 1,
    isThere: true,
    text: landingText(view, leader && createNameLookup(members)(leader.id)),
    paragraphs: [],
    section: "",
    focus: null,
    choices: [],
    guess: null,
    chapters: [],
    sketch: { parts, values: {}, logs: {}, clients: [], messages, marks: [], invited },
    end: null,
  };
}

function landingText(view: ClusterView, leader: string | undefined): string {
  const [size, down] = [view.nodes.size, downIn(view)];
  if (size - down < majorityOf(size)) {
    return "Without a majority, Raft decides nothing. Click a crashed node to restart it.";
  }
  if (leader === undefined) {
    return down === 0
      ? "This is Raft, running in your browser. The nodes elect a leader."
      : "The leader is gone. When a timer runs out, the others elect a new one.";
  }
  return down === 0
    ? "This is Raft, running in your browser. Click the leader to crash it."
    : `${leader} leads: two of three nodes are enough. Click the crashed node to restart it.`;
}

function downIn({ nodes }: ClusterView): number {
  return [...nodes.values()].filter(({ life }) => life.kind !== "running").length;
}
