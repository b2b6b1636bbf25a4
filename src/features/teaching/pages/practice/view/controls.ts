import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { isMotionReduced } from "../../../../../views/panel/view/index.ts";
import type { CitedSentence } from "../../../../../views/wording/index.ts";
import type { BoardSpot } from "../board.ts";
import type { MoveOffer, OfferKind, PracticeScreen } from "../protocol.ts";
import { spotKey } from "../spots.ts";
import type { PracticeViewContext } from "./context.ts";
import { forcedFirstMove, type PlayState } from "./play-state.ts";

interface ButtonLook {
  readonly name: string;
  readonly label: string;
  readonly icon?: string;
  readonly tip?: string;
  readonly shortcut?: string;
  readonly isPrimary?: boolean;
  readonly isIconOnly?: boolean;
  /** The button can do nothing now. It keeps its place and the focus, but Tab skips it. */
  readonly isOff?: boolean;
  /** Pressing it quickly several times is meant. */
  readonly repeats?: boolean;
}

export function pageButton(look: ButtonLook, press: () => void): TemplateResult {
  const { name, label, icon, tip, shortcut, isPrimary, isIconOnly, isOff, repeats } = look;
  return html`<button
    class=${`button${isPrimary && !isOff ? " primary" : ""}`}
    data-name=${name}
    ?data-repeats=${repeats}
    title=${tip ?? nothing}
    aria-label=${isIconOnly ? label : nothing}
    aria-keyshortcuts=${shortcut ?? nothing}
    aria-disabled=${isOff ? "true" : nothing}
    tabindex=${isOff ? -1 : nothing}
    @click=${isOff ? nothing : press}
  >
    ${icon === undefined ? nothing : iconView(icon)}${isIconOnly ? nothing : html`<span>${label}</span>`}
  </button>`;
}

export function nextButton(
  { next, offersDownload }: PracticeScreen,
  isPrimary: boolean,
  { send }: PracticeViewContext,
): TemplateResult | typeof nothing {
  if (offersDownload) {
    const label = "Download My Answers";
    const download = { name: "download", label, icon: "desktop-download", isPrimary: true };
    return html`<p class="hand-in">
      <b>Your task is done.</b>${pageButton(download, () => send({ kind: "download" }))}
    </p>`;
  }
  if (next === null) return nothing;
  const look = { name: "next", label: `Next: ${next}`, tip: next, icon: "arrow-right", isPrimary };
  return pageButton(look, () => send({ kind: "next" }));
}

export function anotherQuestionButton(
  isPrimary: boolean,
  { send }: PracticeViewContext,
): TemplateResult {
  const look = { name: "another", label: "Another Question", icon: "refresh", isPrimary };
  return pageButton(look, () => send({ kind: "another" }));
}

/** The moves that a node or a message nearly always has come first, so that their buttons stay put. */
const order: readonly OfferKind[] = [
  "deliver",
  "repeat",
  "lose",
  "crash",
  "restart",
  "wake",
  "read",
  "submit",
  "sync",
];

export function offersAt(offers: readonly MoveOffer[], spot: BoardSpot): readonly MoveOffer[] {
  return offers
    .filter(({ at }) => spotKey(at) === spotKey(spot))
    .toSorted((one, other) => order.indexOf(one.kind) - order.indexOf(other.kind));
}

export function moveButtons(
  play: PlayState,
  at: BoardSpot,
  context: PracticeViewContext,
): TemplateResult {
  const offers = offersAt(play.offers, at);
  const button = (offer: MoveOffer) =>
    html`<button
      class=${`button move is-${offer.kind}${offer === forcedFirstMove(play) ? " primary" : ""}`}
      ?data-harmful=${offer.kind === "crash" || offer.kind === "lose"}
      data-name=${`${offer.kind} ${offer.line}`}
      title=${offer.description}
      aria-label=${`${offer.label}: ${offer.description}`}
      @click=${() => sendMove(offer, context)}
    >
      <span>${offer.label}</span>
    </button>`;
  return html`<div class="moves">
    ${repeat(offers, ({ kind, line }) => `${kind} ${line}`, button)}
  </div>`;
}

export function isDelivery({ kind }: MoveOffer): boolean {
  return kind === "deliver" || kind === "repeat";
}

export function sendMove(offer: MoveOffer, { send }: PracticeViewContext): void {
  if (isDelivery(offer)) glide(offer.at);
  send({ kind: "move", line: offer.line });
}

export function iconView(name: string): TemplateResult {
  return html`<i class=${`codicon codicon-${name}`} aria-hidden="true"></i>`;
}

export function sentenceView({ text, section }: CitedSentence): TemplateResult {
  return html`${text}${section === "" ? nothing : html`&nbsp;<span class="section" title=${`${section} of the Raft paper`}>${section}</span>`}`;
}

export function paragraphsView(sentences: readonly CitedSentence[]): readonly TemplateResult[] {
  return sentences.map((sentence) => html`<p>${sentenceView(sentence)}</p>`);
}

const glideMillis = 260;

/** Lets a copy of a message glide to its receiver. The board itself does not wait for it. */
function glide(message: BoardSpot): void {
  if (isMotionReduced()) return;
  const token = [...document.querySelectorAll<SVGElement>(".token")].find(
    ({ dataset }) => dataset["spot"] === spotKey(message),
  );
  const copy = token?.cloneNode(true);
  if (token === undefined || !(copy instanceof SVGElement)) return;
  copy.removeAttribute("data-spot");
  document.querySelector(".gliding")?.append(copy);
  const frames = [
    { opacity: 1, offset: 0.8 },
    { opacity: 0, transform: token.dataset["goal"] },
  ];
  copy.animate(frames, { duration: glideMillis, easing: "ease-in" }).onfinish = () => copy.remove();
}
