import { env, Uri, type Webview } from "vscode";
import { panelHtml } from "./panel-html.ts";

export interface Page {
  /** The names of files in `dist`. */
  readonly script: string;
  readonly style: string;
  readonly title: string;
  /** Whether the page shows pictures from `data:` addresses. */
  readonly hasEmbeddedPictures?: boolean;
}

/** Shows one of our pages in a webview. It can load only our own files, and call no commands by links. */
export function showPage(
  webview: Webview,
  extensionUri: Uri,
  { script, style, ...page }: Page,
): void {
  const at = (...path: readonly string[]) => Uri.joinPath(extensionUri, ...path);
  const uri = (...path: readonly string[]) => webview.asWebviewUri(at(...path)).toString();
  webview.options = {
    enableScripts: true,
    enableCommandUris: false,
    localResourceRoots: [at("dist")],
  };
  webview.html = panelHtml({
    script: uri("dist", script),
    styles: [uri("dist", "codicon.css"), uri("dist", style)],
    source: webview.cspSource,
    nonce: crypto.randomUUID().replaceAll("-", ""),
    ...page,
    language: env.language,
  });
}

/** The icon in the tab of a panel. */
export function panelIcon(extensionUri: Uri): { readonly light: Uri; readonly dark: Uri } {
  return {
    light: Uri.joinPath(extensionUri, "media", "panel-light.svg"),
    dark: Uri.joinPath(extensionUri, "media", "panel-dark.svg"),
  };
}
