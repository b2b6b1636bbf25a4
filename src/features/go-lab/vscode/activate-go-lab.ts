import { window } from "vscode";
import { labResultViewType } from "../../../hosts/vscode/ui/manifest.ts";
import type { ActivationContext } from "../../../hosts/vscode/window/activation-context.ts";
import type { GoLabInWindow } from "./go-lab-in-window.ts";
import { watchStudentLabs } from "./student-labs.ts";

/** Watches for a student's lab. `load` loads the rest of the feature. */
export function activateGoLab(
  { extension, inWorkspace }: ActivationContext,
  load: () => Promise<GoLabInWindow>,
): void {
  extension.subscriptions.push(
    watchStudentLabs(async () => {
      inWorkspace.goLabOpened();
      await (await load()).findStudentLabs();
    }),
    window.registerWebviewPanelSerializer(labResultViewType, {
      deserializeWebviewPanel: async (page, state) => (await load()).adoptLabResult(page, state),
    }),
  );
}
