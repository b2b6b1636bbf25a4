import { html as template, nothing, render } from "lit";
import { termColourStyle } from "../../../frame/view/index.ts";
import { minutesText } from "../../../wording/index.ts";
import { html } from "../../drawing/view/html.ts";
import type { EpisodeRow } from "../../protocol/protocol.ts";
import { withCould } from "../../drawing/view/could.ts";

/** The row of an episode. It stays the same element while its words change, and so keeps the focus. */
export function episodeButton({ seq }: EpisodeRow): HTMLElement {
  const button = html("div", "episode");
  button.setAttribute("role", "button");
  button.tabIndex = -1;
  button.dataset["episode"] = String(seq);
  return button;
}

/** If the headline has the sentence of the row, the row says `instead`. */
export function drawEpisode(
  button: HTMLElement,
  { seq, time, isOngoing, entry, text, section, lines, could, opensMessage }: EpisodeRow,
  instead: string | undefined,
): void {
  const isOpen = lines !== undefined;
  const title = entry === undefined ? text : `${entry.text} ${text}`;
  const expanded = seq < 0 || opensMessage ? null : String(isOpen);
  if (button.ariaExpanded !== expanded) button.ariaExpanded = expanded;
  if (button.title !== title) button.title = title;
  const chevron = opensMessage ? "mail" : isOpen ? "chevron-down" : "chevron-right";
  const shownTime = isOngoing ? "now" : minutesText(time);
  const chip =
    entry === undefined
      ? nothing
      : template`<span class="episode-entry ${entry.isCommitted ? "is-committed" : entry.isDoomed ? "is-doomed" : ""}" .style=${termColourStyle(entry.term)}>${entry.text}</span>`;
  render(
    template`<span class="episode-time">${shownTime}</span> 
      <span class="episode-text">${chip} ${instead ?? withCould(text, could)}</span> <span class="event-section">${section}</span>
      <i class="codicon codicon-${seq < 0 ? "blank" : chevron}" aria-hidden="true"></i>`,
    button,
  );
}
