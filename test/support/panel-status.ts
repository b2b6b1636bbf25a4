/** Reads the cluster panel, in VS Code or on the web page. */
import type { Frame } from "playwright-core";
import { until } from "./until.ts";

type Panel = Pick<Frame, "locator">;

/** Waits until the sentence of status matches. Returns the first group, or else the whole match. */
export async function untilStatus(panel: Panel, wanted: RegExp): Promise<string> {
  let text = "";
  try {
    return await until(`the status ${wanted}`, async () => {
      [text = ""] = await panel.locator(".say").allInnerTexts();
      const found = wanted.exec(text.replaceAll(/\s+/g, " "));
      return found?.[1] ?? found?.[0];
    });
  } catch (cause) {
    throw new Error(`the status "${text}" does not match ${wanted}`, { cause });
  }
}

/** Waits for a leader other than `former`, and returns its name: `node2`. */
export function shownLeader(panel: Panel, former = "nobody"): Promise<string> {
  return untilStatus(panel, new RegExp(`^(?!${former})(node\\d) leads`));
}

/** Waits until exactly `count` elements match. */
export async function untilCount(panel: Panel, selector: string, count: number): Promise<void> {
  await until(
    `${count} × ${selector}`,
    async () => (await panel.locator(selector).count()) === count || undefined,
  );
}

/** Goes back from event to event until all nodes are up. Each step waits until the panel shows its event. */
export async function backBeforeCrash(panel: Panel, goBack: () => Promise<void>): Promise<void> {
  const event = async () =>
    /event ([\d,]+)/.exec((await panel.locator(".clock").textContent()) ?? "")?.[1];
  await panel.locator(".ring .node.is-down").first().waitFor();
  while ((await panel.locator(".ring .node.is-down").count()) > 0) {
    const here = await event();
    await goBack();
    await until("an earlier event", async () => ((await event()) === here ? undefined : true));
  }
}
