import { unreachable } from "../../../raft/index.ts";
import { html as template, render, type TemplateResult } from "lit";
import type { PanelModel } from "../model.ts";
import { wayToStart } from "../cluster/offered.ts";
import { hostHas, type ClosedBecause, type PanelCommand } from "../protocol/protocol.ts";
import { sayIn, type Say } from "../../wording/index.ts";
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
    const say = sayIn(model.strings);
    const why = model.closedBecause;
    render(why === null ? null : this.#content(why, model, say), this.element);
  }

  #content(why: ClosedBecause, model: PanelModel, say: Say): TemplateResult {
    const { refusal } = model;
    const words =
      why === "untrusted" ? this.#untrusted(model, say) : this.#trusted(why, model, say);
    return template`
      <div class="closed-picture">${emptyRing()}</div>
      <div class="closed-words">
        ${words}
        ${refusal === null ? null : template`<p class="refusal" role="alert">${refusal}</p>`}
      </div>`;
  }

  #trusted(why: WhyTrusted, model: PanelModel, say: Say): TemplateResult {
    const isIdle = why === "noCluster";
    const isOwn = isIdle && model.hadOwnNodes;
    const start = isOwn
      ? ({ command: "startOwnNodes", title: say("Start My Own Nodes") } as const)
      : wayToStart(model, say);
    const isReal = start.command !== "startSimulation";
    // A simulation leaves no files behind.
    const hadCluster = model.hadCluster && isReal;
    const [title, text] = isOwn
      ? [
          say("Your nodes are not running in this window"),
          say("Their last run is kept for the report. If you start them again, a new run begins."),
        ]
      : [titleOf(why, hadCluster, say), textOf(why, hadCluster, isReal, say)];
    // Where a real cluster can run, the list Your Lab leads, and offers the tour.
    return template`
      <h1>${title}</h1>
      <p class="muted">${text}</p>
      <div class="buttons" ?hidden=${!isIdle}>
        ${this.#button(start.command, "play", start.title, !isReal)}
        ${isReal ? null : this.#lessons(model, say)}
        ${this.#lastRun(model, say)}
      </div>`;
  }

  /** The first button asks for the start. The host opens Manage Workspace Trust, and starts after the grant. */
  #untrusted(model: PanelModel, say: Say): TemplateResult {
    const [start, text] = model.hadOwnNodes
      ? ([
          "startOwnNodes",
          say("Your nodes run code from this workspace, so you must trust it first."),
        ] as const)
      : ([
          "startCluster",
          say("A cluster writes files and opens sockets, so it only runs in a trusted workspace."),
        ] as const);
    return template`
      <h1>${say("This workspace is not trusted yet")}</h1>
      <p class="muted">${text}</p>
      <div class="buttons">${this.#button(start, "shield", say("Manage Workspace Trust"), true)}</div>
      <p class="muted closed-others">${say("These need no trust:")}</p>
      <div class="buttons">
        ${this.#lessons(model, say)}
        ${this.#button("startSimulation", "play", say("Start Simulation"))}
        ${this.#button("playLogs", "output", say("Play Logs"))}
        ${this.#lastRun(model, say)}
      </div>`;
  }

  #lessons(model: PanelModel, say: Say): TemplateResult {
    return template`
      ${this.#button("startTour", "mortar-board", say("Take the Guided Tour"))}
      ${hostHas(model, "playScenario") ? this.#button("playScenario", "beaker", say("Play a Lesson")) : null}`;
  }

  #lastRun(model: PanelModel, say: Say): TemplateResult | null {
    if (!model.hasLastRun || !hostHas(model, "openLastRun")) return null;
    return this.#button("openLastRun", "history", say("Open the Last Run"));
  }

  #button(command: PanelCommand, icon: string, title: string, isPrimary = false): TemplateResult {
    return template`
      <button class="button ${isPrimary ? "primary" : ""}" @click=${() => this.#send({ kind: "run", command })}>
        <i class="codicon codicon-${icon}" aria-hidden="true"></i>${title}
      </button>`;
  }
}

type WhyTrusted = Exclude<ClosedBecause, "untrusted">;

function titleOf(why: WhyTrusted, hadCluster: boolean, say: Say): string {
  switch (why) {
    case "noCluster":
      return hadCluster
        ? say("Your cluster is not running in this window")
        : say("No cluster in this window yet");
    case "starting":
      return say("The cluster is starting");
    case "stopping":
      return say("The cluster is stopping");
    default:
      return unreachable(why);
  }
}

function textOf(why: WhyTrusted, hadCluster: boolean, isReal: boolean, say: Say): string {
  switch (why) {
    case "noCluster":
      return hadCluster
        ? say(
            "The nodes' files are still there. Start the cluster again, and the nodes continue where they left off.",
          )
        : isReal
          ? say("The list Your Lab in the side bar guides you through the lab.")
          : say("Start one, or take the guided tour first.");
    case "starting":
      return say("The nodes are reading their files and opening their sockets.");
    case "stopping":
      return say("The nodes are saving their state and closing their sockets.");
    default:
      return unreachable(why);
  }
}

/** Three empty places, as many as the lab has nodes. They have no names, because they are no real nodes. */
function emptyRing(): SVGSVGElement {
  const picture = svg("svg", {
    viewBox: "0 0 200 200",
    width: 200,
    height: 200,
    "aria-hidden": "true",
  });
  const places = Array.from({ length: 3 }, (_, at) => {
    const angle = -Math.PI / 2 + (at * 2 * Math.PI) / 3;
    return { x: 100 + 70 * Math.cos(angle), y: 117 + 70 * Math.sin(angle) };
  });
  for (const [at, from] of places.entries()) {
    for (const to of places.slice(at + 1)) {
      picture.append(svg("path", { class: "link", d: `M${from.x} ${from.y}L${to.x} ${to.y}` }));
    }
  }
  for (const { x, y } of places) {
    const transform = `translate(${x} ${y})`;
    picture.append(svg("path", { class: "empty-node", d: circle(22), transform }));
  }
  return picture;
}
