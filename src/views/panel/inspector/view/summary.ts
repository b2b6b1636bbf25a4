import { html, nothing, type TemplateResult } from "lit";
import { unreachable } from "../../../../raft/index.ts";
import { withFullStop } from "../../../wording/index.ts";
import { linkLabel } from "../../cluster/link-status.ts";
import { isStaleLeader, nodeLabel } from "../../cluster/node-status.ts";
import { traitsOf, type Could, type NodePicture, type Selection } from "../../protocol/protocol.ts";
import { formatMessageStatus } from "../model.ts";
import { withCould } from "../../drawing/view/could.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/** The selection in two lines. The raised story has the rest. */
export function renderSummary(
  selection: Selection,
  context: InspectorContext,
  showWhole: () => void,
): TemplateResult {
  const [name, text, second = "", could] = linesOf(selection, context);
  const why = html`<button class="link-button summary-why" @click=${showWhole}>Why?</button>`;
  return html`<div class="short-card">
    <div class="summary" title=${[name, text, second].join(" ").trim()}>
      <p>${name === "" ? nothing : html`<b>${name}</b> `}${withCould(text, could)}</p>
      ${second === "" ? nothing : html`<p>${withCould(second, could)}</p>`}
    </div>
    ${hasReasons(selection, context) ? why : nothing}
  </div>`;
}

/** Whether the whole card gives reasons. Those of another program's nodes and messages are not known. */
function hasReasons(
  { kind }: Selection,
  { picture: { detail, source } }: InspectorContext,
): boolean {
  if (detail?.kind !== kind) return false;
  if (detail.kind === "node") return (detail.whyRole ?? detail.causes) !== undefined;
  if (detail.kind === "message") return detail.whySent.length + detail.effects.length > 0;
  return traitsOf(source).areCopiesKnown;
}

type Lines = readonly [name: string, text: string, second?: string, could?: Could | undefined];

function linesOf(selection: Selection, context: InspectorContext): Lines {
  const { picture, nameOf, time } = context;
  const { detail } = picture;
  switch (selection.kind) {
    case "node": {
      const node = picture.nodes.find(({ id }) => id === selection.node);
      return node === undefined ? ["", "This node is no member now."] : nodeLines(node, context);
    }
    case "entry": {
      const name = `Entry ${selection.index}:`;
      if (detail?.kind !== "entry") return [name, "no log shows it now."];
      // The first sentence says which nodes hold the entry, as the logs do. The second one says what follows.
      const [first, second = first] = traitsOf(picture.source).areCopiesKnown ? detail.why : [];
      return [name, second?.text ?? `term ${detail.term}`, "", second?.could];
    }
    case "message": {
      if (detail?.kind !== "message") return ["", "This message is not sent yet."];
      const { flight, whySent, why } = detail;
      const reason = [...whySent, ...why].findLast(({ isAside }) => !isAside)?.text;
      if (reason !== undefined) return ["", reason];
      const way = `${nameOf(flight.from)} → ${nameOf(flight.to)}`;
      return [flight.kind, way, `${flight.label} · ${formatMessageStatus(flight, time)}`];
    }
    case "restart":
      return [
        "",
        (detail?.kind === "restart" && detail.why[0]?.text) ||
          "This restart is not before the moment shown.",
      ];
    case "link":
      return ["", withFullStop(linkLabel(picture, selection, nameOf))];
    case "finding":
      return ["", picture.findings.find(({ seq }) => seq === selection.seq)?.text ?? ""];
    case "rules":
      return ["Rules of Figure 2", ""];
    default:
      return unreachable(selection);
  }
}

function nodeLines(node: NodePicture, { picture, nameOf }: InspectorContext): Lines {
  // We know only a part of another program's state.
  if (picture.source.isObserved) return ["", withFullStop(nodeLabel(node, picture))];
  const { id, life, role, votedFor, commitIndex, lastLogIndex, failure } = node;
  if (failure !== null) return [nameOf(id), failure];
  const { detail } = picture;
  const isLeading = life === "running" && role === "leader" && !isStaleLeader(node, picture);
  const { isElectable, could } = detail?.kind === "node" && detail.node === id ? detail : {};
  const electable = "it could be elected";
  const link = could && { ...could, text: electable };
  const chances =
    node.unsavedTerm !== undefined
      ? `It crashed while saving term ${node.unsavedTerm}.`
      : isElectable === undefined || isLeading
        ? ""
        : isElectable
          ? `With this log, ${electable}.`
          : "With this log, it cannot be elected.";
  if (life !== "running") {
    const disk =
      lastLogIndex === 0
        ? "has no entries on disk."
        : `keeps its log up to index ${lastLogIndex} on disk.`;
    return [nameOf(id), disk, chances, link];
  }
  const vote =
    votedFor === null
      ? "has not voted."
      : votedFor === id
        ? "voted for itself."
        : `voted for ${nameOf(votedFor)}.`;
  return [nameOf(id), `${vote} Commit index ${commitIndex}.`, chances, link];
}
