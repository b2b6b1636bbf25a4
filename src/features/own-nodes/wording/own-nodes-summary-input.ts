import type { NodeId } from "../../../raft/index.ts";
import type { Finding, OwnNodesProgress } from "../../../rules/index.ts";
import type { ClientsSummary } from "../../../rules/linearizability/index.ts";
import type { Coverage } from "../../message-checks/index.ts";

/** An ended run of a student's own nodes, as far as its summary needs it. */
export interface OwnNodesSummaryInput {
  readonly wire: string;
  readonly members: readonly { readonly id: NodeId; readonly name: string }[];
  readonly findings: readonly Pick<
    Finding<{ readonly seq: number }>,
    "certainty" | "rule" | "at"
  >[];
  readonly hasLed: boolean;
  readonly result: {
    readonly messages: number;
    readonly coverage: Coverage;
    readonly progress: OwnNodesProgress;
    readonly silent: readonly NodeId[];
    readonly obstacle?: { readonly text: string; readonly isOfProgram: boolean } | undefined;
    readonly hasUnsentWrites: boolean;
    readonly hasOnlyGuessedWrites?: boolean;
    readonly handlerFailure?: string | undefined;
    readonly selfCall?: string | undefined;
    readonly hasLostTerm: boolean;
    readonly clients: ClientsSummary;
    readonly clientReading?:
      | {
          readonly problem?: string | undefined;
          readonly example?: string | undefined;
          readonly lines?: readonly string[] | undefined;
        }
      | undefined;
    readonly missing: readonly string[];
    readonly idle: readonly string[];
    readonly oldFiles?: number | undefined;
    readonly leaderlessSeconds?: number | undefined;
    readonly warnings: readonly {
      readonly kind: string;
      readonly node: NodeId | null;
      readonly text: string;
      readonly hasDied?: true;
      readonly isPlanned?: true;
    }[];
    readonly kept?:
      | {
          readonly folder: string | null;
          readonly files: number;
          readonly problems: readonly string[];
        }
      | undefined;
  };
  /** Missing if the user has only acted by hand. */
  readonly series?:
    | {
        readonly ending: string;
        readonly remarks: readonly string[];
        readonly aims?: readonly {
          readonly id: string;
          readonly text: string;
          readonly isReached: boolean;
        }[];
      }
    | undefined;
}

export function clientRequestCount({ result: { clients } }: OwnNodesSummaryInput): number {
  return clients.writes + clients.reads + clients.refused + clients.unanswered;
}
