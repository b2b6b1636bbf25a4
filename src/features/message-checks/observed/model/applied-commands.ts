import type { LogIndex } from "../../../../raft/index.ts";
import { wrongCommand, type LogMistake, type SuspectNode } from "./log-mistakes.ts";
import { createBoundedMap } from "./create-bounded-map.ts";

interface Applied {
  readonly command: string;
  /** The command of the node's rebuilt log, if that is another one. */
  readonly wrong?: { readonly wanted: string; readonly mistake: LogMistake };
}

/**
 * Compares the commands that nodes apply with their rebuilt logs. The tester may write a command in another
 * way than a request does. So a difference counts only if another node applies the very command of the log.
 */
export class AppliedCommands {
  /** The first command that was applied at each index. */
  readonly #first = createBoundedMap<LogIndex, Applied>();
  /** Whether any node has applied a command that reads like the one in its log. */
  #areAlike = false;

  /** `wanted` is the command that the node's rebuilt log has at this index, if we know it. */
  take(
    suspect: SuspectNode,
    index: LogIndex,
    command: string,
    wanted: string | undefined,
  ): LogMistake | undefined {
    this.#areAlike ||= wanted === command;
    const isWrong = wanted !== undefined && wanted !== command && this.#areAlike;
    const wrong = isWrong ? { wanted, mistake: wrongCommand(suspect, index, command) } : undefined;
    const first = this.#first.get(index);
    if (first === undefined) {
      this.#first.set(index, { command, ...(wrong && { wrong }) });
      return undefined;
    }
    if (first.wrong?.wanted === command) return first.wrong.mistake;
    return wrong?.wanted === first.command ? wrong.mistake : undefined;
  }
}
