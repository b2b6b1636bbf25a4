import { env, Uri, type LogOutputChannel, type Webview } from "vscode";
import { reportCommandFailure } from "./notifications.ts";
import { pageFocus } from "./page-focus.ts";
import { panelHtml } from "./panel-html.ts";

export interface WebviewPageOptions {
  /** The name of its folder in `views`, and of its script and style sheet in `dist`. */
  readonly name:
    | "panel"
    | "node-output"
    | "marks"
    | "report"
    | "checklist"
    | "practice"
    | "lab-answer";
  readonly title: string;
  /** Whether the page shows pictures from `data:` addresses. */
  readonly hasEmbeddedPictures?: boolean;
}

/** Shows one of our pages in a webview. It can load only our own files, and call no commands by links. */
export function showPage(
  webview: Webview,
  extensionUri: Uri,
  { name, ...page }: WebviewPageOptions,
): void {
  const at = (...path: readonly string[]) => Uri.joinPath(extensionUri, ...path);
  const uri = (...path: readonly string[]) => webview.asWebviewUri(at(...path)).toString();
  pageFocus.follow(webview);
  webview.options = {
    enableScripts: true,
    enableCommandUris: false,
    localResourceRoots: [at("dist")],
  };
  webview.html = panelHtml({
    script: uri("dist", `${name}.js`),
    styles: [uri("dist", "codicon.css"), uri("dist", `${name}.css`)],
    source: webview.cspSource,
    nonce: crypto.randomUUID().replaceAll("-", ""),
    ...page,
    language: env.language,
  });
}

/** Passes each request of a page to `handle`, and tells the user if that fails. Unknown requests are dropped. */
export function onPageRequest<Request>(
  webview: Webview,
  channel: LogOutputChannel,
  decode: (raw: unknown) => Request | undefined,
  handle: (request: Request) => void | Promise<void>,
): void {
  webview.onDidReceiveMessage(async (raw: unknown) => {
    const request = decode(raw);
    try {
      if (request !== undefined) await handle(request);
    } catch (error) {
      reportCommandFailure(error, channel);
    }
  });
}

/** Sends an update to the page in a tab or view. Resolves when the page has it, or will never get it. */
export async function postToPage(
  holder: { readonly webview: Webview } | undefined,
  update: object,
): Promise<void> {
  try {
    await holder?.webview.postMessage(update);
  } catch {
    // The page was closed meanwhile.
  }
}

/** The icon in the tab of a panel. */
export function panelIcon(extensionUri: Uri): { readonly light: Uri; readonly dark: Uri } {
  return {
    light: Uri.joinPath(extensionUri, "media", "panel-light.svg"),
    dark: Uri.joinPath(extensionUri, "media", "panel-dark.svg"),
  };
}
