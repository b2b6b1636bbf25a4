import type { PanelModel } from "../../model.ts";
import type { PanelRequest } from "../../protocol/decode-request.ts";

/** One part of the page. */
export interface View {
  readonly element: Element;
  /**
   * Called whenever the model or the time has changed. `time` is the cluster's, as DisplayClock
   * tells it.
   */
  draw(model: PanelModel, time: number): void;
}

export type Send = (request: PanelRequest) => void;

/** The functions that every view gets. */
export interface ViewContext {
  readonly send: Send;
  /** Selects something, in the page and at the host. */
  readonly select: (selection: PanelModel["selection"]) => void;
  /** Chooses several nodes together. An empty group ends the choice. */
  readonly choose: (group: PanelModel["group"]) => void;
}
