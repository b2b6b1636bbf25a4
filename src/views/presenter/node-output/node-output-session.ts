import type { Member } from "../../../cluster/index.ts";
import type { History, Moment } from "../../../run/history/index.ts";
import { hasScriptEnded } from "../../../trace/index.ts";
import type {
  NodeOutputMetadata,
  NodeOutputRequest,
  NodeOutputUpdate,
  OutputNodeStatus,
} from "../../node-output/index.ts";
import { paperTiming } from "../../../raft/index.ts";
import { NodeOutputLines, type NodeOutputLinesOptions } from "./node-output-lines.ts";

export interface NodeOutputSessionOptions extends Pick<
  NodeOutputLinesOptions,
  "hasOwnLines" | "showsEnds"
> {
  readonly history: History;
  /** The members of the cluster before the first event. */
  readonly members: readonly Member[];
  /** Scripts of raftos get their folder only when they write their first file. */
  readonly hasFiles: () => boolean;
  /** True if the program may have printed, but the run does not have its prints. */
  readonly lacksPrints?: boolean;
  /** Says which run this is, if it is a simulation. That changes when the user starts a cluster. */
  readonly notice?: () => string | undefined;
}

/** The moment that the panel shows. */
export interface PanelMoment {
  readonly seq: number;
  readonly isPast: boolean;
}

/**
 * The page gets `usually` lines at once. New lines are added until it has `most` lines; then it
 * gets only the newest ones again.
 */
const lineLimits = { default: 600, max: 900 };

/**
 * The part of a run's node output that one page shows, and what that page has been sent. This class
 * uses neither VS Code nor the page itself.
 */
export class NodeOutputSession {
  readonly #options: NodeOutputSessionOptions;
  readonly #lines: NodeOutputLines;
  /** The numbers of the lines that the page has; null if it has none yet, or needs others. */
  #sent: { readonly from: number; readonly to: number } | null = null;
  /** The line in the middle of those that the page shows; null if the page follows the newest line. */
  #centreLine: number | null = null;
  #moment: number | null = null;
  #sentMetadataJson = "";

  constructor(options: NodeOutputSessionOptions) {
    this.#options = options;
    this.#lines = new NodeOutputLines(options.history, options.members, options);
  }

  /** Reads new events before the moment `horizon`, until `isPastDeadline` returns true. Returns true if all are read. */
  read(isPastDeadline: () => boolean, horizon?: number): boolean {
    return this.#lines.read(isPastDeadline, horizon);
  }

  /** Handles the requests that concern only this page. */
  onRequest(request: NodeOutputRequest): void {
    if (request.kind === "ready") this.reset();
    if (request.kind === "look") this.#centreOn(request.at);
    if (request.kind === "newest") this.#centreOn(null);
  }

  /** The page has lost everything, so the next update holds everything. */
  reset(): void {
    this.#sent = null;
  }

  /** The next update for the page; undefined if nothing has changed. */
  nextUpdate({ seq, isPast }: PanelMoment): NodeOutputUpdate | undefined {
    const moment = isPast ? seq : null;
    if (moment !== this.#moment) this.#revealMoment(moment);
    const sent = this.#sent;
    const lines = this.#lines;
    if (sent === null || (this.#centreLine === null && lines.end - sent.from > lineLimits.max)) {
      return this.#open(seq);
    }
    const to = this.#centreLine === null ? lines.end : sent.to;
    this.#sent = { from: sent.from, to };
    const metadata = this.#metadataAt(seq);
    const text = JSON.stringify(metadata);
    if (to === sent.to && text === this.#sentMetadataJson) return undefined;
    this.#sentMetadataJson = text;
    return { kind: "changed", metadata, lines: lines.between(sent.to, to) };
  }

  /** Makes sure that the page has the line of the shown moment. */
  #revealMoment(moment: number | null): void {
    this.#moment = moment;
    if (moment === null) {
      if (this.#centreLine !== null) this.#centreOn(null);
      return;
    }
    const now = this.#lines.after(moment) - 1;
    const isThere = this.#sent !== null && now >= this.#sent.from && now < this.#sent.to;
    if (!isThere && now >= this.#lines.start) this.#centreOn(now);
  }

  #centreOn(at: number | null): void {
    const isNewest = at === null || at + lineLimits.default / 2 >= this.#lines.end;
    this.#centreLine = isNewest ? null : at;
    this.#sent = null;
  }

  #open(seq: number): NodeOutputUpdate {
    const lines = this.#lines;
    const to = Math.min(lines.end, (this.#centreLine ?? lines.end) + lineLimits.default / 2);
    const from = Math.max(lines.start, to - lineLimits.default);
    this.#sent = { from, to };
    const metadata = this.#metadataAt(seq);
    this.#sentMetadataJson = JSON.stringify(metadata);
    const [found, before] = [lines.between(from, to), lines.lastBefore(from)];
    return { kind: "opened", metadata, lines: found, before };
  }

  #metadataAt(seq: number): NodeOutputMetadata {
    const { history, hasFiles, hasOwnLines = false, lacksPrints = false } = this.#options;
    const moment = history.moment(seq);
    const { heartbeatMillis } = moment.timing ?? paperTiming;
    const { from, to } = this.#sent ?? { from: 0, to: 0 };
    const notice = this.#options.notice?.();
    return {
      nodes: this.#members(seq, from, to).map((member) => nodeOf(member, moment)),
      moment: this.#moment,
      closeMillis: heartbeatMillis / 2,
      termColours: history.termColoursAt(moment),
      hasEarlier: from > this.#lines.start,
      hasLater: to < this.#lines.end,
      hasFiles: hasFiles(),
      ...(notice !== undefined && { notice }),
      ...(hasOwnLines && { prints: lacksPrints ? "unrecorded" : "recorded" }),
    };
  }

  /** The members of the cluster at a moment, and all other nodes that have a line among these. */
  #members(seq: number, from: number, to: number): readonly Member[] {
    const { history, members } = this.#options;
    const present = history.membersAt(seq, members);
    const others = new Set(this.#lines.between(from, to).map(({ node }) => node));
    for (const { id } of present) others.delete(id);
    const known = [...others].map(
      (id) => members.find((member) => member.id === id) ?? history.newcomer(id),
    );
    return [...present, ...known.filter((member) => member !== undefined)];
  }
}

function nodeOf({ id, name, address }: Member, { view }: Moment): OutputNodeStatus {
  const node = view.nodes.get(id);
  const what = node?.life.kind === "running" ? node.role : "down";
  return {
    id,
    name,
    address,
    what,
    term: node?.currentTerm ?? 0,
    ...(hasScriptEnded(node) && { isScriptEnd: true }),
  };
}
