import type { CommandHandler } from "../../../commands/index.ts";
import type { CommandId } from "../ui/manifest.ts";
import type { Parts } from "./parts.ts";

/** A command that may need the parts of VS Code's window. */
export type WindowCommand = CommandHandler<Parts>;

/** The commands of one feature, by their ids. */
export type CommandHandlers = Partial<Record<CommandId, WindowCommand>>;
