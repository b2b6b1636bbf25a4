import type { Member } from "../../../cluster/index.ts";
import {
  authoritativeEntryLookup,
  beforeClockEvents,
  clusterFacts,
  stepEndAfter,
  stepEndBefore,
  type History,
  type Moment,
} from "../../../run/history/index.ts";
import {
  decodePanelRequest,
  isScriptDriven,
  momentTime,
  traitsOf,
  type BeatPicture,
  type CommandTarget,
  type DebuggingPicture,
  type MomentPicture,
  type NodePicture,
  type PanelCommand,
  type PanelPicture,
  type PanelRequest,
  type PanelUpdate,
  type PictureChange,
  type Selection,
  type SourceInfo,
} from "../../panel/index.ts";
import {
  invariant,
  paperTiming,
  unreachable,
  type LogIndex,
  type Millis,
  type NodeId,
} from "../../../raft/index.ts";
import { cutLinksAmong } from "../../../trace/index.ts";
import { ReadingAidsFeed } from "./reading-aids-feed.ts";
import { BeatPlayer } from "./lessons/beat-player.ts";
import { Bookmarks } from "./bookmarks.ts";
import type { Beat, Bookmark } from "../../../run/index.ts";
import {
  commandText,
  createNameLookup,
  entryText,
  replaceIdsWithNames,
  type FormatContext,
} from "../../wording/sentences/index.ts";
import { stepTexts } from "../../wording/narrator/index.ts";
import { selectionDetail } from "./selection-detail.ts";
import { areFatesCertain, EpisodeFeed } from "./episode-feed.ts";
import { EventList } from "./event-list.ts";
import { findingLines } from "./finding-lines.ts";
import { FlightFeed } from "./flight-feed.ts";
import { logTablePicture, type LogTableWindow } from "./log-table.ts";
import { hasNodeChanged, nodePicture } from "./node-picture.ts";
import { nodeText } from "./node-text.ts";
import { planText } from "./plan-rows.ts";
import { Playhead } from "./playhead.ts";
import { PrintFeed } from "./programs/print-feed.ts";
import { isRestart } from "./restart-detail.ts";
import { RunList, type OpenRun } from "./run-list.ts";
import { ChangeTracker } from "./change-tracker.ts";
import { TimelineFeed } from "./timeline-feed.ts";
import { withoutFuture } from "./without-future.ts";

export interface SessionOptions {
  readonly history: History;
  /** The members of the cluster before the first event. */
  readonly members: readonly Member[];
  readonly source: () => SourceInfo;
  /** The current time of a running cluster. No new event will have an earlier time. */
  readonly now?: () => Millis;
  /** Changes what the run's own beats show. The tour, for example, counts the beats of all its runs. */
  readonly guided?: (own: BeatPicture | null) => BeatPicture | null;
  /** All runs that the panel can show, including this one. */
  readonly runs?: () => readonly OpenRun[];
  /** How fast a past is played, compared to real time. By default, as fast as the cluster ran. */
  readonly speed?: number;
  /** The bookmarks that a saved run contains. */
  readonly bookmarks?: readonly Bookmark[];
  /** The moments at which the run stops, in order. The run must have ended. */
  readonly beats?: readonly Beat[];
  /** Called when the run was played to its end. A jump on the timeline does not count. */
  readonly playedToEnd?: () => void;
}

/** A command that the extension must run, because it goes beyond this panel. */
export interface RunCommandRequest {
  readonly kind: "run";
  readonly command: PanelCommand;
  readonly target: CommandTarget;
}

/** A request that may lead to another run. */
export type ShowRunRequest = Extract<PanelRequest, { readonly kind: "showRun" | "visit" }>;

/** These parts are sent whole when they have changed. */
type SmallParts = Omit<
  MomentPicture,
  "timing" | "nodes" | "flights" | "messages" | "events" | "episodes" | "entryTally" | "findings"
>;

const defaultColumns = 40;

/**
 * What one panel shows of a history: the moment, the selection, and what the panel has been
 * sent. This class uses neither VS Code nor the page itself.
 */
export class PanelSession {
  /** The moments of this run that the user has marked. */
  readonly bookmarks: Bookmarks;
  readonly beats: BeatPlayer;
  /** The id of this run. No other run has the same id, even in another window. */
  readonly #runId = crypto.getRandomValues(new Uint32Array(4)).join("-");
  readonly #options: SessionOptions;
  readonly #format: FormatContext;
  readonly #playhead: Playhead;
  readonly #flights: FlightFeed;
  readonly #timeline: TimelineFeed;
  readonly #events: EventList;
  readonly #episodes: EpisodeFeed;
  readonly #prints: PrintFeed;
  readonly #runs: RunList;
  readonly #aids: ReadingAidsFeed;
  readonly #sent = new ChangeTracker<SmallParts>();
  #window: LogTableWindow = { first: null, columns: defaultColumns };
  #selection: Selection | null = null;
  /** True from `select` until the page has reported its own selection. */
  #isSelectionNew = false;
  /** The node that the page shows while nothing is selected. */
  #inspected: Selection | null = null;
  /** The variable whose changes the page lists. */
  #variable: string | null = null;
  #debugging: DebuggingPicture | undefined;
  /** The last moment that the panel was sent; undefined if the panel needs the whole picture. */
  #lastSentMoment: Moment | undefined;
  /** The question whose future the panel was not sent. */
  #lastHorizon: Beat | undefined;
  /** The moment at which the user's last step ended. */
  #stepEnd: { readonly seq: number; readonly news: number } | undefined;
  #jumps = 0;
  #findingCount = 0;

  constructor(options: SessionOptions) {
    const { history, members } = options;
    this.#options = options;
    const isOwnProgram = () => traitsOf(options.source()).isReadFromMessages;
    this.#format = { nameOf: createNameLookup(members, history), isOwnProgram };
    this.#playhead = new Playhead(options);
    this.#flights = new FlightFeed(history, this.#format);
    this.#timeline = new TimelineFeed(history, this.#format);
    this.#events = new EventList(history, this.#format, options.source);
    this.#episodes = new EpisodeFeed({
      history,
      format: this.#format,
      playhead: this.#playhead,
      events: this.#events,
      source: options.source,
    });
    this.#prints = new PrintFeed(history, this.#format);
    this.#runs = new RunList(history, this.#format);
    const { beats: all = [] } = options;
    this.beats = new BeatPlayer({ all, history, playhead: this.#playhead, format: this.#format });
    this.bookmarks = new Bookmarks(options.bookmarks);
    this.#aids = new ReadingAidsFeed({
      history,
      bookmarks: this.bookmarks,
      playhead: this.#playhead,
      format: this.#format,
    });
  }

  get isPast(): boolean {
    return this.#playhead.isPast;
  }

  /** True while the past is played. `tick` must then be called. */
  get isPlaying(): boolean {
    return this.#playhead.isPlaying;
  }

  /** True while the run waits for the user to answer a question. */
  get isAsking(): boolean {
    return this.beats.isAsking;
  }

  /** The moment of the next question. No view may show what happens after it. */
  get horizon(): number | undefined {
    return this.beats.horizon?.seq;
  }

  /** True while time goes on by itself, so there are updates even if nothing happens. */
  get runs(): boolean {
    return this.#playhead.runs;
  }

  /** The moment that is shown. */
  get seq(): number {
    return this.#playhead.seq;
  }

  /** The time that is shown. In the past, it can lie between two events. */
  get time(): Millis {
    return this.#playhead.time;
  }

  /** True if the user can travel to a moment. The beginning of a long run is dropped. */
  isKept(seq: number): boolean {
    const { start, count } = this.#options.history;
    return seq >= start.seq && seq <= count;
  }

  timeAt(seq: number): Millis {
    return this.#options.history.timeAt(seq);
  }

  /** A time as the panel shows it. */
  timeText(time: Millis): string {
    return momentTime(this.#options.source(), time);
  }

  get selection(): Selection | null {
    return this.#selection;
  }

  /** Makes the page select something, as if the user had. */
  select(selection: Selection): void {
    this.#selection = selection;
    this.#isSelectionNew = true;
    this.reset();
  }

  /** The values of Figure 2 for a node at the moment shown, as text; undefined if the node is unknown. */
  textOf(node: NodeId): string | undefined {
    const moment = this.#options.history.moment(this.seq);
    if (this.#members(moment).every(({ id }) => id !== node)) return undefined;
    return nodeText(this.#node(node, moment), this.#format);
  }

  /** The whole command at an index, at the moment shown. If logs differ, it is from the entry that counts. */
  commandAt(index: LogIndex): string | undefined {
    const moment = this.#options.history.moment(this.seq);
    const entry = authoritativeEntryLookup(moment)(index);
    if (entry?.kind !== "command") return entry && entryText(entry, this.#format);
    return commandText(entry.command, Infinity);
  }

  /** Handles a request from the panel. Returns what the extension must still do, or a refusal. */
  request(raw: unknown): PanelUpdate | RunCommandRequest | ShowRunRequest | undefined {
    const request = decodePanelRequest(raw);
    if (request === undefined) {
      return { kind: "refused", text: "This panel is out of date. Reopen it." };
    }
    switch (request.kind) {
      case "ready":
        this.reset();
        return undefined;
      case "seek":
        this.seek(request.seq);
        return undefined;
      case "explain":
        this.#explain(request.seq, request.travels);
        return undefined;
      case "seekTime":
        this.#seekTime(request.time);
        return undefined;
      case "predict":
        if (!this.beats.guess(request.choice)) return undefined;
        return { kind: "run", command: "playOrPause", target: {} };
      case "visit":
      case "showRun":
        return request;
      case "run": {
        const { kind, command, ...target } = request;
        return { kind, command, target };
      }
      case "look":
        this.#window = { first: request.first, columns: request.columns };
        return undefined;
      case "select":
        this.#selection = request.selection;
        this.#isSelectionNew = false;
        return undefined;
      case "inspect":
        this.#inspected = { kind: "node", node: request.node };
        return undefined;
      case "openEpisode":
        this.#episodes.setOpen(request.seq, request.isOpen);
        if (
          request.isOpen &&
          request.seq <= this.seq &&
          isRestart(request.seq, this.#options.history)
        )
          this.select({ kind: "restart", seq: request.seq });
        return undefined;
      case "choosePrints":
        this.#prints.setFilter(request.choice);
        return undefined;
      case "lookAtLanes":
        this.#prints.setLaneRange(request.from, request.to);
        return undefined;
      case "chooseVariable":
        this.#variable = request.name;
        return undefined;
      case "removeBookmark":
        this.bookmarks.remove(request.seq);
        return undefined;
      case "toRule": {
        const seq = this.#options.history.nextFiringOf(request.rule, this.seq);
        if (seq !== undefined) this.seek(seq);
        return undefined;
      }
      // These do not depend on the run, so the panel handles them and not its session.
      case "cancelEntries":
      case "preferDetails":
      case "showDetails":
      case "answered":
      case "attention":
      case "focus":
      case "point":
      case "watchFutures":
        return undefined;
      default:
        return unreachable(request);
    }
  }

  /** The panel has lost everything, so the next update is the whole picture. */
  reset(): void {
    this.#lastSentMoment = undefined;
  }

  /** Travels to the moment after `seq` events, at a time before the next one. The last moment is live. */
  seek(seq: number, time?: Millis): void {
    this.#playhead.seek(seq, time);
  }

  /** Shows where the debugger is, and selects its node at a new stop. Undefined when the debugger has ended. */
  followDebugger(debugging: DebuggingPicture | undefined): void {
    const node = debugging?.stop === this.#debugging?.stop ? null : (debugging?.node ?? null);
    if (node !== null) this.#selection = { kind: "node", node };
    this.#debugging = debugging;
  }

  /** Selects the restart before `seq`, or the message that caused that event. Only the moment itself can explain another cause. */
  #explain(seq: number, travels: boolean): void {
    const { history } = this.#options;
    const id = history.messageBehind(seq);
    const cause: Selection | false =
      id === undefined
        ? isRestart(seq, history) && { kind: "restart", seq }
        : { kind: "message", id };
    if (travels || cause === false || seq > this.seq) this.seek(seq);
    if (cause !== false) this.select(cause);
  }

  /** The timeline ends at the next question. Its end must not lead past it, to later events of the same time. */
  #seekTime(time: Millis): void {
    const next = this.beats.horizon;
    if (next !== undefined && time >= next.time) this.seek(next.seq, next.time);
    else this.#playhead.seekTime(time);
  }

  goLive(): void {
    this.#playhead.goLive();
  }

  /** Travels to the next or the previous event, of whatever kind. */
  step(direction: 1 | -1): void {
    this.seek(this.seq + direction);
    this.#stepEnd = { seq: this.seq, news: this.seq };
  }

  /** Travels to the next or the previous moment at which a user's Step ends. */
  stepWhole(direction: 1 | -1): void {
    const { seq, horizon = Infinity } = this;
    const end = (direction === 1 ? stepEndAfter : stepEndBefore)(seq, this.#options.history);
    // A step must not pass a question.
    this.seek(seq < horizon ? Math.min(end, horizon) : end);
    this.noteStepEnd();
  }

  /**
   * A whole step has led to the moment shown, so the panel names its news, also if that moment is live. Its last event
   * may be only a heartbeat that was due meanwhile.
   */
  noteStepEnd(): void {
    const { seq } = this;
    const { history } = this.#options;
    // A pause and a resume have lines, too, but are no news.
    const newest = beforeClockEvents(
      this.#events.newest(beforeClockEvents(seq, history)) ?? 0,
      history,
    );
    const isOfStep = newest > stepEndBefore(seq, history);
    this.#stepEnd = { seq, news: isOfStep ? newest : seq };
  }

  /** Travels to the next or the previous moment that is marked on the timeline. */
  jump(direction: 1 | -1): void {
    const { history } = this.#options;
    const end = direction === 1 ? history.count : history.start.seq;
    this.seek(history.nextMarkSeq(this.seq, direction) ?? end);
  }

  /**
   * Starts or stops playing the past, up to the next beat. At a question, this skips it. Returns false if the
   * panel is live and has no past to play.
   */
  playOrPause(): boolean {
    if (this.isPlaying || !this.beats.play()) return this.#playhead.playOrPause(this.#firstBeat);
    this.#notifyEnd();
    return true;
  }

  /** A lesson that starts again stops at its first beat. */
  get #firstBeat(): Beat | null {
    return this.seq === this.#options.history.count ? (this.#options.beats?.[0] ?? null) : null;
  }

  /** Plays to the next beat, or jumps there if the run is on its way. */
  nextBeat(): void {
    const before = this.beats.at;
    this.beats.next();
    if (this.beats.at !== before) this.#notifyEnd();
  }

  /** How fast a past is played, compared to real time. */
  get speed(): number {
    return this.#playhead.speed;
  }

  setSpeed(speed: number): void {
    this.#playhead.setSpeed(speed);
  }

  /** Plays from the shown moment to the moment `until`, then stops. */
  playTo(until: number, speed: number): void {
    this.#playhead.playTo({ seq: until }, speed);
  }

  /** Moves a played past on by this much real time. */
  tick(realMillis: number): void {
    if (!this.isPlaying) return;
    this.#playhead.tick(realMillis);
    this.#notifyEnd();
  }

  #notifyEnd(): void {
    if (this.seq === this.#options.history.count) this.#options.playedToEnd?.();
  }

  /** The first update for a new panel, at this moment or at another time. This session does not change. */
  opened(time?: Millis): Extract<PanelUpdate, { readonly kind: "opened" }> {
    const other = new PanelSession({ ...this.#options, beats: [] });
    other.#window = this.#window;
    if (time !== undefined) other.#playhead.seekTime(time);
    else if (this.isPast) other.seek(this.seq);
    const update = other.nextUpdate();
    invariant(update?.kind === "opened", "whoever was told nothing is told everything");
    return update;
  }

  /** The next update for the panel; undefined if nothing has changed. */
  nextUpdate(): PanelUpdate | undefined {
    const next = this.beats.horizon;
    if (next !== this.#lastHorizon) this.reset();
    this.#lastHorizon = next;
    const update = this.#update();
    if (update === undefined || next === undefined) return update;
    return withoutFuture(update, next);
  }

  #update(): PanelUpdate | undefined {
    const { history } = this.#options;
    this.#playhead.clampToHistory();
    const moment = history.moment(this.seq);
    const before = this.#lastSentMoment;
    const hasJumped = this.#jumps !== this.#playhead.jumps;
    this.#jumps = this.#playhead.jumps;
    this.#lastSentMoment = moment;
    // The timing becomes known with the first event. A `changed` update cannot carry it, so the
    // panel gets the whole picture again.
    if (before === undefined || before.timing !== moment.timing) {
      const picture = { ...this.#momentPicture(moment), timeline: this.#timeline.whole() };
      const selection = this.#isSelectionNew ? this.#selection : null;
      return { kind: "opened", run: this.#runId, picture, ...(selection && { selection }) };
    }
    if (hasJumped) {
      const timeline = this.#timeline.change();
      const picture = this.#momentPicture(moment);
      return { kind: "moved", picture, ...(timeline === undefined ? {} : { timeline }) };
    }
    const change = this.#change(before, moment);
    return Object.keys(change).length === 0 ? undefined : { kind: "changed", change };
  }

  /** The members of the cluster at a moment. */
  #members({ seq }: Moment): readonly Member[] {
    return this.#options.history.membersAt(seq, this.#options.members);
  }

  #node(id: NodeId, moment: Moment): NodePicture {
    return nodePicture(id, moment, this.#format, this.#options.source(), this.#options.history);
  }

  #momentPicture(moment: Moment): MomentPicture {
    const { history } = this.#options;
    const { isPast, time } = this.#playhead;
    this.#findingCount = history.findings.length;
    // The prints go between these lines, so the lines are made first.
    const events = this.#events.whole(moment.seq, isPast);
    return {
      ...this.#sent.record(this.#smallParts(moment)),
      timing: moment.timing ?? paperTiming,
      nodes: this.#members(moment).map(({ id }) => this.#node(id, moment)),
      flights: this.#flights.whole(moment, time),
      // In the past, the lanes also show messages that were sent later.
      messages: this.#flights.around(time, isPast ? history.count : moment.seq),
      events,
      ...this.#episodes.whole(),
      findings: findingLines(history.findings, this.#format),
    };
  }

  #change(before: Moment, moment: Moment): PictureChange {
    const { history } = this.#options;
    const { isPast, time } = this.#playhead;
    const known = this.#members(before);
    const nodes = this.#members(moment)
      .filter((member) => !known.includes(member) || hasNodeChanged(member.id, before, moment))
      .map(({ id }) => this.#node(id, moment));
    const events = this.#events.change(moment.seq, isPast);
    const timeline = this.#timeline.change();
    const hasFindings = this.#findingCount !== history.findings.length;
    this.#findingCount = history.findings.length;
    return {
      ...this.#sent.changes(this.#smallParts(moment)),
      ...this.#flights.change(moment, time),
      ...this.#episodes.change(),
      ...(nodes.length === 0 ? {} : { nodes }),
      ...(timeline === undefined ? {} : { timeline }),
      ...(events.length === 0 ? {} : { events }),
      ...(hasFindings ? { findings: findingLines(history.findings, this.#format) } : {}),
    };
  }

  #smallParts(moment: Moment): SmallParts {
    const { source, guided = (own) => own, runs } = this.#options;
    const members = this.#members(moment);
    const { hasPrints } = traitsOf(source());
    const aids = this.#aids.at(moment, this.#selection);
    const unstored = this.#options.history.clientNotes.findLast(({ kind }) => kind === "notStored");
    return {
      ...aids,
      ...(unstored && { unstored: { id: unstored.id, command: unstored.command } }),
      forecast: this.#forecast(aids.forecast),
      source: { ...source(), ...(this.#debugging && { debugging: this.#debugging }) },
      members,
      facts: this.#facts(moment, members),
      clock: this.#playhead.clock(moment),
      cutLinks: cutLinksAmong(members, moment.view),
      disturbances: moment.view.disturbances,
      logTable: logTablePicture(moment, members, this.#window, this.#format),
      termColours: this.#options.history.termColoursAt(moment),
      plan: planText(this.#options.history, moment, this.#format),
      event: this.#event(),
      reason: this.#reason(),
      prints: hasPrints ? this.#prints.picture(moment.seq, this.#events.listed) : null,
      printMarks: this.#prints.marks(),
      detail: this.#detail(moment),
      beat: guided(this.beats.picture()),
      runs: this.#runs.pictures(runs?.() ?? []),
    };
  }

  #facts(moment: Moment, members: readonly Member[]): PanelPicture["facts"] {
    const { history, source } = this.#options;
    const furthest = areFatesCertain(source(), history)
      ? history.episodesAt(moment.seq).furthest
      : null;
    return clusterFacts(
      moment,
      members.map(({ id }) => id),
      furthest,
    );
  }

  #forecast(forecast: PanelPicture["forecast"]): PanelPicture["forecast"] {
    // The forecast would answer the question.
    if (this.isAsking) return { ...forecast, lines: [] };
    // A log does not show which nodes are up, or all votes that have arrived.
    if (!traitsOf(this.#options.source()).areRolesKnown) return { ...forecast, lines: [] };
    if (!isScriptDriven(this.#options.source())) return forecast;
    // A line with a time rests on a timer, or on a message that the script may never deliver.
    return { ...forecast, lines: forecast.lines.filter(({ at }) => at === null) };
  }

  /** Only for a past that stands still, or after a step. The list lacks routine events, so the panel gets this one apart. */
  #event(): PanelPicture["event"] {
    const news = this.#stepEnd?.seq === this.seq ? this.#stepEnd.news : undefined;
    if (this.isPast) return this.isPlaying ? null : this.#events.at(news ?? this.seq);
    const { history, source } = this.#options;
    const hasStepped = news !== undefined && source().state === "paused";
    return hasStepped ? this.#events.at(beforeClockEvents(news, history)) : null;
  }

  /** Only for a past that stands still, because nobody can read sentences that pass by. Not at a question. */
  #reason(): PanelPicture["reason"] {
    if (!this.isPast || this.isPlaying || this.isAsking) return null;
    const seq = this.#events.newest(this.seq);
    if (seq === undefined) return null;
    const { history } = this.#options;
    const details = history.findings
      .filter(({ at }) => at.seq + 1 === seq)
      .flatMap(({ details: text = "" }) =>
        text === "" ? [] : [{ text: replaceIdsWithNames(text, this.#format), section: "" }],
      );
    const why = [...details, ...stepTexts(history.stepBehind(seq), this.#format)];
    return why.length === 0 ? null : { seq, why };
  }

  #detail(moment: Moment): PanelPicture["detail"] {
    const { history } = this.#options;
    const members = this.#members(moment);
    const shown = this.#selection ?? this.#inspected;
    const detail = selectionDetail(shown, moment, {
      history,
      members,
      format: this.#format,
      variable: this.#variable,
    });
    if (detail?.kind === "node" && this.isAsking) {
      const { could: _, isElectable: __, whyRole: ___, ...rest } = detail;
      return { ...rest, electability: "" };
    }
    if ((detail?.kind !== "entry" && detail?.kind !== "restart") || !this.isAsking) return detail;
    const text = "Answer or skip the question first. The reason would give it away.";
    return {
      ...detail,
      why: [{ text, section: "" }],
      ...(detail.kind === "restart" && { lost: [] }),
    };
  }
}
