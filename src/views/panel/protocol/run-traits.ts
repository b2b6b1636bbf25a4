import type { RunOrigin } from "../../../trace/index.ts";

/**
 * All that the views may ask about the kind of a run. Only its titles and headers read `about` itself. Whether events
 * are missing is `SourceInfo.isObserved`, because a saved run may not say its kind.
 */
export interface RunTraits {
  readonly areMessagesKnown: boolean;
  /** Whether the run shows every change of a node's role, term and life. */
  readonly areRolesKnown: boolean;
  /** Whether the run shows which nodes hold and have committed an entry. */
  readonly areCopiesKnown: boolean;
  /** We know a node's state only from its messages, and nothing of its disk. */
  readonly isReadFromMessages: boolean;
  /** Another program may give its empty entries a command, such as `NO-OP`. True if we know that it does not. */
  readonly hasPlainNoOps: boolean;
  /** The word that is true of every node that does not run. */
  readonly downWord: "crashed" | "down" | "stopped";
  /** Time passes so unevenly that Play goes from event to event, and the timeline shows the whole run. */
  readonly isStepped: boolean;
  /** The list of events begins without its details. A lesson, a test or a log may be about any line. */
  readonly hidesMinorEvents: boolean;
  readonly hasPrints: boolean;
  readonly hasNodeOutput: boolean;
  /** The nodes write the files of a lab while they run. */
  readonly hasNodeFiles: boolean;
  readonly hasClients: boolean;
  /** The nodes are processes of the user's project. We can start them again, but cannot look up their handlers. */
  readonly isOwnProject: boolean;
  /** The run is a seed in virtual time, so a debugger can run it again. */
  readonly isDebuggable: boolean;
  readonly isSimulated: boolean;
}

export function traitsOf({ about }: { readonly about: RunOrigin | null }): RunTraits {
  if (about?.kind === "recording" && about.seed !== undefined) return traitsByKind.virtualTime;
  if (about?.kind === "ownNodes" && about.wire === "raftos") return traitsByKind.raftos;
  return about === null ? plainRun : traitsByKind[about.kind];
}

const plainRun: RunTraits = {
  areMessagesKnown: true,
  areRolesKnown: true,
  areCopiesKnown: true,
  isReadFromMessages: false,
  hasPlainNoOps: false,
  downWord: "crashed",
  isStepped: false,
  hidesMinorEvents: false,
  hasPrints: false,
  hasNodeOutput: true,
  hasNodeFiles: false,
  hasClients: true,
  isOwnProject: false,
  isDebuggable: false,
  isSimulated: false,
};

const ownNodes: RunTraits = {
  ...plainRun,
  isReadFromMessages: true,
  hidesMinorEvents: true,
  hasPrints: true,
  isOwnProject: true,
};

const traitsByKind: Readonly<Record<RunOrigin["kind"] | "virtualTime" | "raftos", RunTraits>> = {
  live: { ...plainRun, hidesMinorEvents: true, hasNodeFiles: true },
  simulation: { ...plainRun, hidesMinorEvents: true, isSimulated: true },
  scenario: plainRun,
  recording: plainRun,
  virtualTime: { ...plainRun, hasPrints: true, isDebuggable: true },
  ownNodes,
  // A script may also end without an error.
  raftos: { ...ownNodes, hasPlainNoOps: true, downWord: "down", hasClients: false },
  logs: {
    ...plainRun,
    areMessagesKnown: false,
    areRolesKnown: false,
    areCopiesKnown: false,
    downWord: "stopped",
    isStepped: true,
    hasNodeOutput: false,
  },
};
