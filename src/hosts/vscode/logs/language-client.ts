import { workspace } from "vscode";
import type { Disposable, TextDocument } from "vscode";
import type { CheckFolderResponse } from "../../../sources/node-files/index.ts";
import type { LanguageServer, ServerOptions } from "./node/language-client-entry.ts";
import { isMistakenForLog } from "../ui/document-start.ts";
import { notify, showOutputButton } from "../ui/notifications.ts";
import { isOurDocument } from "./our-documents.ts";

type ClientContext = Omit<ServerOptions, "onGone">;

/** The longest time that VS Code must wait for the server when it ends. */
const stopTimeoutMillis = 400;

/** The pause before a server that has crashed too often is started again. */
const restartDelayMillis = 60_000;

/**
 * Starts the language server, which reads the files of nodes. Its bundle is only loaded when the first such
 * file is opened, so users who open none pay nothing.
 */
export class LanguageClient implements Disposable {
  readonly #context: ClientContext;
  readonly #listeners: readonly Disposable[];
  /** The open documents of JSON that hold entries. A new server needs them again. */
  #jsonLogs: readonly TextDocument[] = [];
  readonly #load: (options: ServerOptions) => Promise<LanguageServer>;
  #server: Promise<LanguageServer> | undefined;
  #restartTimer: NodeJS.Timeout | undefined;
  #isClosed = false;
  /** True if the user has been told that the server crashes again and again. */
  #hasReportedFailure = false;

  constructor(context: ClientContext, load = loadServer) {
    this.#context = context;
    this.#load = load;
    this.#listeners = [
      workspace.onDidOpenTextDocument((document) => this.#startIfNeeded(document)),
      context.detection.onDidFindJson((document) => this.#addJson(document)),
    ];
    this.#startForOpenDocuments();
  }

  /** Resolves when the server is ready. */
  async ensureStarted(): Promise<void> {
    await this.#start();
  }

  /** Checks the files of this folder and shows what is found. */
  async checkFolder(uri: string): Promise<CheckFolderResponse> {
    const server = await this.#start();
    return server.checkFolder(uri);
  }

  /** Ends the server, if there is one, and starts another. */
  async restart(): Promise<void> {
    const old = this.#server;
    this.#server = undefined;
    this.#hasReportedFailure = false;
    await old?.then((server) => server.stop(stopTimeoutMillis)).catch(() => {});
    await this.#start();
  }

  /** Ends the server. */
  async close(): Promise<void> {
    this.dispose();
    const stopped = this.#server?.then((server) => server.stop(stopTimeoutMillis)).catch(() => {});
    // A server that does not respond in time ends by itself after VS Code has ended.
    const timeout = new Promise((resolve) => setTimeout(resolve, stopTimeoutMillis));
    if (stopped !== undefined) await Promise.race([stopped, timeout]);
  }

  dispose(): void {
    this.#isClosed = true;
    clearTimeout(this.#restartTimer);
    for (const listener of this.#listeners) listener.dispose();
  }

  #startForOpenDocuments(): void {
    for (const document of workspace.textDocuments) this.#startIfNeeded(document);
  }

  #addJson(document: TextDocument): void {
    this.#jsonLogs = [
      ...this.#jsonLogs.filter((each) => !each.isClosed && each !== document),
      document,
    ];
    this.#start().then(
      (server) => server.addJson(document),
      () => {},
    );
  }

  #startIfNeeded(document: TextDocument): void {
    if (this.#server !== undefined || !isOurDocument(document) || isMistakenForLog(document))
      return;
    // `#start` has written the error to the output. No notification: the user opened a file and did not ask
    // for a server.
    this.#start().catch(() => {});
  }

  #start(): Promise<LanguageServer> {
    clearTimeout(this.#restartTimer);
    if (this.#server !== undefined) return this.#server;
    const server = this.#load({
      ...this.#context,
      onGone: () => {
        if (this.#server === server) this.#startLater();
      },
    }).catch((error: unknown) => {
      if (this.#server === server) this.#server = undefined;
      this.#context.channel.error(error instanceof Error ? error : String(error));
      throw error;
    });
    this.#server = server;
    server.then(
      (started) => this.#jsonLogs.forEach((each) => started.addJson(each)),
      () => {},
    );
    return server;
  }

  /**
   * Starts a new server when the next file is opened. For files that are open already, it starts one after
   * a pause.
   */
  #startLater(): void {
    if (this.#isClosed) return;
    this.#server = undefined;
    this.#restartTimer = setTimeout(() => this.#startForOpenDocuments(), restartDelayMillis);
    const text =
      "The Raft Lab language server crashed five times in a row. Node files are not checked until it restarts in a minute.";
    this.#context.channel.warn(text);
    if (this.#hasReportedFailure) return;
    this.#hasReportedFailure = true;
    const now = { label: "Start Now", command: "raftLab.restartLanguageServer" } as const;
    notify("warning", text, [now, showOutputButton()]);
  }
}

async function loadServer(options: ServerOptions): Promise<LanguageServer> {
  return (await import("./node/language-client-entry.ts")).startLanguageServer(options);
}
