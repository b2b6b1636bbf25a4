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
    const isIdle = why === "noCluster";
    const isOwn = isIdle && model.hadOwnNodes;
    const start = isOwn
      ? ({ command: "startOwnNodes", title: say("Start My Own Nodes") } as const)
      : wayToStart(model, say);
    const isReal = start.command !== "startSimulation";
    // A simulation leaves no files behind.
    const hadCluster = model.hadCluster && isReal;
    const hasLastRun = model.hasLastRun && hostHas(model, "openLastRun");
    // Where a real cluster can run, the list Your Lab leads, and offers the tour.
    const hasLessons = !isReal && hostHas(model, "playScenario");
    const [title, text] = isOwn
      ? [
          say("Your nodes are not running in this window"),
          say("Their last run is kept for the report. If you start them again, a new run begins."),
        ]
      : [titleOf(why, hadCluster, say), textOf(why, hadCluster, isReal, say)];
    return template`
      <div class="closed-picture">${emptyRing()}</div>
      <div class="closed-words">
        <h1>${title}</h1>
        <p class="muted">${text}</p>
        <div class="buttons" ?hidden=${!isIdle}>
          <button class="button ${isReal ? "" : "primary"}" @click=${() => this.#run(start.command)}>
            <i class="codicon codicon-play" aria-hidden="true"></i>${start.title}
          </button>
          <button class="button" ?hidden=${isReal} @click=${() => this.#run("startTour")}>
            <i class="codicon codicon-mortar-board" aria-hidden="true"></i>${say("Take the Guided Tour")}
          </button>
          <button class="button" ?hidden=${!hasLessons} @click=${() => this.#run("playScenario")}>
            <i class="codicon codicon-beaker" aria-hidden="true"></i>${say("Play a Lesson")}
          </button>
          <button class="button" ?hidden=${!hasLastRun} @click=${() => this.#run("openLastRun")}>
            <i class="codicon codicon-history" aria-hidden="true"></i>${say("Open the Last Run")}
          </button>
        </div>
        ${refusal === null ? null : template`<p class="refusal" role="alert">${refusal}</p>`}
      </div>`;
  }

  #run(command: PanelCommand): void {
    this.#send({ kind: "run", command });
  }
}

function titleOf(why: ClosedBecause, hadCluster: boolean, say: Say): string {
  switch (why) {
    case "noCluster":
      return hadCluster
        ? say("Your cluster is not running in this window")
        : say("No cluster in this window yet");
    case "starting":
      return say("The cluster is starting");
    case "stopping":
      return say("The cluster is stopping");
    case "untrusted":
      return say("This workspace is not trusted");
    default:
      return unreachable(why);
  }
}

function textOf(why: ClosedBecause, hadCluster: boolean, isReal: boolean, say: Say): string {
  switch (why) {
    case "noCluster":
      return hadCluster
        ? say(
            "The nodes' files are still there. Start the cluster again, and the nodes continue where they left off.",
          )
        : isReal
          ? say("The list Your Lab in the side bar leads you through the lab.")
          : say("Start one, or take the guided tour first.");
    case "starting":
      return say("The nodes are reading their files and opening their sockets.");
    case "stopping":
      return say("The nodes are saving their state and closing their sockets.");
    case "untrusted":
      return say(
        "A cluster writes files and opens sockets, so it only runs in a trusted workspace.",
      );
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
