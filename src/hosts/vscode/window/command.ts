import type { CommandId } from "../ui/manifest.ts";
import type { Parts } from "./parts.ts";

/**
 * Carries out a command. `raw` is its argument, which can be anything; api.ts tells the answers. `isByHand`
 * is true if a user called the command and may be looking at the panel.
 */
export type Command = (raw: unknown, parts: Parts, isByHand: boolean) => unknown;

/** The commands of one feature, by their ids. */
export type Commands = Partial<Record<CommandId, Command>>;
