import type { CommandHandler } from "../../../commands/index.ts";
import type { CommandId } from "../ui/manifest.ts";
import type { WindowContext } from "./window-context.ts";

/** A command that may need the context of VS Code's window. */
export type WindowCommand = CommandHandler<WindowContext>;

/** The commands of one feature, by their ids. */
export type CommandHandlers = Partial<Record<CommandId, WindowCommand>>;
