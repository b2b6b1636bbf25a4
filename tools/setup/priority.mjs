import { writeFileSync } from "node:fs";
import { constants, getPriority } from "node:os";

/**
 * With this priority, a process gets a tenth of a core that a normal process wants, too. If our own priority
 * is lower still, it stays: only root may raise a priority.
 */
export const lowPriority = Math.max(constants.priority.PRIORITY_BELOW_NORMAL, getPriority());

/**
 * Gives a priority to the whole session of a process. Only call this for a session that we have started.
 *
 * Linux may share the cores among sessions first, and look at priorities only within each session (sched(7),
 * "The autogroup feature"). Chromium and the VS Code server have sessions of their own. So a low priority of a
 * process alone would not make it give way to them.
 *
 * @param {number} processId
 * @param {number} priority as for `nice`
 */
export function setSessionPriority(processId, priority) {
  try {
    writeFileSync(`/proc/${processId}/autogroup`, String(priority));
  } catch {
    // This system does not group by session, or does not allow the change. The process runs all the same.
  }
}
