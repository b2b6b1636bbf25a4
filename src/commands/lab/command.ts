import type { Host } from "../host/host.ts";
import type { Lab } from "./lab.ts";
import type { Panel } from "./panel.ts";

/** What every command works with. */
export interface CommandContext {
  readonly host: Host;
  readonly lab: Lab;
  readonly panel: Panel;
}

/**
 * Carries out a command. `raw` is its argument, which can be anything; command-results.ts has the results.
 * `isByHand` is true if a user called the command and may be looking at the panel: see `isInvokedByUser`.
 */
export type CommandHandler<Context = CommandContext> = (
  raw: unknown,
  context: Context,
  isByHand: boolean,
) => unknown;

/** Commands by their ids. */
export type CommandTable = Readonly<Record<`raftLab.${string}`, CommandHandler>>;
