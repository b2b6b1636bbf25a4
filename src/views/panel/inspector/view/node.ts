import { html, nothing, type TemplateResult } from "lit";
import { logLengthText } from "../../../wording/index.ts";
import { peersOf } from "../model.ts";
import {
  isPersistenceKnown,
  roundedMillis,
  shownRoleText,
  voteTallies,
} from "../../cluster/node-status.ts";
import { loggedValues } from "../../cluster/logged-node.ts";
import type { LoggedNode } from "../../../../trace/index.ts";
import type { NodePicture, SelectionDetail } from "../../protocol/protocol.ts";
import { isMajorityKnown } from "../../cluster/voting.ts";
import { forecastBox } from "./forecast.ts";
import {
  hint,
  nodeLink,
  renderFields,
  renderReasons,
  termChip,
  type InspectorField,
} from "./widgets.ts";
import { renderProgramDetails } from "../../programs/view/program.ts";
import { withCould } from "../../drawing/view/could.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/** How many of the last entries are shown. With more, the rest of the state would be out of sight. */
const shownEntries = 6;

type NodeDetail = Extract<SelectionDetail, { readonly kind: "node" }>;

/** The whole state of a node, laid out as in Figure 2. */
export function renderNodeDetails(
  node: NodePicture,
  detail: NodeDetail | null,
  isChosen: boolean,
  context: InspectorContext,
): TemplateResult {
  if (node.logged !== undefined) return loggedPart(node, node.logged, detail, context);
  const { picture, nameOf } = context;
  const member = picture.members.find(({ id }) => id === node.id);
  const isUp = node.life === "running";
  return html`<h2>
      ${nameOf(node.id)} <span class="lighter">${shownRoleText(node, picture)}</span>
      ${member?.address ? html`<span class="lighter">· ${member.address}</span>` : nothing}
    </h2>
    ${detail?.program === undefined ? html`<p class="node-summary">${summary(node, context)}</p>` : nothing}
    ${isChosen || detail?.program !== undefined ? nothing : html`<p class="hint muted">${"Select a node, a link, an entry or a message to see its details."}</p>`}
    ${node.failure === null ? nothing : html`<p class="failure">${node.failure}</p>`}
    ${detail?.program === undefined ? nothing : renderProgramDetails(node, detail.program, context)}
    ${isChosen ? causesPart(detail, context) : nothing}
    ${isChosen && detail?.electability ? html`<p class="hint">${withCould(detail.electability, detail.could)}</p>` : nothing}
    ${forecastBox(isChosen ? "node" : "cluster", context)}
    <h3>${isUp ? "Persistent state" : "Persistent state, on disk"}</h3>
    ${renderFields([
      { name: "currentTerm", value: termChip(node.currentTerm) },
      {
        name: "votedFor",
        value: node.votedFor === null ? none("nobody") : nodeLink(node.votedFor, context),
      },
      { name: "log[ ]", value: logText(node, context) },
    ])}
    ${logTable(detail, context)} ${isUp ? volatilePart(node, detail, context) : lostPart()}`;
}

/** The node's state in one line, which is in sight however low the inspector is. */
function summary(node: NodePicture, { nameOf }: InspectorContext): string {
  const { currentTerm, votedFor, lastLogIndex, commitIndex, life } = node;
  return [
    `term ${currentTerm}`,
    ...(votedFor === null ? [] : [`voted for ${nameOf(votedFor)}`]),
    lastLogIndex === 0 ? "no entries" : `log up to ${lastLogIndex}`,
    ...(life === "running" && commitIndex > 0 ? [`commit index ${commitIndex}`] : []),
  ].join(" · ");
}

/** Why the node has its role, and the ways back to what has last changed it. */
function causesPart(
  detail: NodeDetail | null,
  { send }: InspectorContext,
): TemplateResult | typeof nothing {
  const { whyRole = [], causes = [] } = detail ?? {};
  if (whyRole.length + causes.length === 0) return nothing;
  const fields = causes.map(({ name, text, seq }) => ({
    name,
    isCode: false,
    value: html`<button
      class="link-button cause"
      @click=${() => send({ kind: "explain", seq, travels: false })}
    >
      ${text}
    </button>`,
  }));
  return html`<h3>Why it is so</h3>
    ${whyRole.length > 0 ? renderReasons(whyRole) : nothing} ${renderFields(fields)}`;
}

/** A node of a played log. */
function loggedPart(
  node: NodePicture,
  logged: LoggedNode,
  detail: NodeDetail | null,
  context: InspectorContext,
): TemplateResult {
  const { picture, nameOf } = context;
  const values = loggedValues(node, logged, nameOf).map(([name, value]) => ({
    name,
    value: value ?? none("unknown"),
  }));
  const { leaderId } = node;
  const follows =
    leaderId === null || leaderId === node.id
      ? []
      : [{ name: "follows", value: nodeLink(leaderId, context), isCode: false }];
  return html`<h2>
      ${nameOf(node.id)} <span class="lighter">${shownRoleText(node, picture)}</span>
    </h2>
    ${logged.isHearsay ? hint("The log of this node is missing. It is known only from the logs of other nodes.") : nothing}
    <h3>As last logged</h3>
    ${renderFields([...values, ...follows])} ${logTable(detail, context)}`;
}

function volatilePart(
  node: NodePicture,
  detail: NodeDetail | null,
  context: InspectorContext,
): TemplateResult {
  // A recording has no state machine. It has nextIndex and matchIndex only if it ran in virtual time.
  const isOurs = !context.picture.source.isObserved;
  const isShifted = (detail?.program?.indexShift ?? 0) !== 0;
  return html`<h3>Volatile state</h3>
    ${renderFields([
      { name: "commitIndex", value: node.commitIndex },
      { name: "lastApplied", value: node.lastApplied },
    ])}
    ${
      isOurs || node.peers !== null
        ? html`<h3>Volatile state on leaders</h3>
            ${peersTable(node, context)}
            ${isShifted ? hint("This table counts entries from 1, as the paper does. Your own variables count them differently.") : nothing}`
        : nothing
    }
    <h3>More about this node</h3>
    ${renderFields(besideFigure2(node, context))} ${isOurs ? stateTable(detail) : nothing}`;
}

/** A node that goes down loses what it keeps in memory. */
function lostPart(): TemplateResult {
  const lost = none("lost");
  return html`<h3>Volatile state, lost</h3>
    ${renderFields([
      { name: "role", value: lost, isCode: false },
      { name: "commitIndex", value: lost },
      { name: "lastApplied", value: lost },
    ])}
    ${hint("These values were only in memory. After a restart both indexes are 0, until the node catches up with the leader.")}`;
}

function logText(
  { lastLogIndex, savedIndex, submitted }: NodePicture,
  { picture }: InspectorContext,
): string {
  if (lastLogIndex === 0) return "no entries";
  const entries = logLengthText(lastLogIndex, submitted?.held ?? null);
  if (!isPersistenceKnown(picture)) return entries;
  return savedIndex >= lastLogIndex
    ? `${entries}, durable`
    : `${entries}, durable up to ${savedIndex}`;
}

function logTable(
  detail: NodeDetail | null,
  context: InspectorContext,
): TemplateResult | typeof nothing {
  if (detail === null || detail.entries.length === 0) return nothing;
  const { select } = context;
  const shown = detail.entries.slice(-shownEntries);
  const earlier = detail.earlier + detail.entries.length - shown.length;
  return html`<table class="grid">
    <thead>
      <tr>
        <th scope="col">index</th>
        <th scope="col">term</th>
        <th scope="col">command</th>
      </tr>
    </thead>
    <tbody>
      ${
        earlier === 0
          ? nothing
          : html`<tr>
              <td colspan="3" class="muted">${`${earlier} earlier`}</td>
            </tr>`
      }
      ${shown.map(
        ({ index, term, text }) =>
          html`<tr>
            <td>
              <button
                class="link-button mono"
                @click=${() => select({ kind: "entry", index, term })}
              >
                ${index}
              </button>
            </td>
            <td>${termChip(term)}</td>
            <td class="mono clipped" title=${text}>${text}</td>
          </tr>`,
      )}
    </tbody>
  </table>`;
}

function peersTable(node: NodePicture, context: InspectorContext): TemplateResult {
  const { picture } = context;
  const peers = peersOf(node, picture);
  if (node.peers === null) return html`<p class="hint muted">This node is not the leader.</p>`;
  return html`<table class="grid">
    <thead>
      <tr>
        <th scope="col">peer</th>
        <th
          scope="col"
          class="mono"
          title="The next entry to send. It is a guess, which a rejection corrects. Unlike in Figure 2, it rises as soon as entries are sent (pipelining)."
        >
          nextIndex
        </th>
        <th
          scope="col"
          class="mono"
          title="The last entry that the peer has confirmed. Only this decides commits."
        >
          matchIndex
        </th>
      </tr>
    </thead>
    <tbody>
      ${peers.map(
        ({ id, nextIndex, matchIndex }) =>
          html`<tr>
            <td>${nodeLink(id, context)}</td>
            <td class="mono">${nextIndex}</td>
            <td class="mono">${matchIndex}</td>
          </tr>`,
      )}
    </tbody>
  </table>`;
}

function besideFigure2(node: NodePicture, context: InspectorContext): readonly InspectorField[] {
  const { picture, time } = context;
  const isRunning = node.life === "running";
  const facts: InspectorField[] = [
    { name: "role", value: shownRoleText(node, picture), isCode: false },
  ];
  if (node.leaderId !== null && node.leaderId !== node.id) {
    facts.push({ name: "follows", value: nodeLink(node.leaderId, context), isCode: false });
  }
  if (isRunning && node.electionDeadline !== null) {
    const left = roundedMillis(Math.max(0, node.electionDeadline - time));
    facts.push({ name: "election timeout in", value: left, isCode: false });
  }
  if (isRunning && node.heartbeatDeadline !== null) {
    const left = roundedMillis(Math.max(0, node.heartbeatDeadline - time));
    facts.push({ name: "next heartbeats in", value: left, isCode: false });
  }
  if (node.ballots !== null)
    facts.push({ name: "votes", value: ballots(node, context), isCode: false });
  return facts;
}

function ballots(node: NodePicture, { picture, nameOf }: InspectorContext): TemplateResult {
  const [now, old] = voteTallies(node, picture);
  const count = !isMajorityKnown(picture)
    ? `${now.counted} received`
    : old === undefined
      ? `${now.counted} of ${now.needed} needed`
      : `${now.counted} of ${now.needed} required votes from the new members and ${old.counted} of ${old.needed} from the old`;
  const asked = new Set([...now.nodes, ...(old?.nodes ?? [])]);
  const given = [...asked].map((id) => {
    const ballot = node.ballots?.[id] ?? "none";
    const sign = ballot === "granted" ? "✓" : ballot === "refused" ? "✗" : "…";
    return `${nameOf(id)} ${sign}`;
  });
  return html`${count}<br /><span class="mono">${given.join("  ")}</span>`;
}

function stateTable(detail: NodeDetail | null): TemplateResult | typeof nothing {
  if (detail === null) return nothing;
  return html`<h3>State machine</h3>
    ${
      detail.state.length === 0
        ? html`<p class="hint muted">Nothing has been applied yet.</p>`
        : html`<table class="grid">
            <thead>
              <tr>
                <th scope="col">name</th>
                <th scope="col">value</th>
              </tr>
            </thead>
            <tbody>
              ${detail.state.map(
                ([name, value]) =>
                  html`<tr>
                    <td class="mono clipped" title=${name}>${name}</td>
                    <td class="mono clipped" title=${value}>${value}</td>
                  </tr>`,
              )}
            </tbody>
          </table>`
    }`;
}

function none(text: string): TemplateResult {
  return html`<span class="muted">${text}</span>`;
}
