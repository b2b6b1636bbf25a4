import type { ExtensionContext, LogOutputChannel } from "vscode";
import type { WorkspaceContexts } from "./workspace-contexts.ts";

/** What a feature gets at activation, before features.ts is loaded. */
export interface ActivationContext {
  readonly extension: ExtensionContext;
  readonly channel: LogOutputChannel;
  readonly inWorkspace: WorkspaceContexts;
  readonly areFeaturesLoaded: () => boolean;
}
