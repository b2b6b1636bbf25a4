import { consumeEvent } from "../drawing/view/roving-tabindex.ts";
import { setAttributes } from "../drawing/view/svg.ts";
import type { Send } from "../drawing/view/view.ts";
import type { PanelModel } from "../model.ts";
import { maxWatchedFutures } from "../protocol/protocol.ts";

const selector = "[data-future]";

/**
 * Tells the host which "could"s are in sight, and turns those that have a plan into links. The views only mark the
 * words, with `withCould`. The headline's "could" counts even while it does not fit: any redraw may bring it back, and
 * it would then ignore clicks until the host has answered.
 */
export class FutureLinks {
  readonly #send: Send;
  readonly #headline: Element;
  readonly #regions: readonly Element[];
  readonly #known = new Set<Element>();
  readonly #inSight = new Set<Element>();
  readonly #sight = new IntersectionObserver((changes) => {
    for (const { target, isIntersecting } of changes) {
      if (isIntersecting) this.#inSight.add(target);
      else this.#inSight.delete(target);
    }
    this.#mark();
    this.#report();
  });
  readonly #changes = new MutationObserver(() => this.#collect());
  #reported = "";
  #model: Pick<PanelModel, "playable"> = { playable: [] };

  constructor(headline: HTMLElement, story: HTMLElement, send: Send) {
    const regions = [headline, story];
    this.#send = send;
    this.#headline = headline;
    this.#regions = regions;
    for (const region of regions) {
      this.#changes.observe(region, {
        subtree: true,
        childList: true,
        attributeFilter: ["data-future"],
      });
      // A row would otherwise take the click for its own.
      region.addEventListener("click", (event) => this.#play(event), { capture: true });
      region.addEventListener(
        "keydown",
        (event) => void ((event.key === "Enter" || event.key === " ") && this.#play(event)),
        { capture: true },
      );
    }
  }

  draw(model: PanelModel): void {
    if (model.playable === this.#model.playable) return;
    this.#model = model;
    this.#mark();
  }

  dispose(): void {
    this.#changes.disconnect();
    this.#sight.disconnect();
  }

  #collect(): void {
    const all = new Set(this.#regions.flatMap((region) => [...region.querySelectorAll(selector)]));
    for (const element of this.#known) {
      if (all.has(element)) continue;
      this.#sight.unobserve(element);
      this.#known.delete(element);
      this.#inSight.delete(element);
    }
    for (const element of all) {
      if (!this.#known.has(element)) this.#sight.observe(element);
      this.#known.add(element);
    }
    this.#mark();
    this.#report();
  }

  #report(): void {
    const watched = [...this.#headline.querySelectorAll(selector), ...this.#inSight];
    const futures = [...new Set(watched.map(futureOf))].slice(0, maxWatchedFutures);
    if (futures.join() === this.#reported) return;
    this.#reported = futures.join();
    this.#send({ kind: "watchFutures", futures });
  }

  #mark(): void {
    for (const element of this.#known) {
      const isLink = this.#model.playable.includes(futureOf(element));
      // A row is a button itself. The keyboard has the same link in the headline, or in the entry's card.
      const isButton = isLink && element.parentElement?.closest("[role=button]") === null;
      const isClipped = this.#headline.contains(element) && !this.#inSight.has(element);
      setAttributes(element, {
        class: isLink ? "could" : null,
        title: isLink ? "Show how, in a simulation" : null,
        role: isButton ? "button" : null,
        tabindex: isButton ? (isClipped ? -1 : 0) : null,
      });
    }
  }

  #play(event: Event): void {
    const link = event.target instanceof Element ? event.target.closest(".could") : null;
    if (link === null) return;
    consumeEvent(event);
    this.#send({ kind: "run", command: "goOnFromHere", future: futureOf(link) });
  }
}

function futureOf(element: Element): string {
  return element.getAttribute("data-future") ?? "";
}
