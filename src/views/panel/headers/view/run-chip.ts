import { html, nothing, type TemplateResult } from "lit";
import { seedOf } from "../../../../trace/index.ts";
import { timeText } from "../../../wording/index.ts";
import type { Send } from "../../drawing/view/view.ts";
import type { PanelPicture, RunPicture } from "../../protocol/protocol.ts";

/** The chip that names the shown run, and its menu. */
export interface RunChip {
  readonly name: string;
  readonly icon: string;
  /** The run could be taken for the user's own cluster: it is simulated, or an earlier one. */
  readonly isMarked: boolean;
  /** The run is the user's own cluster. The panel usually shows that one, so it can do without its name. */
  readonly isOwn: boolean;
  /** What kind of run this is, the other runs, and the way out. */
  readonly groups: readonly unknown[];
}

/** Undefined if there is nothing to mistake the run for: it is the only one, and no simulation in VS Code. */
export function runChip({ runs, source }: PanelPicture, send: Send): RunChip | undefined {
  const shown = runs.find(({ isShown }) => isShown);
  const listed = runs.filter(({ isOfTour }) => isOfTour !== true);
  const seed = source.hasControl ? seedOf(source.about) : null;
  const isBranch = shown?.from != null;
  // The bar of the web page says that its cluster is simulated, and there is nothing else to return to.
  const isPlain = seed === null || document.body.classList.contains("in-browser");
  if (shown?.isOfTour === true || (listed.length < 2 && !isBranch && isPlain)) return undefined;
  const close = () => send({ kind: "run", command: "closeSimulation" });
  const about = isBranch
    ? [note(branchText(shown, runs)), changeItem(shown, send)]
    : seed === null
      ? []
      : [
          note(
            `It uses no files or ports. Seed ${seed} and the same actions always reproduce this run.`,
          ),
        ];
  const isSimulated = isBranch || (seed !== null && shown?.isOwnSimulation !== true);
  const isEarlier = !isSimulated && source.wayBack !== undefined;
  return {
    name: shown?.name ?? "Simulation",
    icon: isBranch ? "git-branch" : isSimulated ? "beaker" : isEarlier ? "history" : "pulse",
    isMarked: isSimulated || isEarlier,
    isOwn: !isSimulated && !isEarlier && source.hasControl,
    groups: [
      about,
      listed.length < 2 ? [] : listed.map((run) => runItem(run, send)),
      isSimulated ? [item("close", "Close Simulation", close)] : [],
    ].filter((group) => group.length > 0),
  };
}

function branchText({ from }: RunPicture, runs: PanelPicture["runs"]): string {
  const origin = runs.find(({ id }) => id === from?.id)?.name ?? "another run";
  return `Simulated: branched from ${origin} at ${timeText(from?.time ?? 0, 100)}.`;
}

/** Leads to the first action. */
function changeItem({ change }: RunPicture, send: Send): unknown {
  if (change === null) return nothing;
  const time = timeText(change.time, 100);
  const text = change.isOfPlan
    ? `The plan's first move at ${time}: ${change.text}.`
    : `Your change at ${time}: ${change.text}.`;
  return item("history", text, () => send({ kind: "seek", seq: change.seq }), "branch-change");
}

function runItem({ id, name, isShown, from, change }: RunPicture, send: Send) {
  const start = from === null ? "" : `from ${timeText(from.time, 100)}`;
  const since = change === null ? start : `${change.text} at ${timeText(change.time, 100)}`;
  return html`<button
    class="item run"
    role="menuitemradio"
    tabindex="-1"
    title=${since}
    aria-checked=${String(isShown)}
    @click=${() => send({ kind: "showRun", id })}
  >
    <i class=${`codicon codicon-${isShown ? "check" : "blank"}`} aria-hidden="true"></i
    ><b>${name}</b><span>${since}</span>
  </button>`;
}

function item(icon: string, text: string, run: () => void, look = ""): TemplateResult {
  return html`<button class="item ${look}" role="menuitem" tabindex="-1" @click=${run}>
    <i class=${`codicon codicon-${icon}`} aria-hidden="true"></i><span>${text}</span>
  </button>`;
}

function note(text: string): TemplateResult {
  return html`<p class="menu-note" role="menuitem" aria-disabled="true">${text}</p>`;
}
