import { html, type TemplateResult } from "lit";
import type { NodeId } from "../../../raft/index.ts";
import { termColourStyle } from "../../frame/view/index.ts";
import type { OutputArrangement } from "../model.ts";
import type { NodeOutputMetadata, OutputNodeStatus } from "../protocol.ts";
import { roleText } from "../../wording/index.ts";
import { iconOfNode } from "./icons.ts";

export interface HeaderActions {
  readonly arrange: (arrangement: OutputArrangement) => void;
  readonly open: (node: NodeId) => void;
}

/** The head of the columns, with the name and state of each node. A click opens the node's output. */
export function headerRow(
  { nodes, hasFiles }: NodeOutputMetadata,
  arrangement: OutputArrangement,
  { arrange, open }: HeaderActions,
): TemplateResult {
  const isMerged = arrangement === "merged";
  const other = isMerged ? "Show the nodes side by side" : "Merge the output by time";
  const icon = isMerged ? "split-horizontal" : "list-flat";
  return html`<div class="row head" role="row">
    <div class="time" role="columnheader">
      <button
        class="arrange"
        title=${other}
        aria-label=${other}
        @click=${() => arrange(isMerged ? "columns" : "merged")}
      >
        <i class="codicon codicon-${icon}" aria-hidden="true"></i>
      </button>
    </div>
    ${nodes.map((node) => headOf(node, hasFiles, open))}
  </div>`;
}

function headOf(
  node: OutputNodeStatus,
  hasFile: boolean,
  open: (node: NodeId) => void,
): TemplateResult {
  const { id, name, what, term } = node;
  const role = node.isScriptEnd === true ? "script ended" : formatRoleOrDown(what);
  const label = html`<i class="codicon codicon-${iconOfNode(node)}" aria-hidden="true"></i>
    <b>${name}</b> <span class="what">${role}</span> <span class="term-chip">t${term}</span>`;
  const look = `node is-${what}`;
  if (!hasFile)
    return html`<div class=${look} .style=${termColourStyle(term)} role="columnheader">
      <span>${label}</span>
    </div>`;
  const title = `Open the output of ${name}`;
  return html`<div class=${look} .style=${termColourStyle(term)} role="columnheader">
    <button title=${title} data-node=${id} @click=${() => open(id)}>
      ${label} <i class="codicon codicon-go-to-file" aria-hidden="true"></i>
    </button>
  </div>`;
}

export function formatRoleOrDown(what: OutputNodeStatus["what"]): string {
  return what === "down" ? "crashed" : roleText(what);
}
