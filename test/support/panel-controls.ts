/** Uses the toolbar of the cluster panel, as a user does. */
import type { Frame } from "playwright-core";
import type { PanelCommand } from "../../src/views/panel/index.ts";

type Panel = Pick<Frame, "locator">;

/** Presses the button of a command, or chooses it in the menu if it has no button. */
export async function pressTool(panel: Panel, command: PanelCommand): Promise<void> {
  const tool = panel.locator(`.toolbar [data-command="${command}"]`);
  if ((await tool.getAttribute("role")) === "menuitem")
    await panel.locator(".toolbar .more").click();
  await tool.click();
}

/** Presses a tool that the toolbar has only with Details, and leaves Details as it was. */
export async function pressDetailTool(panel: Panel, command: PanelCommand): Promise<void> {
  const wasOn = (await panel.locator(".toolbar .details").getAttribute("aria-pressed")) === "true";
  if (!wasOn) await switchDetails(panel, true);
  await pressTool(panel, command);
  if (!wasOn) await switchDetails(panel, false);
}

export async function submitInBox(panel: Panel, text: string): Promise<void> {
  await panel.locator(".submit-text").fill(text);
  await pressTool(panel, "submitEntry");
}

export async function switchDetails(panel: Panel, isOn: boolean): Promise<void> {
  await panel.locator(`.toolbar .details[aria-pressed="${!isOn}"]`).click();
  await panel.locator(`.toolbar .details[aria-pressed="${isOn}"]`).waitFor();
}
