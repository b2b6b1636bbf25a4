import { render } from "lit";
import { connectToHost } from "../../../../views/frame/view/index.ts";
import { readMarksState, type MarksState } from "./filter.ts";
import type { MarksUpdate } from "./protocol.ts";
import { listenToMarksKeys } from "./view/keys.ts";
import { marksView } from "./view/marks-view.ts";
import type { MarksRequest } from "./decode-request.ts";

/** The page: it keeps the marks, and draws them. */
class Page {
  readonly #host = connectToHost<MarksRequest, MarksUpdate>();
  readonly #main = document.createElement("main");
  #state = readMarksState(this.#host.savedState);
  #update: MarksUpdate | undefined;

  open(): void {
    document.body.append(this.#main);
    listenToMarksKeys(this.#main);
    // If a file opens beside the marks, the page gets narrower. The submission that has the focus must stay
    // in sight.
    window.addEventListener("resize", () => {
      document.activeElement?.closest(".submission")?.scrollIntoView({ block: "nearest" });
    });
    this.#host.listen((update) => {
      this.#update = update;
      this.#draw();
    });
  }

  #show(state: MarksState): void {
    this.#state = state;
    this.#host.saveState(state);
    this.#draw();
  }

  #draw(): void {
    if (this.#update === undefined) return;
    const view = marksView(this.#update, {
      ...this.#state,
      choose: (filter) => this.#show({ filter, question: null }),
      ask: (question) => {
        this.#show({ filter: "all", question });
        this.#main.scrollTo(0, 0);
      },
      send: this.#host.send,
    });
    render(view, this.#main);
  }
}

new Page().open();
