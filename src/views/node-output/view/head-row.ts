import { html, type TemplateResult } from "lit";
import type { NodeId } from "../../../raft/index.ts";
import { termClass } from "../../frame/view/index.ts";
import type { Arrangement } from "../model.ts";
import type { ShownNode, NodeOutputHeading } from "../protocol.ts";
import { roleText, type Say } from "../../wording/index.ts";
import { iconOfNode } from "./line-look.ts";

export interface HeadActions {
  readonly arrange: (arrangement: Arrangement) => void;
  readonly open: (node: NodeId) => void;
}

/** The head of the columns, with the name and state of each node. A click opens the node's output. */
export function headRow(
  { nodes, hasFiles }: NodeOutputHeading,
  arrangement: Arrangement,
  say: Say,
  { arrange, open }: HeadActions,
): TemplateResult {
  const isMerged = arrangement === "merged";
  const other = isMerged ? say("Show the nodes side by side") : say("Merge the output by time");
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
    ${nodes.map((node) => headOf(node, hasFiles, say, open))}
  </div>`;
}

function headOf(
  node: ShownNode,
  hasFile: boolean,
  say: Say,
  open: (node: NodeId) => void,
): TemplateResult {
  const { id, name, what, term } = node;
  const role = node.isScriptEnd === true ? say("script ended") : roleOf(what, say);
  const words = html`<i class="codicon codicon-${iconOfNode(node)}" aria-hidden="true"></i>
    <b>${name}</b> <span class="what">${role}</span> <span class="term-chip">t${term}</span>`;
  const look = `node is-${what} ${termClass(term)}`;
  if (!hasFile) return html`<div class=${look} role="columnheader"><span>${words}</span></div>`;
  const title = say("Open the output of {0}", name);
  return html`<div class=${look} role="columnheader">
    <button title=${title} data-node=${id} @click=${() => open(id)}>
      ${words} <i class="codicon codicon-go-to-file" aria-hidden="true"></i>
    </button>
  </div>`;
}

export function roleOf(what: ShownNode["what"], say: Say): string {
  return what === "down" ? say("crashed") : roleText(what, say);
}
