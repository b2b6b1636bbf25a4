import type { Translate } from "../../../views/wording/index.ts";

/** Except for the tour, each lesson is the file scenarios/ID.raft. A test compares the titles with the files. */
const titles = {
  tour: (t) => t("The guided tour"),
  "leader-election": (t) => t("Leader election"),
  "split-vote": (t) => t("Split vote"),
  heartbeats: (t) => t("Heartbeats"),
  terms: (t) => t("Terms"),
  "log-replication": (t) => t("Log replication"),
  commit: (t) => t("Commit"),
  majority: (t) => t("Majority"),
  "crash-and-restart": (t) => t("Crash and restart"),
  "network-partition": (t) => t("Network partition"),
  "conflicting-logs": (t) => t("Conflicting logs"),
  "client-retries": (t) => t("Client retries"),
  reads: (t) => t("Reads"),
  snapshot: (t) => t("Snapshot"),
  "membership-change": (t) => t("Membership change"),
  "leader-hands-over": (t) => t("Leadership transfer"),
  "figure-8": (t) => t("Figure 8, (a) to (d)"),
  "figure-8-committed": (t) => t("Figure 8, (e)"),
} satisfies Record<string, (t: Translate) => string>;

export type LessonId = keyof typeof titles;

export function isLessonId(text: string): text is LessonId {
  return Object.hasOwn(titles, text);
}

export function lessonTitle(id: LessonId, t: Translate): string {
  return titles[id](t);
}
