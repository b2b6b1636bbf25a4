import { render } from "lit";
import { decodeMarksUpdate } from "./decode-update.ts";
import { readFilter, type Filter } from "./filter.ts";
import type { MarksRequest, MarksUpdate } from "./protocol.ts";
import { listenToKeys } from "./view/keys.ts";
import { marksView } from "./view/marks-view.ts";

/** What VS Code gives to the page of a webview. */
interface Host {
  postMessage(message: MarksRequest): void;
  getState(): unknown;
  setState(state: unknown): void;
}

declare function acquireVsCodeApi(): Host;

/** The page: it keeps the marks, and draws them. */
class Page {
  readonly #host = acquireVsCodeApi();
  readonly #main = document.createElement("main");
  #filter: Filter = readFilter(this.#host.getState());
  #told: MarksUpdate | undefined;

  open(): void {
    document.body.append(this.#main);
    listenToKeys(this.#main);
    window.addEventListener("message", ({ data }) => {
      // An unknown update comes from an extension that is newer than this page. It will load the page
      // again.
      this.#told = decodeMarksUpdate(data) ?? this.#told;
      this.#draw();
    });
    // If a file opens beside the marks, the page gets narrower. The submission that has the focus must stay
    // in sight.
    window.addEventListener("resize", () => {
      document.activeElement?.closest(".submission")?.scrollIntoView({ block: "nearest" });
    });
    this.#host.postMessage({ kind: "ready" });
  }

  #draw(): void {
    if (this.#told === undefined) return;
    const view = marksView(this.#told, {
      filter: this.#filter,
      choose: (filter) => {
        this.#filter = filter;
        this.#host.setState({ filter });
        this.#draw();
      },
      send: (request) => this.#host.postMessage(request),
    });
    render(view, this.#main);
  }
}

new Page().open();
