import type { ClusterView } from "../../trace/index.ts";
import type { Lab, LabState } from "./lab.ts";
import { kindOfOtherRun, type OtherRunKind } from "./other-run.ts";
import type { Panel } from "./panel.ts";
import { runsRaftos } from "./running-cluster.ts";
import { selectedNode } from "./selected.ts";

/** The values that the `when` clauses of package.json read. `panel` is undefined until it is loaded. */
export function currentContextKeys(lab: Lab, panel: Panel | undefined, hadRun: boolean) {
  const session = panel?.session;
  const { view, latestStarted: own } = lab;
  const selected = selectedNode(session);
  const node =
    selected === null
      ? undefined
      : panel?.run?.history.moment(session?.seq ?? 0).view.nodes.get(selected);
  return computeContextKeys(lab.state.kind, view, {
    hasFiles: lab.latest !== undefined,
    isOwnProgram: lab.latest?.isOwnProgram ?? false,
    isRaftos: lab.latest !== undefined && runsRaftos(lab.latest),
    hasFocus: panel?.hasFocus ?? false,
    hasRun: session !== undefined,
    hadRun,
    hasBookmarks: (session?.bookmarks.items.length ?? 0) > 0,
    hasBeats: panel?.hasBeats ?? false,
    hidesCluster: panel !== undefined && own !== undefined && panel.run !== own.run,
    isPast: session?.isPast ?? false,
    isNodeDown: node !== undefined && node.life.kind !== "running",
    otherRun: panel === undefined ? null : kindOfOtherRun(panel),
    isSimulated: lab.front !== undefined,
  });
}

/** The other facts on which commands depend, apart from the running cluster. */
interface PanelContexts {
  /** True if a cluster runs or ran here, so that its files can be opened. */
  readonly hasFiles: boolean;
  readonly hasFocus: boolean;
  readonly hasRun: boolean;
  /** True if the panel has ever had a run to show. A view that appeared with the first run stays. */
  readonly hadRun: boolean;
  readonly hasBookmarks: boolean;
  readonly hasBeats: boolean;
  /** True if the panel shows another run in place of the user's own cluster. */
  readonly hidesCluster?: boolean;
  readonly isPast: boolean;
  readonly isNodeDown: boolean;
  /** The kind of run that the panel shows in place of the lab's cluster; null if it shows the cluster. */
  readonly otherRun: OtherRunKind | null;
  /** Whether a simulated cluster is in front of the lab's own. */
  readonly isSimulated: boolean;
  /** Whether the cluster in front, or the last one, has a student's own nodes. */
  readonly isOwnProgram: boolean;
  /** Whether those nodes use raftos, which writes logs that we can open. */
  readonly isRaftos?: boolean;
}

export function computeContextKeys(
  state: LabState["kind"],
  view: ClusterView | undefined,
  panel: PanelContexts = {
    hasFiles: false,
    hasFocus: false,
    hasRun: false,
    hadRun: false,
    hasBookmarks: false,
    hasBeats: false,
    isPast: false,
    isNodeDown: false,
    otherRun: null,
    isSimulated: false,
    isOwnProgram: false,
  },
) {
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
    "raftLab.panel.hasBeats": panel.hasBeats,
    "raftLab.panel.hidesCluster": panel.hidesCluster === true,
    "raftLab.panel.past": panel.isPast,
    "raftLab.panel.nodeIsDown": panel.isNodeDown,
    "raftLab.tour": panel.otherRun === "tour",
    "raftLab.scenario": panel.otherRun === "scenario",
    "raftLab.simulation": panel.isSimulated,
    "raftLab.ownNodes": panel.isOwnProgram,
    "raftLab.raftos": panel.isRaftos === true,
    "raftLab.savedRun": panel.otherRun === "run" || panel.otherRun === "recording",
  };
}

/** Whether a user has cut or disturbed a link. */
function hasFaults({ cutLinks, disturbances }: ClusterView): boolean {
  return cutLinks.size > 0 || disturbances.length > 0;
}
