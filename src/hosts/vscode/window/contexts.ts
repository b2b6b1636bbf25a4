import { commands, type Disposable } from "vscode";
import {
  kindOfOtherRun,
  selectedNode,
  type Lab,
  type LabState,
  type OtherRunKind,
} from "../../../commands/index.ts";
import type { ClusterView } from "../../../trace/index.ts";
import { contextKeys, type ContextKey } from "../ui/manifest.ts";
import type { ClusterPanel } from "./panel.ts";
import { Throttle } from "../ui/throttle.ts";

/** Sets the contexts from which VS Code decides which commands to show. */
export class Contexts implements Disposable {
  readonly #lab: Lab;
  readonly #throttle = new Throttle(50, () => this.#refresh());
  readonly #told = new Map<ContextKey, boolean>();
  /** Undefined until the panel is loaded. */
  #panel: ClusterPanel | undefined;
  #hadRun = false;

  constructor(lab: Lab) {
    this.#lab = lab;
    lab.onDidChange(() => this.#throttle.ask());
    lab.onDidHappen(({ what }) => {
      if (mattersTo.has(what.kind)) this.#throttle.ask();
    });
    // After a restart of the extension host, the window may still have the old contexts.
    this.#throttle.ask();
  }

  follow(panel: ClusterPanel): void {
    this.#panel = panel;
    panel.onDidChange(() => this.#throttle.ask());
  }

  dispose(): void {
    this.#throttle.dispose();
    this.#refresh();
  }

  #refresh(): void {
    const panel = this.#panel;
    const session = panel?.session;
    const { view } = this.#lab;
    const selected = selectedNode(session);
    const node = selected === null ? undefined : view?.nodes.get(selected);
    this.#hadRun ||= session !== undefined;
    const contexts = contextsOf(this.#lab.state.kind, view, {
      hasFiles: this.#lab.latest !== undefined,
      isOwnProgram: this.#lab.latest?.isOwnProgram ?? false,
      hasFocus: panel?.hasFocus ?? false,
      hasRun: session !== undefined,
      hadRun: this.#hadRun,
      hasBookmarks: (session?.bookmarks.items.length ?? 0) > 0,
      isPast: session?.isPast ?? false,
      isNodeDown: node !== undefined && node.life.kind !== "running",
      otherRun: panel === undefined ? null : kindOfOtherRun(panel),
      isSimulated: this.#lab.front !== undefined,
    });
    for (const key of contextKeys) {
      if (this.#told.get(key) === contexts[key]) continue;
      this.#told.set(key, contexts[key]);
      void commands.executeCommand("setContext", key, contexts[key]);
    }
  }
}

/** The other facts on which commands depend, apart from the running cluster. */
export interface PanelContexts {
  /** True if a cluster runs or ran here, so that its files can be opened. */
  readonly hasFiles: boolean;
  readonly hasFocus: boolean;
  readonly hasRun: boolean;
  /** True if the panel has ever had a run to show. A view that appeared with the first run stays. */
  readonly hadRun: boolean;
  readonly hasBookmarks: boolean;
  readonly isPast: boolean;
  readonly isNodeDown: boolean;
  /** The kind of run that the panel shows in place of the lab's cluster; null if it shows the cluster. */
  readonly otherRun: OtherRunKind | null;
  /** Whether a simulated cluster is in front of the lab's own. */
  readonly isSimulated: boolean;
  /** Whether the cluster in front, or the last one, has a student's own nodes. */
  readonly isOwnProgram: boolean;
}

export function contextsOf(
  state: LabState["kind"],
  view: ClusterView | undefined,
  panel: PanelContexts = {
    hasFiles: false,
    hasFocus: false,
    hasRun: false,
    hadRun: false,
    hasBookmarks: false,
    isPast: false,
    isNodeDown: false,
    otherRun: null,
    isSimulated: false,
    isOwnProgram: false,
  },
): Readonly<Record<ContextKey, boolean>> {
  const lives = [...(view?.nodes.values() ?? [])].map(({ life }) => life.kind);
  return {
    // While a cluster stops, no other can be started.
    "raftLab.busy": state === "starting" || state === "stopping",
    "raftLab.running": view !== undefined,
    "raftLab.paused": view?.paused ?? false,
    "raftLab.hasRunning": lives.includes("running"),
    "raftLab.hasCrashed": lives.some((life) => life !== "running"),
    "raftLab.hasFaults": view !== undefined && hasFaults(view),
    "raftLab.hasFiles": panel.hasFiles,
    "raftLab.panel.focused": panel.hasFocus,
    "raftLab.panel.hasRun": panel.hasRun,
    "raftLab.panel.hadRun": panel.hadRun,
    "raftLab.panel.hasBookmarks": panel.hasBookmarks,
    "raftLab.panel.past": panel.isPast,
    "raftLab.panel.nodeIsDown": panel.isNodeDown,
    "raftLab.tour": panel.otherRun === "tour",
    "raftLab.scenario": panel.otherRun === "scenario",
    "raftLab.simulation": panel.isSimulated,
    "raftLab.ownNodes": panel.isOwnProgram,
    "raftLab.savedRun": panel.otherRun === "run" || panel.otherRun === "recording",
  };
}

/** Whether a user has cut or disturbed a link. */
function hasFaults({ cutLinks, disturbances }: ClusterView): boolean {
  return cutLinks.size > 0 || disturbances.length > 0;
}

/** The kinds of events that can change a context. */
const mattersTo: ReadonlySet<string> = new Set([
  "started",
  "appeared",
  "crashed",
  "failed",
  "paused",
  "resumed",
  "nodeRemoved",
  "linkCut",
  "linkHealed",
  "partitioned",
  "allHealed",
  "disturbed",
]);
