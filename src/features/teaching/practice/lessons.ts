/** Except for the tour, each lesson is the file scenarios/ID.raft. A test compares the titles with the files. */
const titles = {
  tour: () => "The guided tour",
  "leader-election": () => "Leader election",
  "split-vote": () => "Split vote",
  heartbeats: () => "Heartbeats",
  terms: () => "Terms",
  "log-replication": () => "Log replication",
  commit: () => "Commit",
  majority: () => "Majority",
  "crash-and-restart": () => "Crash and restart",
  "network-partition": () => "Network partition",
  "conflicting-logs": () => "Conflicting logs",
  "client-retries": () => "Client retries",
  reads: () => "Reads",
  snapshot: () => "Snapshot",
  "membership-change": () => "Membership change",
  "leader-hands-over": () => "Leadership transfer",
  "figure-8": () => "Figure 8, (a) to (d)",
  "figure-8-committed": () => "Figure 8, (e)",
} satisfies Record<string, () => string>;

export type LessonId = keyof typeof titles;

export function isLessonId(text: string): text is LessonId {
  return Object.hasOwn(titles, text);
}

export function lessonTitle(id: LessonId): string {
  return titles[id]();
}
