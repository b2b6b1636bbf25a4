/** Entry of the bundle that is loaded when a file of a lab is first opened: it starts the server. */
import { join } from "node:path";
import { Range, type ExtensionContext, type LogOutputChannel, type TextDocument } from "vscode";
import {
  CloseAction,
  ErrorAction,
  LanguageClient,
  RevealOutputChannelOn,
  TransportKind,
  type ErrorHandler,
} from "vscode-languageclient/node";
import type { Lab } from "../../../../commands/index.ts";
import {
  checkFolderRequest,
  detectedLogNotification,
  extractFirstLookText,
  firstLookRequest,
  highlightsChangedNotification,
  highlightsRequest,
  oneClusterFoldersNotification,
  type CheckFolderParameters,
  type CheckFolderResponse,
  type FirstLookParameters,
  type Highlights,
  type HighlightsParameters,
} from "../../../../sources/node-files/index.ts";
import { CrashCounter } from "../crash-counter.ts";
import { Highlighter } from "../highlighter.ts";
import type { LogDetection } from "../log-detection.ts";
import { oneClusterFolders, registerCompareFolder } from "../one-cluster-folders.ts";
import { isOurDocument, ourDocumentSelector } from "../our-documents.ts";
import { JsonLogs } from "./json-logs.ts";
import { syncOpenLogsWithDisk } from "./sync-with-disk.ts";

/** A running language server. */
export interface LanguageServer {
  checkFolder(uri: string): Promise<CheckFolderResponse>;
  /** Has a document checked that keeps the language JSON. */
  addJson(document: TextDocument): void;
  /** Ends the server within `millis`. */
  stop(millis: number): Promise<void>;
}

export interface ServerOptions {
  readonly extension: ExtensionContext;
  readonly channel: LogOutputChannel;
  readonly lab: Lab;
  readonly detection: Pick<LogDetection, "isDetected" | "onDidFindJson">;
  /** Called when the server has crashed too often and is not started again. */
  readonly onGone: () => void;
}

/** Starts the server in a process of its own. Starts it again after a crash, unless it crashes too often. */
export async function startLanguageServer({
  extension,
  channel,
  lab,
  detection,
  onGone,
}: ServerOptions): Promise<LanguageServer> {
  const module = extension.asAbsolutePath(join("dist", "language-server.cjs"));
  const run = { module, transport: TransportKind.ipc };
  /** The logs whose language the user has not chosen. The server must learn that before it opens them. */
  const detected = new Set<string>();
  const client: LanguageClient = new LanguageClient(
    "raftLab",
    "Raft Lab",
    { run, debug: run },
    {
      documentSelector: ourDocumentSelector,
      outputChannel: channel,
      revealOutputChannelOn: RevealOutputChannelOn.Never,
      // A hover shows text from files, and a link in a file must not run a command.
      markdown: { isTrusted: false, supportHtml: false },
      errorHandler: errorHandler(() => {
        dispose();
        onGone();
      }),
      middleware: {
        async didOpen(document, next) {
          const look = firstLook(document);
          if (look !== null) await requestFirstLook(client, look);
          else if (detection.isDetected(document)) detected.add(document.uri.toString());
          if (look === null || !document.isClosed) return next(document);
          await requestFirstLook(client, { ...look, text: null });
        },
        // `didOpen` overtakes other notifications inside the client. Only here is their order final.
        sendNotification(type, next, parameters) {
          // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- it is the connection's own method
          const send = next as (method: string, parameters: unknown) => Promise<void>;
          // A server that has crashed gets all documents again when it has restarted.
          for (const uri of detected) send(detectedLogNotification, { uri }).catch(() => {});
          detected.clear();
          return next(type, parameters);
        },
        async didChange(event, next) {
          await next(event);
          highlighter.refresh(event.document);
        },
      },
    },
  );
  const jsonLogs = new JsonLogs(client);
  const follower = syncOpenLogsWithDisk(
    client,
    (document) => isOurDocument(document, jsonLogs),
    channel,
  );
  const sendOneClusterFolders = (): void => {
    const folders = oneClusterFolders(extension.workspaceState);
    // A server that has crashed gets them again when it has restarted.
    if (client.isRunning())
      client.sendNotification(oneClusterFoldersNotification, { folders }).catch(() => {});
  };
  client.onDidChangeState(sendOneClusterFolders);
  const compareFolder = registerCompareFolder(extension.workspaceState, sendOneClusterFolders);
  const highlighter = new Highlighter(
    lab,
    async ({ uri }, intervals) => {
      if (!client.isRunning()) return null;
      const parameters: HighlightsParameters = { uri: uri.toString(), intervals };
      return await client
        .sendRequest<Highlights | null>(highlightsRequest, parameters)
        .catch((error: unknown) => {
          if (client.isRunning()) channel.error(String(error));
          return null;
        });
    },
    (document) => jsonLogs.has(document),
  );
  client.onNotification(highlightsChangedNotification, () => highlighter.refresh());
  // The next server registers the same command and the same lenses.
  const dispose = (): void => {
    follower.dispose();
    compareFolder.dispose();
    highlighter.dispose();
  };
  extension.subscriptions.push({ dispose });
  await client.start().catch((error: unknown) => {
    dispose();
    throw error;
  });
  return {
    checkFolder: (folder) =>
      client.sendRequest<CheckFolderResponse>(checkFolderRequest, {
        folder,
      } satisfies CheckFolderParameters),
    addJson(document) {
      jsonLogs.add(document);
      follower.send(document);
      highlighter.refresh(document);
    },
    stop(millis) {
      dispose();
      return client.stop(millis);
    },
  };
}

/**
 * The part of a long log that the server checks first; null if it gets the whole log at once. VS Code needs
 * about a second to hand over 50 MB, and the user would see nothing until then.
 */
function firstLook(document: TextDocument): FirstLookParameters | null {
  const { languageId, lineCount, uri } = document;
  if (languageId !== "raft-output") return null;
  const textOf = (from: number, to: number) => document.getText(new Range(from, 0, to, 0));
  const text = extractFirstLookText({ lineCount, textOf });
  return text === null ? null : { uri: uri.toString(), languageId, text };
}

/** Resolves when the server has checked the first look, but after a second at the latest. */
async function requestFirstLook(client: LanguageClient, look: FirstLookParameters): Promise<void> {
  const timeout = new Promise<void>((resolve) => setTimeout(resolve, 1_000));
  await Promise.race([client.sendRequest(firstLookRequest, look).catch(() => {}), timeout]);
}

/** How many messages in a row may fail before the connection counts as broken. */
const maxErrors = 3;

function errorHandler(onGone: () => void): ErrorHandler {
  const crashes = new CrashCounter();
  return {
    error(_error, _message, count) {
      if (count !== undefined && count <= maxErrors) return { action: ErrorAction.Continue };
      onGone();
      return { action: ErrorAction.Shutdown, handled: true };
    },
    closed() {
      if (!crashes.add(Date.now())) return { action: CloseAction.Restart, handled: true };
      onGone();
      return { action: CloseAction.DoNotRestart, handled: true };
    },
  };
}
