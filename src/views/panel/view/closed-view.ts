import { unreachable } from "../../../raft/index.ts";
import { html as template, render, type TemplateResult } from "lit";
import type { PanelModel } from "../model.ts";
import { startClusterCommand } from "../cluster/available-commands.ts";
import { hostSupports, type PanelClosedReason, type PanelCommand } from "../protocol/protocol.ts";
import { html } from "../drawing/view/html.ts";
import { circle } from "../drawing/view/shapes.ts";
import { svg } from "../drawing/view/svg.ts";
import type { ViewContext, View } from "../drawing/view/view.ts";

/** What the page shows while there is no run. */
export class ClosedView implements View {
  readonly element = html("main", "closed");
  readonly #send: ViewContext["send"];
  #drawn: PanelModel | null = null;

  constructor({ send }: ViewContext) {
    this.#send = send;
    this.element.addEventListener("keydown", (event) => {
      if (event.key === " " || event.key === "Enter") event.stopPropagation();
    });
  }

  draw(model: PanelModel): void {
    if (model === this.#drawn) return;
    this.#drawn = model;
    const why = model.closedBecause;
    render(why === null ? null : this.#content(why, model), this.element);
  }

  #content(why: PanelClosedReason, model: PanelModel): TemplateResult {
    const { refusal } = model;
    return template`
      <div class="closed-picture">${emptyRing()}</div>
      <div class="closed-words">
        ${this.#words(why, model)}
        ${refusal === null ? null : template`<p class="refusal" role="alert">${refusal}</p>`}
      </div>`;
  }

  #words(why: PanelClosedReason, model: PanelModel): TemplateResult {
    const isIdle = why === "noCluster";
    const isOwn = isIdle && model.hadOwnNodes;
    const start = isOwn
      ? ({ command: "startOwnNodes", title: "Start My Own Nodes" } as const)
      : startClusterCommand(model);
    const isReal = start.command !== "startSimulation";
    const { hasStoredCluster } = model;
    const [title, text] = isOwn
      ? [
          "Your nodes are not running in this window",
          "Their last run is kept for the report. If you start them again, a new run begins.",
        ]
      : [titleOf(why, hasStoredCluster), textOf(why, hasStoredCluster, isReal)];
    // Where a real cluster can run, the list Your Lab leads, and offers the tour.
    return template`
      <h1>${title}</h1>
      <p class="muted">${text}</p>
      <div class="buttons" ?hidden=${!isIdle}>
        ${this.#button(start.command, "play", start.title, !isReal)}
        ${isReal ? null : this.#lessons(model)}
        ${this.#lastRun(model)}
      </div>`;
  }

  #lessons(model: PanelModel): TemplateResult {
    return template`
      ${this.#button("startTour", "mortar-board", "Take the Guided Tour")}
      ${hostSupports(model, "playScenario") ? this.#button("playScenario", "beaker", "Play a Lesson") : null}`;
  }

  #lastRun(model: PanelModel): TemplateResult | null {
    if (!model.hasLastRun || !hostSupports(model, "openLastRun")) return null;
    return this.#button("openLastRun", "history", "Open the Last Run");
  }

  #button(command: PanelCommand, icon: string, title: string, isPrimary = false): TemplateResult {
    return template`
      <button class="button ${isPrimary ? "primary" : ""}" @click=${() => this.#send({ kind: "run", command })}>
        <i class="codicon codicon-${icon}" aria-hidden="true"></i>${title}
      </button>`;
  }
}

function titleOf(why: PanelClosedReason, hasStoredCluster: boolean): string {
  switch (why) {
    case "noCluster":
      return hasStoredCluster
        ? "Your cluster is not running in this window"
        : "No cluster in this window yet";
    case "starting":
      return "The cluster is starting";
    case "stopping":
      return "The cluster is stopping";
    default:
      return unreachable(why);
  }
}

function textOf(why: PanelClosedReason, hasStoredCluster: boolean, isReal: boolean): string {
  switch (why) {
    case "noCluster":
      return hasStoredCluster
        ? "The nodes' files are still there. Start the cluster again, and the nodes continue where they left off."
        : isReal
          ? "The list Your Lab in the side bar guides you through the lab."
          : "Start one, or take the guided tour first.";
    case "starting":
      return "The nodes are reading their files and opening their sockets.";
    case "stopping":
      return "The nodes are saving their state and closing their sockets.";
    default:
      return unreachable(why);
  }
}

/** Three placeholders, as many as the lab has nodes. They have no names, because they are no real nodes. */
function emptyRing(): SVGSVGElement {
  const picture = svg("svg", {
    viewBox: "0 0 200 200",
    width: 200,
    height: 200,
    "aria-hidden": "true",
  });
  const placeholders = Array.from({ length: 3 }, (_, at) => {
    const angle = -Math.PI / 2 + (at * 2 * Math.PI) / 3;
    return { x: 100 + 70 * Math.cos(angle), y: 117 + 70 * Math.sin(angle) };
  });
  for (const [at, from] of placeholders.entries()) {
    for (const to of placeholders.slice(at + 1)) {
      picture.append(svg("path", { class: "link", d: `M${from.x} ${from.y}L${to.x} ${to.y}` }));
    }
  }
  for (const { x, y } of placeholders) {
    const transform = `translate(${x} ${y})`;
    picture.append(svg("path", { class: "empty-node", d: circle(22), transform }));
  }
  return picture;
}
