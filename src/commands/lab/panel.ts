import { firstMomentToShow } from "../../run/history/index.ts";
import type { Run } from "../../run/index.ts";
import {
  decodePanelRequest,
  isPanelCommand,
  opensWithDetails,
  panelCommandProperties,
  panelCommands,
  type BeatPicture,
  type CommandTarget,
  type HostLimits,
  type PanelClosedReason,
  type PanelCommand,
  type PanelRequest,
  type PanelUpdate,
  type SourceInfo,
} from "../../views/panel/index.ts";
import { PanelPump, PanelSession, sessionOptionsOf } from "../../views/presenter/index.ts";
import { commandText } from "../../views/wording/sentences/index.ts";
import { calledBy, seesPanel, type Caller } from "../host/caller.ts";
import { showOutputAction, type Host } from "../host/host.ts";
import { Emitter } from "./emitter.ts";
import type { Lab } from "./lab.ts";
import type { ShownRun } from "./open-runs.ts";
import { ownRun, runNotice } from "./run-notice.ts";
import { FutureOffers } from "./future-offers.ts";
import type { WaitingEntries } from "./waiting-entries.ts";

/** Leads the user through one run or several, as the guided tour does. */
export interface Guide {
  /** What the panel shows. `own` is what the beats of the shown run alone would show. */
  picture(own: BeatPicture | null): BeatPicture | null;
  /** Jumps to a beat, from 0. False if there is no such beat. */
  visit(beat: number): boolean;
  /** Goes on to the next beat if it cannot be reached by playing the shown run. False if it can. */
  leaveRun(): boolean;
}

/**
 * The panel of the cluster. It shows the lab's cluster, the last one that ran, or another run in its place:
 * the guided tour, a scenario, or a saved run. Its page can only call the commands in `panelCommands`.
 *
 * A host's subclass puts the page on the screen, and passes its requests to `onMessage`.
 */
export abstract class Panel {
  readonly #lab: Lab;
  readonly #host: Host;
  readonly #changed = new Emitter<void>();
  readonly #pump: PanelPump;
  readonly #offers = new FutureOffers({
    shown: () => {
      const { run, session } = this;
      // A future would give away the answer to the next question of a lesson.
      const mayPlay = session?.horizon === undefined && this.#host.has("raftLab.goOnFromHere");
      return mayPlay && run && session ? { run, seq: session.seq } : undefined;
    },
    offer: (futures) => void this.post({ kind: "playable", futures }),
    failed: (error) => this.#host.output.error(error instanceof Error ? error : String(error)),
  });
  readonly #disposables: readonly { dispose(): void }[];
  #session: PanelSession | undefined;
  readonly #sessions = new WeakMap<Run, PanelSession>();
  readonly #guides = new WeakMap<Run, Guide>();
  readonly #scenarioEndCallbacks = new WeakMap<Run, () => void>();
  readonly #edited = new WeakMap<Run, Pick<SourceInfo, "edited">>();
  readonly #diagnosed = new WeakSet<Run>();
  /** The run that the session shows. */
  #sessionRun: Run | undefined;
  /** The user's choice of Details for that run, if the run does not follow their preference. */
  #showsDetailsInRun: boolean | undefined;
  /** The run whose cluster makes a step. */
  #steppingRun: Run | undefined;
  #isUnattended = false;
  #otherRun: Run | undefined;

  /** Fires when the panel opens or closes, shows another moment, or has another selection. */
  readonly onDidChange = this.#changed.event;

  constructor(lab: Lab, host: Host) {
    this.#lab = lab;
    this.#host = host;
    this.#pump = new PanelPump({
      session: () => this.session,
      closed: () => ({ kind: "closed", ...this.withoutRun(), ...limitsOf(host) }),
      post: (update) => {
        this.#offers.update();
        return this.post(
          update.kind === "opened" ? { ...update, prefersDetails: this.prefersDetails } : update,
        );
      },
      isVisible: () => this.isVisible,
      isUnattended: () => this.#isUnattended,
      failed: (error) => {
        host.output.error(error instanceof Error ? error : String(error));
        const text =
          limitsOf(host).lacking === undefined
            ? "The cluster panel stopped working. Close it and open it again."
            : "The cluster panel stopped working. Load the page again.";
        host.notify("error", text, [showOutputAction()]);
      },
      now: () => performance.now(),
    });
    this.#disposables = [
      this.#changed,
      this.#pump,
      this.#offers,
      lab.onDidHappen(() => this.#pump.requestUpdate()),
      lab.onDidFind(() => this.#pump.requestUpdate()),
      lab.onDidChange(() => this.#onLabChanged()),
    ];
  }

  abstract readonly isOpen: boolean;
  /** True if the user sees the panel. It may be open behind something else. */
  abstract readonly isVisible: boolean;
  /** True if the page has the focus, so that keys are meant for it. */
  abstract readonly hasFocus: boolean;
  /** Whether the user has left Details switched on. The host stores this for the next day, too. */
  protected abstract prefersDetails: boolean;
  /** Opens the panel, or brings it to the front. */
  abstract show(): void;
  /** Sends an update to the page. Never rejects. */
  protected abstract post(update: PanelUpdate): Promise<void>;
  /** What the page says while there is no run to show. */
  protected abstract withoutRun(): {
    readonly why: PanelClosedReason;
    readonly hasLastRun: boolean;
    readonly hadOwnNodes?: boolean;
    readonly hasStoredCluster?: boolean;
  };
  /** Whether the panel comes to the front when a cluster starts. */
  protected abstract opensWithCluster(): boolean;

  /** The session of the run that is shown; undefined if there is no run. */
  get session(): PanelSession | undefined {
    const { run } = this;
    if (run !== this.#sessionRun) {
      this.#sessionRun = run;
      this.#showsDetailsInRun = undefined;
      this.#session = run && this.#sessionOf(run);
      // The page draws each run anew, and then names the futures in sight.
      this.#offers.watch([]);
    }
    return this.#session;
  }

  /** The run that is shown in place of the lab's cluster: the guided tour, a scenario, or a saved run. */
  get otherRun(): Run | undefined {
    return this.#otherRun;
  }

  /** The guide of the run that is shown, if it has one. */
  get guide(): Guide | undefined {
    return this.guideOf(this.#otherRun);
  }

  guideOf(run: Run | undefined): Guide | undefined {
    return run && this.#guides.get(run);
  }

  /** Gives a guide to the run of a cluster, on which the user can still act. */
  setGuide(run: Run, guide: Guide): void {
    this.#guides.set(run, guide);
    this.refresh();
  }

  /** Says which files of a run's nodes do not hold what the nodes wrote. */
  showEdited(run: Run, edited: readonly string[]): void {
    this.#edited.set(run, { edited });
    this.refresh();
  }

  /** Shows another run in place of the lab's cluster; undefined returns to the cluster. A run keeps its guide. */
  showOtherRun(otherRun: Run | undefined, guide?: Guide): void {
    if (otherRun !== undefined && guide !== undefined) this.#guides.set(otherRun, guide);
    this.#otherRun = otherRun;
    if (otherRun !== undefined) this.show();
    this.refresh();
  }

  /** Shows the run of a scenario in place of the lab's cluster. */
  showScenario(run: Run, playedToEnd: () => void): void {
    this.#scenarioEndCallbacks.set(run, playedToEnd);
    this.showOtherRun(run);
  }

  /** Shows one of the open runs. If it is that of a simulated cluster, commands then act on this cluster. */
  showRun({ running, run }: ShownRun): void {
    if (running !== null && running === this.#lab.latestStarted) {
      this.showOtherRun(undefined);
      this.#lab.bringToFront(undefined);
    } else if (running !== null && running.isSimulated && !running.watch.isEnded) {
      this.showOtherRun(undefined);
      this.#lab.bringToFront(running);
    } else this.showOtherRun(run);
    this.show();
  }

  /** The run that is shown: that of the lab's cluster, or another one in its place. */
  get run(): Run | undefined {
    return this.#otherRun ?? this.#lab.run;
  }

  /** True if the panel shows the tour, or a lesson that stops. */
  get hasBeats(): boolean {
    return (this.run?.description.beats?.length ?? 0) > 0;
  }

  /** True if the panel shows the tour or any scenario in place of the lab's cluster. */
  get showsLesson(): boolean {
    const run = this.#otherRun;
    return run !== undefined && (this.#guides.has(run) || this.#scenarioEndCallbacks.has(run));
  }

  /** Whether a command of this caller moves through the past by whole steps of a node, and not by events. */
  movesByWholeSteps(caller: Caller): boolean {
    const { run, session } = this;
    if (!seesPanel[caller] || run === undefined || session === undefined) return false;
    const source = sessionOptionsOf(run, this.#guides.has(run)).source();
    const showsDetails = this.#showsDetailsInRun ?? opensWithDetails(source) ?? this.prefersDetails;
    return !source.isObserved && !showsDetails;
  }

  /** While the cluster of this run makes a step, the page keeps the buttons of a paused one. */
  showStepping(run: Run | undefined): void {
    this.#steppingRun = run;
    this.refresh();
  }

  /** Updates the page. Call this after a change of the session. */
  refresh(): void {
    this.#pump.requestUpdate();
    this.#changed.fire();
  }

  dispose(): void {
    for (const disposable of this.#disposables) disposable.dispose();
  }

  /** Takes a request of the page, which can be anything. */
  async onMessage(raw: unknown): Promise<void> {
    if (isRequest(raw, "attention")) this.#isUnattended = raw["isUnattended"] === true;
    if (isRequest(raw, "preferDetails")) this.prefersDetails = raw["isOn"] === true;
    if (isRequest(raw, "showDetails")) this.#showsDetailsInRun = raw["isOn"] === true;
    // A new page begins as attended and with the default for Details, and does not send that.
    if (isRequest(raw, "ready")) [this.#isUnattended, this.#showsDetailsInRun] = [false, undefined];
    if (isRequest(raw, "ready")) this.#offers.reset();
    const watch = isRequest(raw, "watchFutures") ? decodePanelRequest(raw) : undefined;
    if (watch?.kind === "watchFutures") return this.#offers.watch(watch.futures);
    if (isRequest(raw, "cancelEntries")) return this.#waitingEntriesOf(this.run)?.cancel();
    const { session } = this;
    if (session === undefined) return this.#onMessageWhileClosed(raw);
    const response = session.request(raw);
    if (response?.kind === "run") await this.#execute(response.command, response.target);
    else if (response?.kind === "showRun") this.#showRunById(response.id);
    else if (response?.kind === "visit") (this.guide ?? session.beats).visit(response.beat);
    else if (response !== undefined) await this.post(response);
    // The page has loaded.
    else if (isRequest(raw, "ready")) this.#pump.reset();
    this.refresh();
  }

  /** Tells the listeners that the page has opened or closed, or that its focus has changed. */
  protected pageChanged(): void {
    this.#changed.fire();
  }

  /** When the user opens the panel the next time, they want to see the present, or why a run has failed. */
  protected pageClosed(): void {
    this.#session?.goLive();
    this.#seekToDiagnosis(this.#sessionRun, this.#session);
    this.#changed.fire();
  }

  /** Sends everything to the page again. While it was hidden, it got no updates. */
  protected resendState(): void {
    this.session?.reset();
    this.#pump.reset();
  }

  /**
   * The session of a run. A run that was shown before keeps its session. For example, the user closes a
   * scenario, and the cluster is shown as they left it.
   */
  #sessionOf(run: Run): PanelSession {
    const known = this.#sessions.get(run);
    known?.reset();
    if (known !== undefined) return known;
    const playedToEnd = this.#scenarioEndCallbacks.get(run);
    const options = sessionOptionsOf(run, this.#guides.has(run));
    const limits = limitsOf(this.#host);
    const session = new PanelSession({
      ...options,
      source: () => ({
        ...options.source(),
        ...limits,
        ...this.#edited.get(run),
        ...this.#hiddenCluster(),
        ...this.#wayBackFrom(run),
        ...this.#waitingIn(run),
        ...(this.#steppingRun === run && { isStepping: true }),
        ...(this.#lab.run === run &&
          this.#lab.running?.cluster.isPlayingPlan === true && { isPlayingFuture: true }),
      }),
      guided: (own) => this.guideOf(run)?.picture(own) ?? own,
      runs: () => this.#lab.runs.all,
      ...(playedToEnd && { playedToEnd }),
    });
    this.#sessions.set(run, session);
    return session;
  }

  #hiddenCluster(): Pick<SourceInfo, "hiddenCluster"> {
    const own = ownRun(this.#lab);
    if (!this.showsLesson || this.#lab.started.kind !== "running" || own === undefined) return {};
    return { hiddenCluster: { id: own.id, isPaused: own.run.watch.view.paused } };
  }

  #wayBackFrom(run: Run): Pick<SourceInfo, "wayBack"> {
    const wayBack = runNotice(run, this.#lab)?.wayBack;
    return wayBack?.to === undefined ? {} : { wayBack: { ...wayBack.to, label: wayBack.label } };
  }

  #waitingEntriesOf(run: Run | undefined): WaitingEntries | undefined {
    return this.#lab.runs.of(run)?.running?.waitingEntries;
  }

  #waitingIn(run: Run): Pick<SourceInfo, "waitingEntries"> {
    const commands = this.#waitingEntriesOf(run)?.commands ?? [];
    const [first] = commands;
    if (first === undefined) return {};
    return { waitingEntries: { first: commandText(first, 25), count: commands.length } };
  }

  #onLabChanged(): void {
    // When a cluster starts, the user wants to see it.
    if (this.#lab.state.kind === "running") {
      this.#otherRun = undefined;
      // The command that brings a simulation to the front decides about the focus.
      const showsSimulation = this.isVisible && this.#lab.front !== undefined;
      if (this.opensWithCluster() && !showsSimulation) this.show();
    }
    // A student's own nodes get their diagnosis when they stop.
    const { run } = this;
    if (run?.description.diagnoses !== undefined && !this.#diagnosed.has(run)) {
      this.#diagnosed.add(run);
      if (run === this.#lab.run) this.#seekToDiagnosis(run, this.session);
    }
    this.refresh();
  }

  /** Goes to the moment of the run's diagnosis, unless the user looks at another moment of the past. */
  #seekToDiagnosis(run: Run | undefined, session: PanelSession | undefined): void {
    const { diagnoses = [] } = run?.description ?? {};
    if (run === undefined || diagnoses.length === 0 || session?.isPast !== false) return;
    session.seek(firstMomentToShow(run.history, diagnoses));
  }

  async #onMessageWhileClosed(raw: unknown): Promise<void> {
    const command = isRequest(raw, "run") ? raw["command"] : undefined;
    if (isPanelCommand(command) && panelCommandProperties[command].needs === "nothing")
      await this.#execute(command, {});
    this.#pump.reset();
  }

  #showRunById(id: number): void {
    const run = this.#lab.runs.byId(id);
    if (run !== undefined) this.showRun(run);
  }

  async #execute(command: PanelCommand, target: CommandTarget): Promise<void> {
    const result = await this.#host.execute(`raftLab.${command}`, target, calledBy("panel"));
    // The box has proposed its next entry already, and must get the cancelled one back.
    if (command === "submitEntry" && result === undefined && target.text !== undefined)
      await this.post({ kind: "withdrawn", text: target.text });
  }
}

function limitsOf(host: Host): HostLimits {
  const lacking = panelCommands.filter((command) => !host.has(`raftLab.${command}`));
  return lacking.length === 0 ? {} : { lacking };
}

/** True for a request of this kind. Its other fields are not checked yet. */
function isRequest(
  raw: unknown,
  kind: PanelRequest["kind"],
): raw is Readonly<Record<string, unknown>> {
  return typeof raw === "object" && raw !== null && "kind" in raw && raw.kind === kind;
}
