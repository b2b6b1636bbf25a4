import { render } from "lit";
import { connectToHost } from "../../../../views/frame/view/index.ts";
import { announcementOf, frameAnnouncement } from "./announcement.ts";
import {
  answeredPartCount,
  initialPageState,
  isSameExercise,
  pageStateAfter,
  playbackStateAt,
  readingMillis,
  type PageState,
} from "./page-state.ts";
import type {
  PracticeRequest,
  PracticeUpdate,
  PracticeScreen,
  PracticeAction,
} from "./protocol.ts";
import { keepingFocus } from "./view/focus.ts";
import { listenToInput } from "./view/input.ts";
import { hiddenMessages, showNewMessages } from "./view/message-list.ts";
import { screenView } from "./view/screen-view.ts";

/** The size for which the page is designed. A larger page, as on a projector, shows it magnified. */
const fullSize = { width: 1090, height: 780 };

/** The page: it keeps the last screen, and draws it. */
class Page {
  readonly #host = connectToHost<PracticeRequest, PracticeUpdate>();
  readonly #main = document.createElement("main");
  readonly #spoken = document.createElement("div");
  #update: PracticeUpdate | undefined;
  #state = initialPageState;
  #ring = { width: 0, height: 0 };
  #hidden = { above: 0, below: 0 };
  #filmTimer: number | undefined;
  /** The name of the button that has opened the film. It gets the focus back. */
  #opener = "";

  open(): void {
    this.#spoken.className = "visually-hidden";
    this.#spoken.role = "status";
    document.body.append(this.#main, this.#spoken);
    listenToInput(this.#main);
    window.addEventListener("resize", () => this.#draw());
    this.#main.addEventListener("scroll", () => this.#countHidden(), { capture: true });
    this.#host.listen((update) => this.#receive(update));
  }

  #receive(update: PracticeUpdate): void {
    const before = this.#update?.screen;
    const { screen } = update;
    this.#update = update;
    this.#state = pageStateAfter(this.#state, before, screen);
    const focus = this.#focusAfter(before, screen);
    // These stand at the top. The focus would scroll to them, but after a tap the page may not have it.
    if (focus === "title" || focus === "win" || focus === "play") this.#main.scrollTop = 0;
    this.#draw(focus);
    this.#showNewMessages();
    this.#announce(announcementOf(before, screen));
    this.#playOn();
  }

  /** The name of the element that gets the focus; undefined if the focus stays where it is. */
  #focusAfter(before: PracticeScreen | undefined, screen: PracticeScreen): string | undefined {
    if (before === undefined || !isSameExercise(before, screen)) return "title";
    if (screen.film !== null) return before.film === null ? "play" : undefined;
    if (before.film !== null) return this.#opener;
    if (answeredPartCount(screen) > answeredPartCount(before)) return "verdict";
    return isWon(screen) && !isWon(before) ? "win" : undefined;
  }

  #send(action: PracticeAction): void {
    if (this.#update === undefined) return;
    if (action.kind === "play") this.#opener = action.film;
    this.#host.send({ ...action, turn: this.#update.screen.turn });
  }

  #change(change: Partial<PageState>, focus?: string): void {
    if (this.#update === undefined) return;
    const { frame } = this.#state;
    this.#state = { ...this.#state, ...change };
    const { screen } = this.#update;
    if (screen.film !== null && this.#state.frame !== frame) {
      this.#announce(frameAnnouncement(screen.film, this.#state.frame));
    }
    this.#draw(focus);
    if (screen.film !== null) this.#showNewMessages();
    this.#playOn();
  }

  /** The count of hidden messages takes a line from the list, which may hide a new message again. */
  #showNewMessages(): void {
    for (let pass = 0; pass < 2; pass++) {
      showNewMessages(this.#main);
      this.#countHidden();
    }
  }

  #countHidden(): void {
    const hidden = hiddenMessages(this.#main);
    if (hidden.above === this.#hidden.above && hidden.below === this.#hidden.below) return;
    this.#hidden = hidden;
    this.#render();
  }

  #playOn(): void {
    clearTimeout(this.#filmTimer);
    const film = this.#update?.screen.film;
    const { frame, isPlaying } = this.#state;
    const shown = film?.frames[frame];
    if (!isPlaying || !film || shown === undefined || frame === film.frames.length - 1) return;
    const next = playbackStateAt(film, frame + 1);
    this.#filmTimer = window.setTimeout(() => this.#change(next), readingMillis(shown));
  }

  /** A new element, so that a screen reader also says the same words a second time. */
  #announce(text: string): void {
    if (text === "") return;
    this.#spoken.replaceChildren(Object.assign(document.createElement("p"), { textContent: text }));
  }

  #draw(focus?: string): void {
    this.#main.style.setProperty("--page-scale", String(pageScale()));
    keepingFocus(this.#main, focus, () => {
      this.#render();
      // The ring gets the room that the texts leave, which is known only after they are drawn.
      const room = this.#main.querySelector(".ring-room");
      if (room === null) return;
      const { clientWidth: width, clientHeight: height } = room;
      if (width === this.#ring.width && height === this.#ring.height) return;
      this.#ring = { width, height };
      this.#render();
    });
    this.#countHidden();
  }

  #render(): void {
    if (this.#update === undefined) return;
    const scale = pageScale();
    const view = screenView(this.#update.screen, {
      state: this.#state,
      page: { width: innerWidth / scale, height: innerHeight / scale },
      ring: this.#ring,
      hidden: this.#hidden,
      send: (action) => this.#send(action),
      change: (change, focus) => this.#change(change, focus),
    });
    render(view, this.#main);
  }
}

function pageScale(): number {
  return Math.max(1, Math.min(innerWidth / fullSize.width, innerHeight / fullSize.height));
}

function isWon({ exercise }: PracticeScreen): boolean {
  return exercise.kind === "puzzle" && exercise.win !== null;
}

new Page().open();
