import { html, nothing, type TemplateResult } from "lit";
import type { Send } from "../../drawing/view/view.ts";
import { isRunInProgress, traitsOf, type PanelPicture } from "../../protocol/protocol.ts";
import { breakpoints } from "../../drawing/sizes.ts";
import { branchBreakpoints, hasWayBackInPlayer, isBranchShown } from "../toolbar-layout.ts";
import type { Tool } from "../toolbar-tools.ts";
import { toolButton, toolIcon } from "./tool-button.ts";
import { wayBackButton } from "./way-back-button.ts";

interface PlayerEndOptions {
  /** Only in the past. */
  readonly goLive: Tool | undefined;
  readonly width: number;
  readonly run: (tool: Tool) => void;
  readonly send: Send;
}

/** The end of the player says what kind of run this is, and has the ways back: to the present, and from a branch. */
export function playerEnd(picture: PanelPicture, options: PlayerEndOptions): TemplateResult {
  const { source } = picture;
  const { goLive, width, run, send } = options;
  const isBranch = isBranchShown(picture);
  const { isSimulated } = traitsOf(source);
  const isLive = !isSimulated && isRunInProgress(source);
  const word = source.state === "paused" ? "paused" : isLive ? "live" : undefined;
  const state = html`<span class="run-state">
    ${isSimulated ? html`<span class="simulated">simulated</span>` : nothing}
    ${word === undefined || goLive ? nothing : html`<span class="present">${word}</span>`}
  </span>`;
  if (!isBranch) {
    const button =
      goLive && toolButton({ ...goLive, label: width < breakpoints.tiny ? "" : goLive.title }, run);
    return html`<span class="player-end"
      >${button ?? (isRunInProgress(source) ? state : nothing)}</span
    >`;
  }
  // "Live" would be taken for the user's own cluster.
  const title = "Go to the End";
  const toEnd = goLive && toolButton({ ...goLive, icon: "arrow-right", title, label: "" }, run);
  const { wayBack } = source;
  const back =
    wayBack === undefined || !hasWayBackInPlayer(width)
      ? nothing
      : wayBackButton(
          wayBack,
          width < branchBreakpoints.backIcon ? toolIcon("discard") : wayBack.label,
          send,
        );
  const look = width < branchBreakpoints.tight ? "is-tight" : "";
  return html`<span class="player-end of-branch ${look}">${state}${toEnd}${back}</span>`;
}
