import type { OpenPuzzle } from "../../../commands/index.ts";
import type { RunOrigin } from "../../../trace/index.ts";
import type { CommandHandlers, WindowCommand } from "./command.ts";

/** What a feature adds to a window, once features.ts is loaded. */
export interface WindowFeature {
  readonly commands: CommandHandlers;
  /** Go to Code, by the kind of run on the panel. `default` is for all other runs, and for none. */
  readonly goToCode?: Readonly<Partial<Record<RunOrigin["kind"] | "default", WindowCommand>>>;
  readonly openPuzzle?: OpenPuzzle;
  /** Stops its work and saves its files, before VS Code ends. */
  close?(): Promise<void>;
}
