import { html, render } from "lit";
import type { ShownRun } from "../../../commands/index.ts";
import type { BarItem } from "../window/bar.ts";
import type { WebContext } from "../window/web-context.ts";
import { startDefaultSimulation, startSeededSimulation } from "../window/simulation.ts";
import { landingPicture } from "./landing-picture.ts";

/** With this seed, node1 is the only candidate. After these events, it has asked for votes. */
const landingCluster = { size: 3, seed: 7, events: 11 };

/** What a new visitor sees first: a running cluster in the simple picture, and the ways on. */
export class LandingPage {
  readonly #context: WebContext;
  #shown: ShownRun | undefined;

  constructor(context: WebContext, labButton: BarItem | undefined) {
    const { host, panel, shell } = context;
    this.#context = context;
    const button = (label: string, press: () => unknown, look = "") =>
      html`<button class="button ${look}" @click=${() => press()}>${label}</button>`;
    render(html`<h1>How servers agree, even when some fail</h1>`, shell.door.head);
    render(
      [
        button("Take the tour · 7 min", () => host.execute("raftLab.startTour"), "primary"),
        button("Play with a cluster", () => startDefaultSimulation(context)),
        button("Solve a puzzle", () => host.execute("raftLab.practise")),
        labButton && button("Do the lab", labButton.press),
      ],
      shell.door.ways,
    );
    shell.add({ area: "menu", label: "Front Page", icon: "home", press: () => this.open() });
    panel.onDidChange(() => this.#closeIfLeft());
    shell.onDidChange(() => this.#closeIfLeft());
  }

  async open(): Promise<void> {
    const { lab, panel, shell } = this.#context;
    await startSeededSimulation(landingCluster, this.#context);
    const shown = lab.runs.of(panel.run);
    if (shown === undefined) return;
    this.#shown = shown;
    const picture = () => landingPicture(shown.run);
    panel.setGuide(shown.run, { picture, visit: () => false, leaveRun: () => false });
    shell.showLandingPage(true);
  }

  /** The cluster ends with the landing page. Otherwise it would stay in the list of runs. */
  #closeIfLeft(): void {
    const { lab, panel, shell } = this.#context;
    const shown = this.#shown;
    if (shown === undefined || (panel.run === shown.run && shell.front === "panel")) return;
    this.#shown = undefined;
    shell.showLandingPage(false);
    if (lab.front === shown.running) return lab.closeFront();
    void shown.running?.stop();
    lab.runs.remove(shown);
  }
}
