import { render } from "lit";
import { connectToHost } from "../frame/view/index.ts";
import { modelAfter, readArrangement, type Arrangement, type Model } from "./model.ts";
import type { FollowCommand, FollowRequest, FollowUpdate } from "./protocol.ts";
import { AccountsView } from "./view/node-output-view.ts";
import { closedPage } from "./view/closed-page.ts";

/** The page. It keeps the model, and draws it when it has changed. */
class Page {
  readonly #host = connectToHost<FollowRequest, FollowUpdate>();
  readonly #accounts: AccountsView;
  readonly #closed = document.createElement("main");
  #model: Model = { kind: "loading" };
  #isDue = false;

  constructor() {
    const { send, saveState, savedState } = this.#host;
    const keep = (arrangement: Arrangement | null) => saveState({ arrangement });
    const arrangement = readArrangement(savedState);
    this.#accounts = new AccountsView({ send, keep, arrangement });
    this.#closed.className = "nothing";
  }

  open(): void {
    this.#accounts.element.hidden = true;
    this.#closed.hidden = true;
    document.body.append(this.#accounts.element, this.#closed);
    document.addEventListener("visibilitychange", () => this.#draw());
    this.#host.listen((update) => {
      this.#model = modelAfter(this.#model, update);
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
    this.#accounts.element.hidden = model.kind !== "open";
    this.#closed.hidden = model.kind !== "closed";
    if (model.kind === "open") this.#accounts.draw(model);
    if (model.kind === "closed") {
      const run = (command: FollowCommand) => this.#host.send({ kind: "run", command });
      render(closedPage(model, run), this.#closed);
    }
  }
}

new Page().open();
