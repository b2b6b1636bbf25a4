import { render } from "lit";
import { connectToHost } from "../frame/view/index.ts";
import {
  nodeOutputModelAfter,
  readArrangement,
  type NodeOutputModel,
  type OutputArrangement,
} from "./model.ts";
import type { NodeOutputCommand, NodeOutputUpdate } from "./protocol.ts";
import { NodeOutputGrid } from "./view/node-output-grid.ts";
import { closedPage } from "./view/closed-page.ts";
import type { NodeOutputRequest } from "./decode-request.ts";

/** The page. It keeps the model, and draws it when it has changed. */
class Page {
  readonly #host = connectToHost<NodeOutputRequest, NodeOutputUpdate>();
  readonly #grid: NodeOutputGrid;
  readonly #closed = document.createElement("main");
  #model: NodeOutputModel = { kind: "loading" };
  #isDue = false;

  constructor() {
    const { send, saveState, savedState } = this.#host;
    const keep = (arrangement: OutputArrangement | null) => saveState({ arrangement });
    const arrangement = readArrangement(savedState);
    this.#grid = new NodeOutputGrid({ send, keep, arrangement });
    this.#closed.className = "nothing";
  }

  open(): void {
    this.#grid.element.hidden = true;
    this.#closed.hidden = true;
    document.body.append(this.#grid.element, this.#closed);
    document.addEventListener("visibilitychange", () => this.#draw());
    this.#host.listen((update) => {
      this.#model = nodeOutputModelAfter(this.#model, update);
      this.#draw();
    });
  }

  /** Draws the page at the next frame, only once even if this is called more often. */
  #draw(): void {
    if (this.#isDue || document.hidden) return;
    this.#isDue = true;
    requestAnimationFrame(() => {
      this.#isDue = false;
      this.#drawNow();
    });
  }

  #drawNow(): void {
    const model = this.#model;
    this.#grid.element.hidden = model.kind !== "open";
    this.#closed.hidden = model.kind !== "closed";
    if (model.kind === "open") this.#grid.draw(model);
    if (model.kind === "closed") {
      const run = (command: NodeOutputCommand) => this.#host.send({ kind: "run", command });
      render(closedPage(model, run), this.#closed);
    }
  }
}

new Page().open();
