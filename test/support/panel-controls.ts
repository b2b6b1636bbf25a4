/** Uses the toolbar of the cluster panel, as a user does. */
import type { Frame } from "playwright-core";
import type { PanelCommand } from "../../src/views/panel/index.ts";

/** Presses the button of a command, or chooses it in the menu if it has no button. */
export async function pressTool(panel: Frame, command: PanelCommand): Promise<void> {
  const tool = panel.locator(`.toolbar [data-command="${command}"]`);
  if ((await tool.getAttribute("role")) === "menuitem")
    await panel.locator(".toolbar .more").click();
  await tool.click();
}

/** Presses a tool that the toolbar has only with Details, and leaves Details as it was. */
export async function pressDetailTool(panel: Frame, command: PanelCommand): Promise<void> {
  const wasOn = (await panel.locator(".toolbar .details").getAttribute("aria-pressed")) === "true";
  if (!wasOn) await switchDetails(panel, true);
  await pressTool(panel, command);
  if (!wasOn) await switchDetails(panel, false);
}

export async function submitInBox(panel: Frame, text: string): Promise<void> {
  await panel.locator(".submit-text").fill(text);
  await pressTool(panel, "submitEntry");
}

export async function switchDetails(panel: Pick<Frame, "locator">, isOn: boolean): Promise<void> {
  await panel.locator(`.toolbar .details[aria-pressed="${!isOn}"]`).click();
  await panel.locator(`.toolbar .details[aria-pressed="${isOn}"]`).waitFor();
}
