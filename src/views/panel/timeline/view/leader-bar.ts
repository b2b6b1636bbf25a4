import type { LeaderSpan } from "../../../../run/history/index.ts";
import { momentTime } from "../../cluster/moment-time.ts";
import { shortNames } from "../../cluster/short-names.ts";
import { fonts } from "../../drawing/fonts.ts";
import { ElementPool, setAttributes, setText, svg } from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import { firstThatFits, textWidth } from "../../drawing/view/text-size.ts";
import { isRunInProgress } from "../../protocol/protocol.ts";
import type { LeaderBand } from "../leader-bands.ts";
import type { TimelineOverviewContext } from "./context.ts";

/** The room at each side of a band's text, and the room between two bands. */
const [padding, seam] = [5, 2];
/** A time without a leader can be seen at this width, though it has no text. */
const minGapWidth = 8;

type BarContext = Pick<TimelineOverviewContext, "picture">;

/** Who led when: a band for each leader in the colour of its term, and a grey one for each time without. */
export class LeaderBar {
  readonly element = svg("g");
  readonly #bands = new ElementPool<number, BandMark>(this.element, () => new BandMark());

  draw(context: TimelineOverviewContext): void {
    const textsOf = bandTexts(context);
    // A run may have more leaders than the bar has pixels.
    const visible = context.bands.filter(({ left, right }) => Math.round(right) > Math.round(left));
    this.#bands.draw(visible.entries(), (mark, band) => mark.draw(band, textsOf(band), context));
  }
}

/** The widths that a band wants. Leaders get room for their names first, then gaps for their text, then terms. */
export function bandWidths(
  context: BarContext,
  isSlim = false,
): (span: LeaderSpan) => readonly number[] {
  const textsOf = bandTexts(context);
  return (span) => {
    const widths = textsOf(span).map(
      (text) => Math.ceil(textWidth(text, fontOf(span))) + 2 * padding + seam,
    );
    const [min, max] = [Math.min(...widths), Math.max(...widths)];
    if (span.leader !== null) return [min, min, max];
    return span.hasStaleLeader === true ? [] : isSlim ? [minGapWidth] : [minGapWidth, max];
  };
}

/** The texts for a band, longest first. */
function bandTexts({ picture }: BarContext): (span: LeaderSpan) => readonly string[] {
  const names = picture.members.map(({ name }) => name);
  const areLong = names.some((name) => name.length > 10);
  const short = shortNames(areLong ? names : []);
  return ({ leader, term, hasStaleLeader }) => {
    // The bar shows only leaders that can commit. A stale one outlasts this gap, so it gets no band.
    if (hasStaleLeader === true) return ["no leader that can commit"];
    // Another program may have had a leader that no message or line has shown.
    if (leader === null) return [picture.source.isObserved ? "no leader seen" : "no leader"];
    const withTerm = term === 0 ? [] : [`${leader} · term ${term}`];
    return [...withTerm, leader, short.get(leader) ?? leader];
  };
}

function fontOf({ leader }: LeaderSpan): string {
  return leader === null ? fonts.caption : fonts.boldCaption;
}

class BandMark {
  readonly #title = svg("title");
  readonly #box = svg("rect", { rx: 4 });
  readonly #text = svg("text");
  readonly element = svg("g", {}, this.#title, this.#box, this.#text);
  #term = -1;

  draw(band: LeaderBand, texts: readonly string[], context: TimelineOverviewContext): void {
    const { picture, shape, scale, bands } = context;
    const { leader, term, from, to } = band;
    // With whole pixels, a long run changes its bar only now and then.
    const x = Math.round(band.left);
    const width = Math.max(1, Math.round(band.right) - x - seam);
    // A played log may name a leader without its term.
    if (term !== this.#term)
      this.element.style.setProperty("--term", term === 0 ? "var(--muted)" : termColour(term));
    this.#term = term;
    setAttributes(this.element, {
      class: `timeline-band${leader === null ? " is-leaderless" : ""}`,
    });
    setAttributes(this.#box, { x, y: shape.band, width, height: shape.bandHeight });
    // The text must end before a part that is covered because it is unknown.
    const { gaps = [], ends = [] } = picture.source.logSummary ?? {};
    const covered = [...gaps, ...ends].filter(
      (each) => each.to > Math.max(from, each.from) && each.from < to,
    );
    const future =
      shape.isNarrow || !isRunInProgress(picture.source) ? [] : [scale.at(picture.timeline.end)];
    const end = Math.min(x + width, ...future, ...covered.map((each) => scale.at(each.from)));
    const text = firstThatFits(texts, end - x - 2 * padding + 1, fontOf(band)) ?? "";
    setText(this.#text, text);
    setAttributes(this.#text, { x: x + padding, y: shape.band + shape.bandHeight / 2 + 4 });
    const [whole = ""] = texts;
    const time = (at: number) => momentTime(picture.source, at, 10);
    const title =
      band === bands.at(-1)
        ? `${whole}, since ${time(from)}`
        : `${whole}, from ${time(from)} to ${time(to)}`;
    setText(this.#title, title);
  }
}
