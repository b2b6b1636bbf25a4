import {
  linePart,
  signPart,
  timelineMessageOf,
  type TimelineMessage,
  type MessageLook,
} from "../message-paths.ts";
import { Pool, set, svg, termColour } from "../../drawing/view/svg.ts";
import type { LanesScene } from "./scene.ts";
import { laneY } from "./shape.ts";

/** The messages in the visible time, oldest first. */
export function timelineMessagesOf({
  picture,
  shape,
  window,
  scale,
}: LanesScene): readonly TimelineMessage[] {
  const lanes = new Map(picture.nodes.map(({ id }, place) => [id, laneY(shape, place)]));
  const { time } = picture.clock;
  const scene = { scale, window, time, laneOf: (id: string) => lanes.get(id) };
  return picture.messages.flatMap((flight) => {
    const message = timelineMessageOf(flight, scene);
    return message === null ? [] : [message];
  });
}

/**
 * Draws all messages of the same look and colour as one path, so that hundreds cost no more than a
 * few.
 */
export class MessageLayer {
  readonly element: SVGGElement;
  readonly #paths: Pool<string, MessagePath>;

  constructor(className: string) {
    this.element = svg("g", { class: `messages ${className}` });
    this.#paths = new Pool(this.element, () => new MessagePath());
  }

  draw(messages: readonly TimelineMessage[]): void {
    const bundles = new Map<string, Bundle>();
    for (const message of messages) {
      const { flight, look, isLost } = message;
      const key = `${look} ${(flight.term - 1) % 6}`;
      const bundle = bundles.get(key) ?? {
        look,
        term: flight.term,
        lines: [],
        signs: [],
        lost: [],
      };
      bundles.set(key, bundle);
      bundle.lines.push(linePart(message));
      (isLost ? bundle.lost : bundle.signs).push(signPart(message));
    }
    this.#paths.draw(bundles, (path, bundle) => path.draw(bundle));
  }
}

interface Bundle {
  readonly look: MessageLook;
  readonly term: number;
  readonly lines: string[];
  readonly signs: string[];
  readonly lost: string[];
}

class MessagePath {
  readonly element = svg("g");
  readonly #lines = svg("path", { class: "message-line" });
  readonly #signs = svg("path", { class: "message-sign" });
  readonly #lost = svg("path", { class: "message-lost" });

  constructor() {
    this.element.append(this.#lines, this.#signs, this.#lost);
  }

  draw({ look, term, lines, signs, lost }: Bundle): void {
    set(this.element, { class: `message is-${look}` });
    this.element.style.setProperty("--term", termColour(term));
    set(this.#lines, { d: lines.join("") });
    set(this.#signs, { d: signs.join("") });
    set(this.#lost, { d: lost.join("") });
  }
}
