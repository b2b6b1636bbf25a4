import type { PanelUpdate } from "../panel/index.ts";

export interface PictureRenderer {
  readonly draw: (request: PictureRequest) => DrawnPicture;
}

/** The nodes in a ring, the table of their logs, or a space-time diagram. */
export type PictureKind = "cluster" | "logs" | "time";

export interface PictureRequest {
  readonly kind: PictureKind;
  /** The panel at the moment to draw, as PanelSession tells it after `reset()`. */
  readonly opened: Extract<PanelUpdate, { readonly kind: "opened" }>;
  /** In CSS pixels. The height follows from what is drawn. */
  readonly width: number;
  /**
   * The part of the run that a space-time diagram shows. By default, it is the part that the panel
   * shows at first.
   *
   * The moment of `opened` should be the end of this part. The panel knows only the messages of the
   * 20 seconds before that moment. If the part is longer, the diagram has lanes but no messages.
   */
  readonly span?: { readonly from: number; readonly to: number };
  /** The text alternative. */
  readonly title: string;
}

/** An SVG that needs no style sheet, no script and no other file. */
export interface DrawnPicture {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}
