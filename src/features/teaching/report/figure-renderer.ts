import type { Member } from "../../../cluster/index.ts";
import type { DrawnPicture, PictureKind, PictureRequest } from "../../../views/pictures/index.ts";
import type { History } from "../../../run/history/index.ts";
import { invariant, unreachable, type Millis } from "../../../raft/index.ts";
import { PanelSession } from "../../../views/presenter/index.ts";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";
import { messageWindow, stoppedSource } from "../../../views/panel/index.ts";
import type { RunOrigin } from "../../../trace/index.ts";
import type { Figure } from "./model.ts";

export type DrawPicture = (request: PictureRequest) => DrawnPicture;

/** A picture that the report needs, and the moment that it shows. */
export interface PictureToDraw {
  readonly kind: PictureKind;
  readonly seq: number;
  readonly caption: string;
  /** A result of `shownSpan`. */
  readonly span?: PictureSpan;
}

export interface PictureSpan {
  readonly from: Millis;
  readonly to: Millis;
}

/**
 * Widths in CSS pixels: an A4 page without its margins, and a smaller one that is enough for a ring of few
 * nodes.
 */
const pageWidth = 660;
const ringWidth = 440;
const maxInSmallRing = 9;

function widthOf(kind: PictureKind, { picture }: PictureRequest["opened"]): number {
  // If links are cut, the parts of the network are drawn apart and need more room.
  const isSmall =
    kind === "cluster" && picture.members.length <= maxInSmallRing && picture.cutLinks.length === 0;
  return isSmall ? ringWidth : pageWidth;
}

/** At most this many entries fit beside each other on a page. */
const logTableColumns = 24;

/** Draws the figures of one run. */
export class FigureRenderer {
  readonly #options: FigureRendererOptions;

  constructor(options: FigureRendererOptions) {
    this.#options = options;
  }

  get history(): History {
    return this.#options.history;
  }

  /** The figures of another run in the same report. */
  of(run: Pick<FigureRendererOptions, "history" | "members">): FigureRenderer {
    return new FigureRenderer({ ...this.#options, ...run });
  }

  /** The part of a span that the picture of this moment shows. */
  shownSpan(span: PictureSpan, seq: number): PictureSpan {
    return seenSpan(span, this.#opened(seq));
  }

  draw({ kind, seq, caption, span }: PictureToDraw): Figure {
    const { draw } = this.#options;
    const opened = this.#opened(seq);
    const request = { kind, opened, width: widthOf(kind, opened), title: caption };
    const picture = draw(span === undefined ? request : { ...request, span });
    const alternative = alternativeOf(kind);
    return { kind: "figure", caption, alternative, picture };
  }

  /** What the panel shows at one moment of the run. */
  #opened(seq: number): PictureRequest["opened"] {
    const { history, members, about } = this.#options;
    const session = new PanelSession({
      history,
      members,
      source: () => ({ ...stoppedSource, ...(about && { about }) }),
    });
    session.request({ kind: "look", first: null, columns: logTableColumns });
    session.seek(seq);
    const update = session.nextUpdate();
    invariant(update?.kind === "opened", "a panel that knows nothing is told everything");
    if (this.#options.hasOnlyLogs !== true) return update;
    const { values: _, ...logTable } = update.picture.logTable;
    return { ...update, picture: { ...update.picture, logTable } };
  }
}

export interface FigureRendererOptions {
  readonly history: History;
  /** The members of the cluster before the first event. */
  readonly members: readonly Member[];
  readonly format: FormatContext;
  readonly draw: DrawPicture;
  /** Only for raftos scripts, whose nodes may be down without a crash. */
  readonly about?: RunOrigin | null;
  /** The run was made up from log files, so its state machines mean nothing. */
  readonly hasOnlyLogs?: boolean;
}

function alternativeOf(kind: PictureKind): string {
  switch (kind) {
    case "cluster":
      return "The nodes of the cluster, with the messages between them";
    case "logs":
      return "The logs of all nodes, one row per node";
    case "time":
      return "The messages between the nodes over time, one line per node";
    default:
      return unreachable(kind);
  }
}

/**
 * Shortens the time that a picture shows. The panel knows only the newest messages, so a picture that begins
 * earlier would lack some.
 */
function seenSpan({ from, to }: PictureSpan, { picture }: PictureRequest["opened"]): PictureSpan {
  const { messages } = picture;
  const [first] = messages;
  return {
    from:
      messages.length < messageWindow.limit || first === undefined
        ? from
        : Math.max(from, first.sent),
    to,
  };
}
