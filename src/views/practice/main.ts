import { render } from "lit";
import { hatchPatterns, ledgerHatch, svg } from "../panel/view/index.ts";
import { sayIn } from "../wording/index.ts";
import { announcementOf, frameAnnouncement } from "./announcement.ts";
import { decodePracticeUpdate } from "./decode-update.ts";
import {
  answersIn,
  firstPageState,
  isSameExercise,
  pageStateAfter,
  readingMillis,
  type PageState,
} from "./page-state.ts";
import type { PracticeRequest, PracticeUpdate, PracticeScreen, Wish } from "./protocol.ts";
import { keepingFocus } from "./view/focus.ts";
import { listenToInput } from "./view/input.ts";
import { showNewMessages } from "./view/message-list.ts";
import { screenView } from "./view/screen-view.ts";

/** What VS Code gives to the page of a webview. */
interface Host {
  postMessage(message: PracticeRequest): void;
}

declare function acquireVsCodeApi(): Host;

/** The size for which the page is designed. A larger page, as on a projector, shows it magnified. */
const fullSize = { width: 1090, height: 780 };

/** The page: it keeps the last screen, and draws it. */
class Page {
  readonly #host = acquireVsCodeApi();
  readonly #main = document.createElement("main");
  readonly #spoken = document.createElement("div");
  #told: PracticeUpdate | undefined;
  #state = firstPageState;
  #ring = { width: 0, height: 0 };
  #filmTimer: number | undefined;
  /** The name of the button that has opened the film. It gets the focus back. */
  #opener = "";

  open(): void {
    this.#spoken.className = "visually-hidden";
    this.#spoken.role = "status";
    const stripes = svg(
      "svg",
      { class: "stripes", "aria-hidden": "true" },
      hatchPatterns(ledgerHatch, 1.1),
    );
    document.body.append(this.#main, this.#spoken, stripes);
    listenToInput(this.#main);
    window.addEventListener("message", ({ data }) => {
      // An unknown update comes from an extension that is newer than this page. It will load the page
      // again.
      const update = decodePracticeUpdate(data);
      if (update !== undefined) this.#receive(update);
    });
    window.addEventListener("resize", () => this.#draw());
    this.#host.postMessage({ kind: "ready" });
  }

  #receive(update: PracticeUpdate): void {
    const before = this.#told?.screen;
    const { screen, strings } = update;
    this.#told = update;
    this.#state = pageStateAfter(this.#state, before, screen);
    this.#draw(this.#focusAfter(before, screen));
    showNewMessages(this.#main);
    this.#announce(announcementOf(before, screen, sayIn(strings)));
    this.#playOn();
  }

  /** The name of the element that gets the focus; undefined if the focus stays where it is. */
  #focusAfter(before: PracticeScreen | undefined, screen: PracticeScreen): string | undefined {
    if (before === undefined || !isSameExercise(before, screen)) return "title";
    if (screen.film !== null) return before.film === null ? "play" : undefined;
    if (before.film !== null) return this.#opener;
    if (answersIn(screen) > answersIn(before)) return "verdict";
    return isWon(screen) && !isWon(before) ? "win" : undefined;
  }

  #send(wish: Wish): void {
    if (this.#told === undefined) return;
    if (wish.kind === "play") this.#opener = wish.film;
    this.#host.postMessage({ ...wish, turn: this.#told.screen.turn });
  }

  #change(change: Partial<PageState>, focus?: string): void {
    if (this.#told === undefined) return;
    const { frame } = this.#state;
    this.#state = { ...this.#state, ...change };
    const { screen, strings } = this.#told;
    if (screen.film !== null && this.#state.frame !== frame) {
      this.#announce(frameAnnouncement(screen.film, this.#state.frame, sayIn(strings)));
    }
    this.#draw(focus);
    if (screen.film !== null) showNewMessages(this.#main);
    this.#playOn();
  }

  #playOn(): void {
    clearTimeout(this.#filmTimer);
    const frames = this.#told?.screen.film?.frames ?? [];
    const { frame, isPlaying } = this.#state;
    const shown = frames[frame];
    if (!isPlaying || shown === undefined || frame === frames.length - 1) return;
    this.#filmTimer = setTimeout(() => this.#change({ frame: frame + 1 }), readingMillis(shown));
  }

  /** A new element, so that a screen reader also says the same words a second time. */
  #announce(text: string): void {
    if (text === "") return;
    this.#spoken.replaceChildren(Object.assign(document.createElement("p"), { textContent: text }));
  }

  #draw(focus?: string): void {
    const zoom = Math.max(1, Math.min(innerWidth / fullSize.width, innerHeight / fullSize.height));
    this.#main.style.zoom = String(zoom);
    keepingFocus(this.#main, focus, () => {
      this.#render(zoom);
      // The ring gets the room that the texts leave, which is known only after they are drawn.
      const room = this.#main.querySelector(".ring-room");
      if (room === null) return;
      const { clientWidth: width, clientHeight: height } = room;
      if (width === this.#ring.width && height === this.#ring.height) return;
      this.#ring = { width, height };
      this.#render(zoom);
    });
  }

  #render(zoom: number): void {
    if (this.#told === undefined) return;
    const view = screenView(this.#told.screen, {
      state: this.#state,
      page: { width: innerWidth / zoom, height: innerHeight / zoom },
      ring: this.#ring,
      say: sayIn(this.#told.strings),
      send: (wish) => this.#send(wish),
      change: (change, focus) => this.#change(change, focus),
    });
    render(view, this.#main);
  }
}

function isWon({ exercise }: PracticeScreen): boolean {
  return exercise.kind === "puzzle" && exercise.win !== null;
}

new Page().open();
