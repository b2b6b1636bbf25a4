import type { Action } from "../../../cluster/index.ts";
import type { Run } from "../../../run/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { PanelSession } from "../../../views/presenter/index.ts";
import {
  createLink,
  createLinkToMoment,
  createLinkToStart,
  type LinkContext,
  type NoLinkReason,
} from "./create-link.ts";
import { namesNoRun, readLink, serializeLink, type Link } from "./link.ts";
import { openLink, linkProblemText } from "./open-link.ts";

export interface AddressContext extends LinkContext {
  /** The link of the exercise or of the lab, while one of them is in front. */
  readonly exercise: () => Link | NoLinkReason | undefined;
  /** Shows the teacher's task. Returns false if the page has none. */
  readonly showTask: () => Promise<boolean>;
  /** Where the visitor was before the page was loaded; undefined for a new visitor. */
  readonly lastLocation: Link | undefined;
  readonly showLandingPage: () => Promise<unknown>;
  /** Starts the simulation that the page shows unless the visitor chooses another. */
  readonly startSimulation: () => Promise<unknown>;
  readonly isSlide: () => boolean;
  readonly showAsSlide: (isSlide: boolean) => void;
}

/** The browser's history. An entry also has the name of its run, so that Back finds a run that is still open. */
export interface BrowserHistory {
  current(): { readonly text: string; readonly runName: string | undefined };
  write(how: "push" | "replace", text: string, runName: string | undefined): void;
}

/** What the page showed when the address was last compared with it. */
interface PageState {
  /** Undefined while the practice is in front. */
  readonly shown: { readonly run: Run; readonly session: PanelSession } | undefined;
  /** Together with the run, this tells the locations apart. */
  readonly location: string;
  readonly actions: readonly Action[];
  /** The moment and the selection. It stays the same while a run goes on by itself. */
  readonly view: string;
  readonly isSlide: boolean;
}

/** The rest after each write. Safari refuses more than 100 writes in 30 seconds. */
const restMillis = 350;

const clockKinds: ReadonlySet<Action["kind"]> = new Set(["pause", "resume", "setSpeed"]);

/** Keeps the address and the page alike. A new location or an action adds an entry; any other change replaces it. */
export class PageAddress {
  readonly #context: AddressContext;
  readonly #entries: BrowserHistory;
  /** Undefined while an address is being opened. */
  #seen: PageState | undefined;
  #opening = new AbortController();
  /** Settles when the last address has been opened. */
  #opened = Promise.resolve();
  #willCompare = false;
  #restsUntil = 0;

  constructor(context: AddressContext, entries: BrowserHistory) {
    this.#context = context;
    this.#entries = entries;
    context.panel.onDidChange(() => this.follow());
    context.lab.onDidHappen(({ what }) => isOfAction(what) && this.follow());
  }

  /** The link to what the page shows now. */
  get link(): Link | NoLinkReason {
    return this.#linkOf(this.#see());
  }

  /**
   * The address of the shown simulation at this moment. Undefined while an address is being opened, and on a
   * slide, which begins anew.
   */
  get simulationText(): string | undefined {
    if (this.#seen === undefined || this.#context.isSlide()) return undefined;
    const { link } = this;
    return typeof link === "string" || link.seed === undefined ? undefined : serializeLink(link);
  }

  /** Shows what the address holds. If that fails, the page keeps what it shows, or begins as it does without a link. */
  open(): Promise<void> {
    this.#opening.abort();
    const { signal } = (this.#opening = new AbortController());
    this.#seen = undefined;
    // A lesson cannot be aborted. It must not appear after the location of a later address.
    const next = () => (signal.aborted ? undefined : this.#open(signal));
    return (this.#opened = this.#opened.then(next, next));
  }

  /** Call this if the page may show something else. */
  follow(): void {
    if (this.#willCompare) return;
    this.#willCompare = true;
    setTimeout(() => this.#compare(), Math.max(0, this.#restsUntil - performance.now()));
  }

  get #isEmpty(): boolean {
    return this.#context.panel.run === undefined && this.#context.exercise() === undefined;
  }

  async #open(signal: AbortSignal): Promise<void> {
    const { host } = this.#context;
    const isOpened = await this.#show(signal).catch((error: unknown) => {
      host.output.warn(String(error));
      host.refuse(linkProblemText("damaged"));
      return false;
    });
    if (signal.aborted) return;
    if (!isOpened && this.#isEmpty) await this.#showFirst(signal);
    if (signal.aborted) return;
    this.#seen = this.#see();
    if (isOpened)
      this.#entries.write("replace", this.#entries.current().text, this.#nameOf(this.#seen));
    this.follow();
  }

  async #show(signal: AbortSignal): Promise<boolean> {
    const { host, lab, panel, showAsSlide } = this.#context;
    const { text, runName } = this.#entries.current();
    const link = text === "" ? {} : readLink(text);
    showAsSlide(typeof link !== "string" && link.slide === true);
    if (typeof link === "string") {
      host.refuse(linkProblemText(link));
      return false;
    }
    if (!namesNoRun(link)) return await openLink(link, this.#context, { signal, runName });
    const open = lab.runs.all.find(({ name }) => name === runName);
    if (open === undefined) await this.#showFirst(signal);
    else panel.showRun(open);
    return true;
  }

  async #showFirst(signal: AbortSignal): Promise<void> {
    const { showPacked, showTask, showLandingPage, isSlide, lastLocation, startSimulation } =
      this.#context;
    // If the page has both, the run stays open behind the task.
    const hasRun = await showPacked();
    const hasTask = !isSlide() && (await showTask());
    if (hasRun || hasTask) return;
    if (isSlide()) await startSimulation();
    else if (lastLocation === undefined) await showLandingPage();
    else if (namesNoRun(lastLocation) || !(await openLink(lastLocation, this.#context, { signal })))
      await startSimulation();
  }

  #compare(): void {
    this.#willCompare = false;
    const before = this.#seen;
    // The page is empty only between two locations.
    if (before === undefined || this.#isEmpty) return;
    const now = (this.#seen = this.#see());
    this.#restsUntil = performance.now();
    if (now.shown?.run !== before.shown?.run || now.location !== before.location)
      this.#arrive(before, now);
    else this.#stay(before, now);
    // Nothing tells when a played past stops.
    if (now.shown?.session.isPlaying !== true) return;
    this.#restsUntil = Math.max(this.#restsUntil, performance.now() + restMillis);
    this.follow();
  }

  #arrive(before: PageState, now: PageState): void {
    const { lab } = this.#context;
    // The simulation has gone on since its entry was written.
    if (lab.runs.of(before.shown?.run)?.running != null)
      this.#write("replace", this.#linkOf(before), before);
    const { shown, actions } = now;
    const isStarting = shown?.session.runs === true && actions.length === 0;
    const start = isStarting ? createLinkToStart(shown.run, this.#context) : undefined;
    this.#write("push", start ?? this.#linkOf(now), now);
  }

  #stay(before: PageState, now: PageState): void {
    const known = before.actions.length;
    const index = now.actions.findIndex(({ kind }, at) => at >= known && !clockKinds.has(kind));
    if (now.shown !== undefined && index !== -1) {
      // So Back takes the action back.
      const { run, session } = now.shown;
      const earlier = createLinkToMoment(
        { run, at: "end", selection: session.selection, before: index },
        this.#context,
      );
      // An entry that has a link must not lose it to a run that has grown too large.
      if (typeof earlier !== "string") this.#write("replace", earlier, before);
      const isNew = typeof earlier !== "string" || this.#entries.current().text !== "";
      this.#write(isNew ? "push" : "replace", this.#linkOf(now), now);
    } else if (
      now.actions.length !== known ||
      now.view !== before.view ||
      now.isSlide !== before.isSlide
    ) {
      this.#write("replace", this.#linkOf(now), now);
    }
  }

  #see(): PageState {
    const { lab, panel, exercise: exerciseNow } = this.#context;
    const [{ run, session }, exercise, isSlide] = [panel, exerciseNow(), this.#context.isSlide()];
    if (exercise !== undefined || run === undefined || session === undefined) {
      return {
        shown: undefined,
        location: JSON.stringify(exercise ?? null),
        actions: [],
        view: "",
        isSlide,
      };
    }
    const actions = lab.runs.of(run)?.running?.cluster.recipe?.actions ?? [];
    const moment = session.runs ? session.isPast : [session.seq, session.time];
    return {
      shown: { run, session },
      location: "",
      actions: actions.map(({ action }) => action),
      view: JSON.stringify([moment, session.beats.at, session.selection]),
      isSlide,
    };
  }

  #linkOf({ shown }: PageState): Link | NoLinkReason {
    if (shown !== undefined) return createLink(shown.run, shown.session, this.#context);
    return this.#context.exercise() ?? "notInPage";
  }

  #nameOf({ shown }: PageState): string | undefined {
    return this.#context.lab.runs.of(shown?.run)?.name;
  }

  /** What no link can hold gets an address without one. */
  #write(how: "push" | "replace", link: Link | NoLinkReason, seen: PageState): void {
    const isNone = typeof link === "string" || namesNoRun(link);
    const text = isNone ? "" : serializeLink({ ...link, slide: seen.isSlide });
    this.#entries.write(how, text, this.#nameOf(seen));
    this.#restsUntil += restMillis;
  }
}

function isOfAction(event: TraceEvent): boolean {
  return "action" in event || event.kind === "requested" || event.kind === "readRequested";
}
