import { linkFaultActions, messageFaultActions } from "../cluster/fault-actions.ts";
import { nodeNameLookup } from "../cluster/node-status.ts";
import type { PanelAction } from "../cluster/panel-action.ts";
import { nodeActions } from "../inspector/model.ts";
import type { NodePicture, PanelPicture, Selection } from "../protocol/protocol.ts";

/** What can be done to the selected node, link or message. */
export interface SelectionTools {
  /** Whom the buttons act on. */
  readonly name: string;
  readonly actions: readonly PanelAction[];
  /** The selected node, whose own menu has more actions. */
  readonly node?: NodePicture;
}

/** Undefined if nothing can be done to the selection. The buttons of the cluster then stay. */
export function selectionTools(
  selection: Selection | null,
  picture: PanelPicture,
): SelectionTools | undefined {
  const tools = toolsOf(selection, picture);
  return tools?.actions.length === 0 ? undefined : tools;
}

function toolsOf(selection: Selection | null, picture: PanelPicture): SelectionTools | undefined {
  const nameOf = nodeNameLookup(picture);
  if (selection?.kind === "node") {
    const node = picture.nodes.find(({ id }) => id === selection.node);
    return node && { name: nameOf(node.id), actions: nodeActions(node, picture), node };
  }
  if (selection?.kind === "link") {
    const name = `${nameOf(selection.from)} – ${nameOf(selection.to)}`;
    return { name, actions: linkFaultActions(selection, picture, nameOf) };
  }
  const { detail, clock } = picture;
  if (selection?.kind !== "message" || detail?.kind !== "message") return undefined;
  const actions = messageFaultActions(detail.flight, picture, clock.time);
  // Nothing can be done to a message that has ended.
  return actions.some(({ isEnabled }) => isEnabled) ? { name: "message", actions } : undefined;
}
