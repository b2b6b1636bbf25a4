import { termColourNumber, type TermColours } from "../../../../trace/index.ts";
import {
  messageLinePath,
  messageTipPath,
  timelineMessageOf,
  type TimelineMessage,
} from "../message-paths.ts";
import { ElementPool, setAttributes, svg } from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import type { TimelineLanesContext } from "./context.ts";
import { laneY } from "./dimensions.ts";

/** The messages in the visible time, oldest first. */
export function timelineMessagesOf({
  picture,
  shape,
  window,
  scale,
}: TimelineLanesContext): readonly TimelineMessage[] {
  const lanes = new Map(picture.nodes.map(({ id }, index) => [id, laneY(shape, index)]));
  const { time } = picture.clock;
  const context = { scale, window, time, laneOf: (id: string) => lanes.get(id) };
  return picture.messages.flatMap((flight) => {
    const message = timelineMessageOf(flight, context);
    return message === null ? [] : [message];
  });
}

/**
 * Draws many messages of the same look and colour as one path, so that hundreds cost no more than a
 * few.
 */
export class MessageLayer {
  readonly element: SVGGElement;
  readonly #bundles: ElementPool<string, Bundle>;

  constructor(className: string) {
    this.element = svg("g", { class: `messages ${className}` });
    this.#bundles = new ElementPool(this.element, () => new Bundle());
  }

  draw(messages: readonly TimelineMessage[], colours: TermColours): void {
    const bundles = Map.groupBy(
      messages,
      ({ look, flight }) => `${look} ${termColourNumber(flight.term, colours)}`,
    );
    this.#bundles.draw(bundles, (bundle, alike) => bundle.draw(alike));
  }
}

/** The messages of one look and colour. */
class Bundle {
  readonly #lines = new Strips("message-line", messageLinePath);
  readonly #signs = new Strips("message-sign", messageTipPath);
  readonly #lostLines = new Strips("message-line is-lost", messageLinePath);
  readonly #lost = new Strips("message-lost", messageTipPath);
  readonly element = svg(
    "g",
    {},
    this.#lines.element,
    this.#signs.element,
    this.#lostLines.element,
    this.#lost.element,
  );

  draw(messages: readonly TimelineMessage[]): void {
    const [first] = messages;
    if (first === undefined) return;
    setAttributes(this.element, { class: `message is-${first.look}` });
    this.element.style.setProperty("--term", termColour(first.flight.term));
    const lost = messages.filter(({ isLost }) => isLost);
    const others = messages.filter(({ isLost }) => !isLost);
    this.#lines.draw(others);
    this.#signs.draw(others);
    this.#lostLines.draw(lost);
    this.#lost.draw(lost);
  }
}

/** In pixels. */
const stripWidth = 100;

/**
 * A browser paints a whole path again when a message joins it. So each path holds only the messages
 * that begin in one strip of the lanes.
 */
class Strips {
  readonly element = svg("g");
  readonly #paths: ElementPool<number, { readonly element: SVGPathElement }>;
  readonly #partOf: (message: TimelineMessage) => string;

  constructor(className: string, partOf: (message: TimelineMessage) => string) {
    this.#paths = new ElementPool(this.element, () => ({
      element: svg("path", { class: className }),
    }));
    this.#partOf = partOf;
  }

  draw(messages: readonly TimelineMessage[]): void {
    const strips = Map.groupBy(messages, ({ start }) => Math.floor(start.x / stripWidth));
    this.#paths.draw(strips, ({ element }, inside) => {
      setAttributes(element, { d: inside.map(this.#partOf).join("") });
    });
  }
}
