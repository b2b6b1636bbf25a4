import type { BookmarkPicture, PanelPicture, SourceInfo } from "../../protocol/protocol.ts";
import type { Scale } from "../model.ts";
import { momentTime } from "../../cluster/moment-time.ts";
import { html } from "../../drawing/view/html.ts";
import { consumeEvent, enableRovingTabindex } from "../../drawing/view/roving-tabindex.ts";
import { ElementPool, setAttributes, svg } from "../../drawing/view/svg.ts";
import type { TimelineDimensions } from "./dimensions.ts";
import type { ViewContext } from "../../drawing/view/view.ts";

export interface BookmarksContext {
  readonly picture: PanelPicture;
  readonly shape: TimelineDimensions;
  readonly scale: Scale;
}

/**
 * The bookmarks of the run, above the timeline. They are buttons beside the picture of the timeline, not in
 * it. That picture is a slider, and screen readers find no buttons inside a slider.
 */
export class TimelineBookmarks {
  readonly element = html("div", "timeline-flags");
  readonly #flags: ElementPool<number, Flag>;

  constructor({ send }: Pick<ViewContext, "send">) {
    this.#flags = new ElementPool(this.element, () => new Flag());
    this.element.setAttribute("role", "group");
    this.element.addEventListener("click", ({ target }) => {
      const seq = seqOf(target);
      if (seq !== undefined) send({ kind: "seek", seq });
    });
    this.element.addEventListener("keydown", (event) => {
      const seq = seqOf(event.target);
      if (seq === undefined || (event.key !== "Delete" && event.key !== "Backspace")) return;
      consumeEvent(event);
      this.#focusBeside(seq);
      send({ kind: "removeBookmark", seq });
    });
    enableRovingTabindex(this.element, ".timeline-flag");
  }

  draw({ picture, shape, scale }: BookmarksContext): void {
    const { bookmarks, clock } = picture;
    setAttributes(this.element, { "aria-label": "Bookmarks" });
    const all = bookmarks.map((bookmark) => [bookmark.seq, bookmark] as const);
    this.#flags.draw(all, (flag, bookmark) => {
      const isHere = clock.position === "past" && clock.seq === bookmark.seq;
      flag.draw(bookmark, Math.round(scale.at(bookmark.time)), {
        shape,
        isHere,
        source: picture.source,
      });
    });
    if (this.element.querySelector('[tabindex="0"]') === null) {
      this.element.querySelector(".timeline-flag")?.setAttribute("tabindex", "0");
    }
  }

  /** When a bookmark is removed, another one gets the keyboard focus. */
  #focusBeside(seq: number): void {
    const all = [...this.element.querySelectorAll<HTMLElement>(".timeline-flag")];
    const at = all.findIndex((flag) => seqOf(flag) === seq);
    const next = all[at + 1] ?? all[at - 1];
    next?.setAttribute("tabindex", "0");
    next?.focus();
  }
}

function seqOf(target: EventTarget | null): number | undefined {
  const flag = target instanceof Element ? target.closest<HTMLElement>(".timeline-flag") : null;
  return flag === null ? undefined : Number(flag.dataset["seq"]);
}

/**
 * The sign of a bookmark. It is filled, unlike VS Code's own icon, because it is small and stands
 * among other signs.
 */
function ribbon(): SVGSVGElement {
  const shape = svg("path", { d: "M1 0h8v12l-4 -3.4l-4 3.4z" });
  return svg("svg", { width: 10, height: 12, "aria-hidden": "true" }, shape);
}

/** One bookmark. The user's text appears while the bookmark has the pointer or the keyboard focus. */
class Flag {
  readonly #note = html("span", "timeline-note");
  readonly element = html("button", "timeline-flag", ribbon(), this.#note);
  #drawn = "";

  constructor() {
    this.element.tabIndex = -1;
  }

  draw(
    { seq, time, text }: BookmarkPicture,
    x: number,
    {
      shape,
      isHere,
      source,
    }: {
      readonly shape: TimelineDimensions;
      readonly isHere: boolean;
      readonly source: SourceInfo;
    },
  ): void {
    const key = JSON.stringify([text, time, x, shape.marks, isHere, shape.width]);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const { element } = this;
    element.style.left = `${x}px`;
    element.style.top = `${shape.marks - 3}px`;
    // The note stands on the side that has more room.
    element.classList.toggle("is-right", x > shape.width / 2);
    element.classList.toggle("is-here", isHere);
    element.dataset["seq"] = String(seq);
    element.dataset["vscodeContext"] = JSON.stringify({ webviewSection: "bookmark", seq });
    const at = momentTime(source, time, 1);
    this.#note.replaceChildren(html("b", "mono", at), text === "" ? "" : ` ${text}`);
    element.setAttribute(
      "aria-label",
      text === "" ? `Bookmark at ${at}` : `Bookmark at ${at}: ${text}`,
    );
  }
}
