import type { Say } from "../../views/wording/index.ts";

/** Except for the tour, each lesson is the file scenarios/ID.raft. A test compares the titles with the files. */
const titles = {
  tour: (say) => say("The guided tour"),
  "leader-election": (say) => say("Leader election"),
  "split-vote": (say) => say("Split vote"),
  heartbeats: (say) => say("Heartbeats"),
  terms: (say) => say("Terms"),
  "log-replication": (say) => say("Log replication"),
  commit: (say) => say("Commit"),
  majority: (say) => say("Majority"),
  "crash-and-restart": (say) => say("Crash and restart"),
  "network-partition": (say) => say("Network partition"),
  "conflicting-logs": (say) => say("Conflicting logs"),
  "client-retries": (say) => say("Client retries"),
  reads: (say) => say("Reads"),
  snapshot: (say) => say("Snapshot"),
  "membership-change": (say) => say("Membership change"),
  "leader-hands-over": (say) => say("Leadership transfer"),
  "figure-8": (say) => say("Figure 8, (a) to (d)"),
  "figure-8-committed": (say) => say("Figure 8, (e)"),
} satisfies Record<string, (say: Say) => string>;

export type LessonId = keyof typeof titles;

export function isLessonId(text: string): text is LessonId {
  return Object.hasOwn(titles, text);
}

export function lessonTitle(id: LessonId, say: Say): string {
  return titles[id](say);
}
