import { render } from "lit";
import { connectToHost } from "../frame/view/index.ts";
import { readFilter, type Filter } from "./filter.ts";
import type { MarksUpdate } from "./protocol.ts";
import { listenToMarksKeys } from "./view/keys.ts";
import { marksView } from "./view/marks-view.ts";
import type { MarksRequest } from "./decode-request.ts";

/** The page: it keeps the marks, and draws them. */
class Page {
  readonly #host = connectToHost<MarksRequest, MarksUpdate>();
  readonly #main = document.createElement("main");
  #filter: Filter = readFilter(this.#host.savedState);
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

  #draw(): void {
    if (this.#update === undefined) return;
    const view = marksView(this.#update, {
      filter: this.#filter,
      choose: (filter) => {
        this.#filter = filter;
        this.#host.saveState({ filter });
        this.#draw();
      },
      send: this.#host.send,
    });
    render(view, this.#main);
  }
}

new Page().open();
