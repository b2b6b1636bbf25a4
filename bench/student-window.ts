import { resolve } from "node:path";
import { untilDecorated } from "../test/support/editor-decorations.ts";
import { Workbench } from "../test/support/workbench.ts";

export interface StudentWindowOptions {
  /** Another checkout with a raft-lab.vsix. */
  readonly checkout: string | undefined;
  /** Webviews run in a process of their own, as on a desktop. */
  readonly isolated?: boolean | undefined;
  /** Reduced motion. */
  readonly still?: boolean | undefined;
}

/** Calls `measure` with a new user's window on a laptop's screen, and closes the window afterwards. */
export async function inStudentWindow(
  { checkout, isolated = false, still = false }: StudentWindowOptions,
  measure: (workbench: Workbench) => Promise<void>,
): Promise<void> {
  const workbench = await Workbench.open({
    version: "newest",
    isNewUser: true,
    isolatesWebviews: isolated,
    settings: {
      "security.workspace.trust.enabled": false,
      ...(still && { "workbench.reduceMotion": "on" }),
    },
    width: 1366,
    height: 768,
    ...(checkout !== undefined && { vsix: resolve(checkout, "raft-lab.vsix") }),
  });
  try {
    if (still) await workbench.page.emulateMedia({ reducedMotion: "reduce" });
    await measure(workbench);
  } catch (error) {
    await workbench.picture("benchmark-failed");
    throw error;
  } finally {
    await workbench.close();
  }
}

export async function openThreeLogs(workbench: Workbench): Promise<void> {
  await workbench.palette("Raft Lab: Open Replicated Log");
  await untilDecorated(workbench.page, /✓ committed$/, 3);
}

export async function closeSideBar({ page }: Workbench): Promise<void> {
  await page.locator(".activitybar .action-item.checked").first().click();
  await page.locator(".part.sidebar").waitFor({ state: "hidden" });
}
