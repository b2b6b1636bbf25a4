import type { CommandHandler } from "../../../commands/index.ts";
import type { CommandId } from "../ui/manifest.ts";
import type { Parts } from "./parts.ts";

/** A command that may need the parts of VS Code's window. */
export type Command = CommandHandler<Parts>;

/** The commands of one feature, by their ids. */
export type Commands = Partial<Record<CommandId, Command>>;
