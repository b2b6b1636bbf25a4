import type { CommandContext } from "../../../commands/index.ts";
import type { WebHost } from "../ui/host.ts";
import type { PanelInFrame } from "./panel.ts";
import type { Shell } from "./shell.ts";

/** The objects of the page that every feature works with. */
export interface WebContext extends CommandContext {
  readonly host: WebHost;
  readonly panel: PanelInFrame;
  readonly shell: Shell;
}
