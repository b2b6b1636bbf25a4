import { acceptDroppedFiles } from "./dropped-files.ts";
import { embeddedAssetText, embeddedScript, type FrameName } from "./embedded-assets.ts";
import { addStyles } from "./styles.ts";
import { showLoadFailure } from "./load-status.ts";

export interface FrameOptions {
  /** The name of the page's folder in `views`. */
  readonly name: FrameName;
  readonly title: string;
  /** Takes a request of the page. */
  readonly onMessage: (request: unknown) => void;
}

/** One of our pages in a frame. The page is the same as in a webview of VS Code, and gets the same interface. */
export class PageFrame {
  readonly element = document.createElement("iframe");
  /** Resolves with the page's document, once its script runs. */
  readonly loaded: Promise<Document>;

  /** The page loads when `element` is put into the document. */
  constructor({ name, title, onMessage }: FrameOptions) {
    this.element.title = title;
    this.element.srcdoc = `<!DOCTYPE html><html lang="en"><title></title>`;
    this.loaded = new Promise((resolve) => {
      this.element.addEventListener("load", () => {
        const page = this.element.contentDocument;
        // A sandbox without `allow-same-origin` keeps each frame apart from the page around it.
        if (page === null) return showLoadFailure();
        page.title = title;
        addStyles(page, embeddedAssetText(`${name}.css`));
        acceptDroppedFiles(page);
        let hasRun = false;
        connect(page, onMessage, () => (hasRun = true));
        const textContent = embeddedScript(name);
        page.body.append(Object.assign(page.createElement("script"), { textContent }));
        if (hasRun) resolve(page);
        else showLoadFailure();
      });
    });
  }

  /** An update before the page's request `ready` is lost, as in a webview. */
  post(update: object): void {
    const view = this.element.contentDocument?.defaultView;
    const data: unknown = view?.structuredClone(update);
    view?.dispatchEvent(new view.MessageEvent("message", { data, origin: view.origin }));
  }
}

function connect(
  { defaultView: view }: Document,
  onMessage: FrameOptions["onMessage"],
  connected: () => void,
): void {
  if (view === null) return;
  // Only `post` may update the page. The browser marks each message of another window as trusted.
  view.addEventListener("message", (event) => {
    if (event.isTrusted) event.stopImmediatePropagation();
  });
  const api = {
    // The page must have finished its step before it gets the response.
    postMessage: (request: unknown) => queueMicrotask(() => onMessage(structuredClone(request))),
    // A frame lives as long as the host, so it has nothing to restore.
    getState: () => undefined,
    setState: () => {},
  };
  const acquireVsCodeApi = () => {
    connected();
    return api;
  };
  Object.assign(view, { acquireVsCodeApi });
}
