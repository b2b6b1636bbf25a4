import type { TemplateResult } from "lit";
import type { Translate } from "../../../wording/index.ts";
import { formatNetworkFaults } from "../../cluster/link-status.ts";
import { isLive, type PanelPicture } from "../../protocol/protocol.ts";
import type { ViewContext } from "../../drawing/view/view.ts";
import { actionChip } from "./status-chip.ts";

const heal = { command: "healEverything", key: "Shift+H" } as const;

/** A button that says what is broken in the network now. A click heals all of it. */
export function faultsChip(
  picture: PanelPicture,
  t: Translate,
  { send }: ViewContext,
): readonly TemplateResult[] {
  const text = formatNetworkFaults(picture, t);
  if (text === "" || !isLive(picture.source) || picture.clock.position !== "live") return [];
  const title = `${t("Heal Everything")} (${heal.key})`;
  return [
    actionChip(
      {
        look: "heal",
        icon: "debug-disconnect",
        state: text,
        action: t("Heal"),
        title,
        command: heal.command,
      },
      send,
    ),
  ];
}
