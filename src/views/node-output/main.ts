import { decodeFollowUpdate } from "./decode-update.ts";
import { modelAfter, readArrangement, type Arrangement, type Model } from "./model.ts";
import type { FollowCommand, FollowRequest } from "./protocol.ts";
import { AccountsView } from "./view/node-output-view.ts";
import { closedPage } from "./view/closed-page.ts";
import { render } from "lit";

/** What VS Code gives to the page of a webview. */
interface Host {
  postMessage(message: FollowRequest): void;
  getState(): unknown;
  setState(state: unknown): void;
}

declare function acquireVsCodeApi(): Host;

/** The page. It keeps the model, and draws it when it has changed. */
class Page {
  readonly #host = acquireVsCodeApi();
  readonly #accounts: AccountsView;
  readonly #closed = document.createElement("main");
  #model: Model = { kind: "loading" };
  #isDue = false;

  constructor() {
    const send = (request: FollowRequest) => this.#host.postMessage(request);
    const keep = (arrangement: Arrangement | null) => this.#host.setState({ arrangement });
    const arrangement = readArrangement(this.#host.getState());
    this.#accounts = new AccountsView({ send, keep, arrangement });
    this.#closed.className = "nothing";
  }

  open(): void {
    this.#accounts.element.hidden = true;
    this.#closed.hidden = true;
    document.body.append(this.#accounts.element, this.#closed);
    window.addEventListener("message", ({ data }) => this.#hear(data));
    document.addEventListener("visibilitychange", () => this.#draw());
    this.#host.postMessage({ kind: "ready" });
  }

  #hear(raw: unknown): void {
    const update = decodeFollowUpdate(raw);
    // An unknown update comes from an extension that is newer than this page. It will load the page again.
    if (update === undefined) return;
    this.#model = modelAfter(this.#model, update);
    this.#draw();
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
      const run = (command: FollowCommand) => this.#host.postMessage({ kind: "run", command });
      render(closedPage(model, run), this.#closed);
    }
  }
}

new Page().open();
