import { connectToHost, setTermColours } from "../frame/view/index.ts";
import { IdleTracker, isHeartbeatOnlyChange } from "./idle-tracker.ts";
import { BeatView } from "./lessons/view/beat-view.ts";
import { DisplayClock } from "./display-clock.ts";
import { FrameScheduler } from "./frame-scheduler.ts";
import {
  applyPanelUpdate,
  choiceForSelection,
  loadingPanelModel,
  withSelection,
  type PanelModel,
} from "./model.ts";
import {
  opensWithDetails,
  type PageExportRequest,
  type PanelUpdate,
  type Selection,
} from "./protocol/protocol.ts";
import { readSavedState } from "./saved-state.ts";
import { restoreFocusOnReturn } from "./view/focus.ts";
import { ClosedView } from "./view/closed-view.ts";
import { FailedView } from "./view/failed-view.ts";
import { HiddenClusterView } from "./view/hidden-cluster-view.ts";
import { isMotionReduced } from "./drawing/view/motion.ts";
import { svgToPngUrl } from "./view/svg-to-png.ts";
import { browserFrameSource } from "./view/browser-frame-source.ts";
import { StageView } from "./view/stage-view.ts";
import { offerTextMenu } from "./view/text-menu.ts";
import type { ViewContext } from "./drawing/view/view.ts";
import type { PanelRequest } from "./protocol/decode-request.ts";

/** If the user wants reduced motion, messages hop at this interval of real time. */
const hopMillis = 400;

/** While the cluster rests, the page pauses after each frame: it draws fifteen a second, or ten if it is unattended. */
const pauseMillis = { atRest: 48, unattended: 86 };

/**
 * Without new events, most frames move only the messages. A frame that moves the timers costs more, and one that
 * draws the whole page far more. Details and the inspector have timers all over the page.
 */
const intervalMillis = { timers: 160, whole: 1000 };

/** The page. It keeps the model, and draws again when the model or the time changes. */
class Page {
  readonly #host = connectToHost<PanelRequest, PanelUpdate | PageExportRequest>();
  readonly #context: ViewContext;
  #clock = new DisplayClock();
  #stage: StageView;
  readonly #beats = new BeatView(
    this.#host.send,
    () => this.#drawNext(),
    () => this.#toggleDetails(),
  );
  readonly #hiddenCluster = new HiddenClusterView(this.#host.send);
  readonly #closed: ClosedView;
  readonly #failed = new FailedView();
  readonly #idleTracker = new IdleTracker();
  readonly #frames = new FrameScheduler(browserFrameSource(), () => {
    try {
      this.#draw();
    } catch (error) {
      this.#fail(error);
    }
  });
  #model: PanelModel;
  /** True if the host was told that the page is unattended. */
  #isUnattended = false;
  /** The real time at which all parts of the page were drawn last. */
  #drawnWhole = Number.NEGATIVE_INFINITY;
  #drawnTimers = Number.NEGATIVE_INFINITY;
  /** The cluster's time in the last frame. */
  #drawnTime = 0;
  #hop: ReturnType<typeof setTimeout> | undefined;

  constructor() {
    this.#context = {
      send: this.#host.send,
      select: (selection: Selection | null) => this.#select(selection),
      choose: (group) => {
        this.#model = { ...this.#model, group };
        this.#drawNext();
      },
    };
    this.#stage = this.#newStage();
    this.#closed = new ClosedView(this.#context);
    this.#model = { ...loadingPanelModel, ...readSavedState(this.#host.savedState) };
  }

  open(): void {
    offerTextMenu(document.body);
    this.#stage.element.hidden = true;
    this.#closed.element.hidden = true;
    const { head, main, foot } = this.#beats;
    document.body.append(
      this.#hiddenCluster.element,
      head,
      this.#stage.element,
      main,
      foot,
      this.#closed.element,
      this.#failed.element,
    );
    // An event without an error only reports that the page reacts to a new size one frame late.
    window.addEventListener("error", ({ error }) => {
      if (error instanceof Error) this.#fail(error);
    });
    document.addEventListener("visibilitychange", () => this.#drawNext());
    for (const input of ["pointermove", "pointerdown", "wheel", "keydown"]) {
      window.addEventListener(input, () => this.#wake(), { capture: true, passive: true });
    }
    document.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || event.defaultPrevented) return;
      if (document.querySelector("dialog[open]") !== null) return;
      const source = this.#model.picture?.source;
      if (source?.isPlayingFuture === true && source.state === "running")
        this.#host.send({ kind: "run", command: "pauseCluster" });
      else if (this.#model.selection !== null) this.#select(null);
    });
    restoreFocusOnReturn();
    this.#host.listen((update) => {
      if (update.kind === "paint" || update.kind === "requestLanes") this.#respond(update);
      else this.#take(update);
    });
  }

  #newStage(): StageView {
    return new StageView(this.#context, {
      onResize: () => this.#drawNext(),
      toggleDetails: () => this.#toggleDetails(),
      raiseStory: (isStoryRaised) => {
        this.#model = { ...this.#model, isStoryRaised };
        this.#drawNext();
      },
    });
  }

  /** In a run that does not follow the user's preference, the choice holds only for that run. */
  #toggleDetails(): void {
    const { picture, showsDetails } = this.#model;
    this.#model = { ...this.#model, showsDetails: !showsDetails };
    if (picture !== null) {
      const isPreference = opensWithDetails(picture.source) === undefined;
      this.#host.send({
        kind: isPreference ? "preferDetails" : "showDetails",
        isOn: !showsDetails,
      });
    }
    this.#drawNext();
  }

  /** Gives each run a new page, with its own time and its own visible part of the timeline and the logs. */
  #beginRun(): void {
    const before = this.#stage;
    this.#clock = new DisplayClock();
    this.#stage = this.#newStage();
    before.replaceWith(this.#stage);
  }

  #take(update: PanelUpdate): void {
    const before = this.#model;
    this.#model = applyPanelUpdate(before, update);
    const { picture, phase, run, selection } = this.#model;
    if (run !== null && run !== before.run) this.#beginRun();
    setTermColours(document.body, picture?.termColours ?? {}, before.picture?.termColours);
    const isSelected = selection !== null && selection !== before.selection;
    if (phase !== before.phase || run !== before.run || isSelected) this.#keep();
    // After the panel was closed and opened again, the page or the host may have lost the
    // selection. What the page has selected counts.
    const mayDiffer = update.kind === "opened" && (selection !== null || picture?.detail !== null);
    if (isSelected || mayDiffer) this.#host.send({ kind: "select", selection });
    if (picture !== null) this.#clock.sync(picture.clock, performance.now());
    this.#idleTracker.take(picture, performance.now());
    this.#reportIdleState();
    const goesOn = before.picture?.clock.runs === true && picture?.clock.runs === true;
    if (!goesOn || update.kind !== "changed") return this.#drawNext();
    if (!isHeartbeatOnlyChange(update.change)) this.#drawnWhole = Number.NEGATIVE_INFINITY;
    this.#frames.drawSoon();
  }

  #wake(): void {
    this.#idleTracker.wake(performance.now());
    this.#reportIdleState();
  }

  #reportIdleState(): void {
    const isUnattended = this.#idleTracker.isUnattended(performance.now());
    if (isUnattended === this.#isUnattended) return;
    this.#isUnattended = isUnattended;
    this.#host.send({ kind: "attention", isUnattended });
  }

  /** Does what the host needs from the page for an export, and responds. */
  #respond(request: PageExportRequest): void {
    const response =
      request.kind === "paint" ? svgToPngUrl(request.svg, request.scale) : this.#stage.lanes;
    this.#host.send({ kind: "answered", ticket: request.ticket, answer: response });
  }

  #select(selection: Selection | null): void {
    const choice = choiceForSelection(selection, this.#model);
    if (choice !== undefined) return this.#host.send({ kind: "predict", choice });
    if (selection === null) this.#stage.leaveInspector();
    this.#model = withSelection(this.#model, selection);
    this.#keep();
    this.#host.send({ kind: "select", selection });
    this.#drawNext();
  }

  /** Saves what the page needs after a reload of the window. */
  #keep(): void {
    const { run, selection } = this.#model;
    this.#host.saveState({ run, selection });
  }

  /** Draws the whole page in the next frame. */
  #drawNext(): void {
    this.#drawnWhole = Number.NEGATIVE_INFINITY;
    this.#frames.drawNext();
  }

  /** While the cluster's time moves, each frame asks for another one. */
  #draw(): void {
    const runs = this.#model.picture?.clock.runs === true;
    const isReduced = runs && isMotionReduced();
    const now = performance.now();
    const isAtRest = this.#idleTracker.isAtRest(now);
    const time = this.#clock.at(
      isReduced ? now - (now % hopMillis) : now,
      this.#idleTracker.isBetweenEvents(now),
    );
    const pause = this.#isUnattended ? pauseMillis.unattended : pauseMillis.atRest;
    this.#frames.minPauseMillis = isAtRest ? pause : 0;
    this.#drawParts(now, time, isAtRest);
    if (isReduced) {
      clearTimeout(this.#hop);
      this.#hop = setTimeout(() => this.#drawNext(), hopMillis - (now % hopMillis));
    } else if (runs && time !== this.#drawnTime) this.#frames.drawSoon();
    this.#drawnTime = time;
  }

  /** Draws the parts that are due. */
  #drawParts(now: number, time: number, isAtRest: boolean): void {
    const model = this.#model;
    const { phase, showsDetails, selection } = model;
    const hasSketch = this.#beats.hasPicture;
    const wholeMillis =
      isAtRest && selection === null ? intervalMillis.whole : intervalMillis.timers;
    const isWholeDue = now - this.#drawnWhole >= wholeMillis;
    if (isAtRest && !isWholeDue && now - this.#drawnTimers < intervalMillis.timers) {
      return (hasSketch ? this.#beats : this.#stage).drawMessages(model, time);
    }
    this.#drawnTimers = now;
    if (!isWholeDue && !showsDetails && !hasSketch) return this.#stage.drawRing(model, time);
    this.#drawnWhole = now;
    this.#hiddenCluster.draw(model);
    this.#beats.draw(model, time);
    const hasStage = phase === "open" && !this.#beats.hasPicture;
    this.#stage.element.hidden = !hasStage;
    this.#closed.element.hidden = phase !== "closed";
    if (phase === "closed") this.#closed.draw(model);
    if (hasStage) this.#stage.draw(model, time);
  }

  /** Shows what went wrong, because the page may now be incomplete or wrong. */
  #fail(error: unknown): void {
    this.#failed.show(error, this.#model);
  }
}

new Page().open();
