import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { setTimeout } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import {
  createConnection,
  createProtocolConnection,
  FileChangeType,
  ProposedFeatures,
  StreamMessageReader,
  StreamMessageWriter,
  type CodeAction,
  type Diagnostic,
  type ProtocolConnection,
  type TextDocumentContentChangeEvent,
} from "vscode-languageserver/node";
import type { ServerFeatures } from "../../../../src/hosts/language-server/server-features.ts";
import type { LabTiming } from "../../../../src/hosts/language-server/lab-timing.ts";
import { serve } from "../../../../src/hosts/language-server/serve.ts";

/** Fast enough for tests, and slow enough for a machine that is shared. */
export const testTiming: LabTiming = {
  debounceMillis: 10,
  maxDelayMillis: 50,
  settleMillis: 400,
  quietMillis: 0,
  maxQuietWaitMillis: 0,
  poll: 600_000,
  eventTimeoutMillis: 0,
  lateEventTimeoutMillis: 0,
};

/** Something that ends the editor when it ends itself: a test or a measurement. */
export interface Endable {
  after(end: () => Promise<void>): void;
}

export interface Published {
  readonly uri: string;
  readonly diagnostics: readonly Diagnostic[];
}

/** An editor without a window: it talks to the server over streams in memory. */
export class TestEditor {
  readonly connection: ProtocolConnection;
  readonly published: Published[] = [];
  /** The errors that the server has reported. */
  readonly errors: string[] = [];
  readonly watched: string[] = [];
  /** The documents that the server has asked to load again. */
  readonly reloads: string[] = [];
  /** What the server has told the editor to ask for again. */
  readonly refreshes: string[] = [];
  readonly #versions = new Map<string, number>();

  private constructor(connection: ProtocolConnection) {
    this.connection = connection;
    connection.onNotification("textDocument/publishDiagnostics", (reported: Published) => {
      this.published.push(reported);
    });
    connection.onNotification("window/logMessage", ({ message }: { message: string }) => {
      this.errors.push(message);
    });
    connection.onNotification("raftLab/staleDocument", ({ uri }: { uri: string }) => {
      this.reloads.push(uri);
    });
    connection.onRequest("client/registerCapability", (asked: unknown) => {
      this.watched.push(JSON.stringify(asked));
    });
    connection.onRequest("client/unregisterCapability", () => {});
    for (const what of ["semanticTokens", "codeLens"])
      connection.onRequest(`workspace/${what}/refresh`, () => void this.refreshes.push(what));
    connection.onNotification("raftLab/highlightsChanged", () => {
      this.refreshes.push("highlights");
    });
  }

  static async open(
    test: Endable,
    timing: LabTiming = testTiming,
    features: ServerFeatures = {},
    roots: readonly string[] = [],
  ): Promise<TestEditor> {
    const there = new PassThrough();
    const back = new PassThrough();
    const server = createConnection(
      ProposedFeatures.all,
      new StreamMessageReader(there),
      new StreamMessageWriter(back),
    );
    serve(server, timing, features);
    server.listen();
    const connection = createProtocolConnection(
      new StreamMessageReader(back),
      new StreamMessageWriter(there),
    );
    const editor = new TestEditor(connection);
    connection.listen();
    await connection.sendRequest("initialize", {
      processId: null,
      rootUri: null,
      workspaceFolders: roots.map((uri) => ({ uri, name: "" })),
      capabilities: {
        textDocument: { hover: { contentFormat: ["markdown", "plaintext"] } },
        workspace: {
          didChangeWatchedFiles: { dynamicRegistration: true, relativePatternSupport: true },
          semanticTokens: { refreshSupport: true },
          codeLens: { refreshSupport: true },
        },
      },
    });
    await connection.sendNotification("initialized", {});
    test.after(async () => {
      await connection.sendRequest("shutdown");
      connection.dispose();
      server.dispose();
    });
    return editor;
  }

  async show(uri: string, text: string, languageId = "raft-log"): Promise<void> {
    this.#versions.set(uri, 1);
    await this.connection.sendNotification("textDocument/didOpen", {
      textDocument: { uri, languageId, version: 1, text },
    });
  }

  async change(uri: string, ...contentChanges: TextDocumentContentChangeEvent[]): Promise<void> {
    const version = (this.#versions.get(uri) ?? 0) + 1;
    this.#versions.set(uri, version);
    await this.connection.sendNotification("textDocument/didChange", {
      textDocument: { uri, version },
      contentChanges,
    });
  }

  async setDirty(uri: string, isDirty: boolean): Promise<void> {
    await this.connection.sendNotification("raftLab/dirtyState", { uri, isDirty });
  }

  async hide(uri: string): Promise<void> {
    await this.connection.sendNotification("textDocument/didClose", { textDocument: { uri } });
  }

  /** Tells the server that files changed on the disk, as the file watchers of an editor do. */
  async changedOnDisk(...uris: readonly string[]): Promise<void> {
    await this.connection.sendNotification("workspace/didChangeWatchedFiles", {
      changes: uris.map((uri) => ({ uri, type: FileChangeType.Changed })),
    });
  }

  ask<T>(method: string, uri: string, more: object = {}): Promise<T> {
    return this.connection.sendRequest<T>(method, { textDocument: { uri }, ...more });
  }

  /** The quick fixes for the first problem of this file. */
  quickFixes(uri: string): Promise<CodeAction[]> {
    const diagnostics = this.diagnostics(uri).slice(0, 1);
    return this.ask("textDocument/codeAction", uri, {
      range: diagnostics[0]?.range,
      context: { diagnostics },
    });
  }

  /** The problems that the editor now shows for this file. */
  diagnostics(uri: string): readonly Diagnostic[] {
    return this.published.findLast((each) => each.uri === uri)?.diagnostics ?? [];
  }

  codes(uri: string): readonly string[] {
    return this.diagnostics(uri).map(({ code }) => String(code));
  }

  /** Waits until the file has these codes, in order. */
  async hasCodes(uri: string, ...codes: readonly string[]): Promise<void> {
    await until(
      () => JSON.stringify(this.codes(uri)) === JSON.stringify(codes),
      () => `${uri} to have [${codes.join()}]; it has [${this.codes(uri).join()}]`,
    );
  }
}

export function uriOf(path: string): string {
  return pathToFileURL(path).href;
}

export async function until(holds: () => boolean, what: () => string): Promise<void> {
  const end = Date.now() + 30_000;
  while (!holds()) {
    assert(Date.now() < end, `waited in vain for ${what()}`);
    await setTimeout(5);
  }
}

/** Waits long enough for anything that could still come, to prove that nothing comes. */
export function waitUntilQuiet({
  maxDelayMillis,
  settleMillis,
}: LabTiming = testTiming): Promise<void> {
  return setTimeout(settleMillis + 4 * maxDelayMillis);
}

/** The text of a log, written as `1:x=1 2:x=2`: for each entry its term, and what it sets. */
export function log(notation: string): string {
  const entries = notation.split(" ").filter((entry) => entry !== "");
  return entries
    .map((entry) => {
      const [term = "", command = ""] = entry.split(":");
      const [name = "", value = ""] = command.split("=");
      return `{"term": ${term}, "command": {${command === "" ? "" : `"${name}": ${value}`}}}\n`;
    })
    .join("");
}
