import {
  CodeLens,
  commands,
  Disposable,
  languages,
  Range,
  window,
  type TextDocument,
  type Uri,
  type WebviewPanel,
} from "vscode";
import type { CommandId } from "../ui/command-table.ts";
import { runEditorViewType, runFileExtension } from "../ui/manifest.ts";

const openRun: CommandId = "raftLab.openRun";

export function registerRunEditor(): Disposable {
  return Disposable.from(registerEditor(), registerLink());
}

/**
 * While a window loads, VS Code may open the file of a run as text, because it does not know our editor
 * yet. A user may also have chosen the text editor. So the text stays, with a link to the panel above it.
 */
function registerLink(): Disposable {
  return languages.registerCodeLensProvider(
    { scheme: "file", pattern: `**/*${runFileExtension}` },
    {
      provideCodeLenses: ({ uri }: TextDocument) => [
        new CodeLens(new Range(0, 0, 0, 0), {
          command: openRun,
          title: "Show This Run on the Cluster Panel",
          arguments: [uri],
        }),
      ],
    },
  );
}

/**
 * When the user opens the file of a run, the run is shown on the cluster panel, and the tab of the file
 * closes.
 */
function registerEditor(): Disposable {
  return window.registerCustomEditorProvider(runEditorViewType, {
    openCustomDocument: (uri) => ({ uri, dispose() {} }),
    resolveCustomEditor({ uri }, tab) {
      if (uri.scheme !== "file") {
        // This is an older version of a file, in a comparison. If this tab closed, the whole comparison
        // would close.
        tab.webview.html = "Only a file on disk can be opened as a run.";
        return;
      }
      void handOver(uri, tab);
    },
  });
}

/** This page sends a message as soon as VS Code shows it. The policy allows the script by its hash. */
const page = `<!DOCTYPE html>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'sha256-LtpjK9VrdNNmzqDWWQ9TZw0mjfH6WzMYqOfnJrMH3CU='">
<script>acquireVsCodeApi().postMessage(null)</script>`;

async function handOver(uri: Uri, tab: WebviewPanel): Promise<void> {
  const isShown = new Promise((resolve) => tab.webview.onDidReceiveMessage(resolve));
  tab.webview.options = { enableScripts: true };
  tab.webview.html = page;
  // VS Code 1.100 reports an error if the tab closes before its page is shown.
  await isShown;
  await commands.executeCommand(openRun, uri);
  tab.dispose();
}
