import { pathToFileURL } from "node:url";
import {
  CodeActionKind,
  CodeLensRefreshRequest,
  DidChangeWatchedFilesNotification,
  LSPErrorCodes,
  MarkupKind,
  ResponseError,
  TextDocuments,
  TextDocumentSyncKind,
  type CancellationToken,
  type CodeLens,
  type Connection,
  type InitializeParams,
  type InitializeResult,
  type Location,
  type Range,
  type SemanticTokens,
} from "vscode-languageserver";
import { TextDocument } from "vscode-languageserver-textdocument";
import {
  captionsOf,
  checkFolderRequest,
  detectedLogNotification,
  dirtyStateNotification,
  firstLookRequest,
  highlightsChangedNotification,
  highlightsRequest,
  oneClusterFoldersNotification,
  staleDocumentNotification,
  type DirtyState,
  type FirstLookParameters,
  type StaleDocument,
} from "../../sources/node-files/index.ts";
import type { FileKind } from "../../sources/file-text/index.ts";
import {
  decodeHighlightsParameters,
  documentHighlights,
  readableCommandHints,
} from "./document-highlights.ts";
import { documentHover } from "./document-hover.ts";
import type { ServerFeatures } from "./server-features.ts";
import type { LabTiming } from "./lab-timing.ts";
import { LabRegistry, type DocumentInLab, type EditorConnection } from "./lab-registry.ts";
import { isLinesFile, LinesFileDiagnostics } from "./other-logs/lines-file-diagnostics.ts";
import { linesFileName } from "../../sources/node-files/disk/index.ts";
import { TimeSlicer } from "../../platform/index.ts";
import { DiagnosticsPublisher } from "./diagnostics-publisher.ts";
import { codeActionsOf } from "./code-actions.ts";
import { hasChangedBelowEdits } from "./open-document.ts";
import { ScenarioDiagnostics } from "./scenario-diagnostics.ts";
import { ServedLenses } from "./served-lenses.ts";
import {
  SemanticTokenEncoder,
  semanticTokensLegend,
  toCodeLens,
  toFoldingRange,
  toHover,
  toLocation,
  toSymbol,
} from "./to-lsp.ts";

/** What the editor told about itself at the start. */
interface EditorCapabilities {
  readonly watches: boolean;
  readonly refreshesTokens: boolean;
  readonly refreshesLenses: boolean;
  readonly hoverFormat: MarkupKind;
  /** The folders that are open in the editor. */
  readonly roots: readonly string[];
}

/** What the editor has asked for, and so may have to ask for again after a check. */
interface Served {
  readonly lenses: ServedLenses;
  /** The documents with semantic tokens. By default, logs of entries have none. */
  readonly tokens: Set<string>;
}

/** Responds to an editor's requests about the files of labs. The caller must start the connection. */
export function serve(
  connection: Connection,
  timing: LabTiming,
  features: ServerFeatures = {},
): void {
  let abilities: EditorCapabilities = {
    watches: false,
    refreshesTokens: false,
    refreshesLenses: false,
    hoverFormat: MarkupKind.PlainText,
    roots: [],
  };
  const documents = new TextDocuments(TextDocument);
  const served: Served = {
    lenses: new ServedLenses((uri) => lensesOf(uri, labs, documents)),
    tokens: new Set(),
  };
  const editor = connectEditor(connection, documents, () => abilities, served);
  const labs = new LabRegistry(editor, timing);
  documents.onDidClose(({ document: { uri } }) => {
    served.lenses.forget(uri);
    served.tokens.delete(uri);
  });
  connection.onInitialize((parameters) => {
    abilities = editorCapabilitiesOf(parameters);
    return initializeResult;
  });
  connection.onShutdown(() => labs.close());
  followDocuments(connection, documents, labs, editor);
  registerRequestHandlers(
    { connection, labs, documents, served, abilities: () => abilities },
    features,
  );
}

function followDocuments(
  connection: Connection,
  documents: TextDocuments<TextDocument>,
  labs: LabRegistry,
  editor: ConnectedEditor,
): void {
  const scenarios = new ScenarioDiagnostics((uri, found) => editor.publish(uri, found));
  // This event also comes when a document is opened.
  documents.onDidChangeContent(({ document: { uri, languageId }, document }) => {
    editor.textChanged(uri);
    if (isLinesFile(uri)) editor.lines.validate(uri, document.getText());
    else if (languageId === scenarioLanguage) {
      scenarios.validate(document).catch((error: unknown) => editor.failed(error));
    } else labs.syncDocument(uri, document.getText(), fileKindByLanguage[languageId]);
  });
  connection.onRequest(firstLookRequest, async (raw: unknown) => {
    const look = decodeFirstLook(raw);
    if (look === undefined || documents.get(look.uri) !== undefined) return;
    if (look.text === null) return labs.removeDocument(look.uri);
    labs.syncDocument(look.uri, look.text, fileKindByLanguage[look.languageId]);
    await labs.find(look.uri)?.lab.checkNow();
  });
  connection.onNotification(dirtyStateNotification, (raw: unknown) => {
    const state = decodeDirtyState(raw);
    if (state !== undefined) labs.setDirty(state.uri, state.isDirty);
  });
  connection.onNotification(detectedLogNotification, (raw: unknown) => {
    if (typeof raw === "object" && raw !== null && "uri" in raw) labs.markDetected(String(raw.uri));
  });
  connection.onNotification(oneClusterFoldersNotification, (raw: unknown) => {
    const folders = typeof raw === "object" && raw !== null && "folders" in raw ? raw.folders : [];
    labs.setOneClusterFolders(Array.isArray(folders) ? folders.map(String) : []);
  });
  documents.onDidSave(({ document: { uri } }) => {
    const found = labs.find(uri);
    found?.lab.saved(found.file);
  });
  documents.onDidClose(({ document: { uri, languageId } }) => {
    if (isLinesFile(uri)) {
      editor.lines.close(uri);
      labs.changedOnDisk(uri);
    } else if (languageId === scenarioLanguage) scenarios.close(uri);
    else labs.removeDocument(uri);
  });
  documents.listen(connection);
  connection.onDidChangeWatchedFiles(({ changes }) => {
    for (const { uri } of changes) {
      // Clears the old mistakes, because the file may be deleted. If it exists, reading it reports them
      // again.
      if (isLinesFile(uri)) editor.lines.learned(uri, []);
      labs.changedOnDisk(uri);
    }
  });
}

interface Server {
  readonly connection: Connection;
  readonly labs: LabRegistry;
  readonly documents: TextDocuments<TextDocument>;
  readonly served: Served;
  readonly abilities: () => EditorCapabilities;
}

function registerRequestHandlers(
  { connection, labs, documents, served, abilities }: Server,
  features: ServerFeatures,
): void {
  /**
   * Responds to a request about a document's current text. If `respond` fails, logs the error and returns null.
   */
  const withDocument = async <T>(
    uri: string,
    token: CancellationToken,
    respond: (found: DocumentInLab) => T | Promise<T>,
  ): Promise<T | null> => {
    const found = labs.find(uri);
    if (found === undefined) return null;
    await found.lab.ready();
    if (token.isCancellationRequested) throw cancellation();
    // We know the text on disk, whose lines are not those of the edited text.
    if (found.lab.freshnessOf(found.file) === "conflict") return null;
    try {
      return await respond(found);
    } catch (error) {
      if (error instanceof ResponseError) throw error;
      connection.console.error(errorText(error));
      return null;
    }
  };
  connection.onHover(({ textDocument: { uri }, position }, token) =>
    withDocument(uri, token, async (found) => {
      const hover = await documentHover(found, position);
      return hover === null ? null : toHover(hover, abilities().hoverFormat, found.uriOf);
    }),
  );
  connection.onCodeAction(({ textDocument: { uri }, context }) => {
    const [found, document] = [labs.find(uri), documents.get(uri)];
    if (found === undefined || document === undefined) return null;
    return codeActionsOf(found, document, context.diagnostics).catch((error: unknown) => {
      connection.console.error(errorText(error));
      return null;
    });
  });
  connection.onDocumentSymbol(({ textDocument: { uri } }, token) =>
    withDocument(uri, token, ({ lab, file }) => lab.folder.outline(file).map(toSymbol)),
  );
  connection.onFoldingRanges(({ textDocument: { uri } }, token) =>
    withDocument(uri, token, ({ lab, file }) => lab.folder.folds(file).map(toFoldingRange)),
  );
  connection.onRequest(highlightsRequest, (raw: unknown) => {
    const asked = decodeHighlightsParameters(raw);
    if (asked === undefined) return null;
    const [found, document] = [labs.find(asked.uri), documents.get(asked.uri)];
    if (found === undefined || document === undefined) return null;
    return documentHighlights(
      found,
      document,
      fileKindByLanguage[document.languageId],
      asked.intervals,
    );
  });
  connection.onCodeLens(({ textDocument: { uri } }) => served.lenses.serve(uri));
  connection.languages.inlayHint.on(({ textDocument: { uri }, range }) => {
    const document = documents.get(uri);
    if (document === undefined || fileKindByLanguage[document.languageId] !== "log") return null;
    return readableCommandHints(document, { from: range.start.line, to: range.end.line + 1 });
  });
  /** Finds the call in the user's Go source that printed this line of a log. */
  const printAt = async (uri: string, line: number): Promise<Location | null> => {
    const document = documents.get(uri);
    if (document === undefined || fileKindByLanguage[document.languageId] !== "labLog") return null;
    const text = document.getText(wholeLine(line)).trimEnd();
    const print = (await features.findPrintCall?.(text, labs.sourcesOf(uri))) ?? null;
    return print && { uri: pathToFileURL(print.path).href, range: wholeLine(print.line) };
  };
  connection.onDefinition(({ textDocument: { uri }, position }, token) =>
    withDocument(uri, token, async ({ lab, file, uriOf }) => {
      const sameEntry = () => {
        const location = lab.folder.sameEntry(file, position);
        return location && toLocation(location, uriOf);
      };
      const known = sameEntry() ?? (await printAt(uri, position.line));
      if (known || !lab.folder.isAboutEntry(file, position)) return known;
      await lab.readyWithNodeFiles();
      return sameEntry();
    }),
  );
  connection.onImplementation(({ textDocument: { uri }, position }, token) =>
    withDocument(uri, token, () => printAt(uri, position.line)),
  );
  connection.onReferences(({ textDocument: { uri }, position }, token) =>
    withDocument(uri, token, async ({ lab, file, uriOf }) => {
      await lab.readyWithNodeFiles();
      return lab.folder.allLocations(file, position).map((location) => toLocation(location, uriOf));
    }),
  );
  const { semanticTokens } = connection.languages;
  semanticTokens.on(async ({ textDocument: { uri } }, token) => {
    served.tokens.add(uri);
    const respond = (found: DocumentInLab): Promise<SemanticTokens> =>
      tokensIn(found, { from: 0, to: Number.POSITIVE_INFINITY }, token, documents);
    return (await withDocument(uri, token, respond)) ?? { data: [] };
  });
  semanticTokens.onRange(async ({ textDocument: { uri }, range }, token) => {
    served.tokens.add(uri);
    const lines = { from: range.start.line, to: range.end.line + 1 };
    const respond = (found: DocumentInLab): Promise<SemanticTokens> =>
      tokensIn(found, lines, token, documents);
    return (await withDocument(uri, token, respond)) ?? { data: [] };
  });
  connection.onRequest(checkFolderRequest, (raw: unknown) => {
    const folder = decodeFolder(raw);
    return folder === undefined
      ? new ResponseError(LSPErrorCodes.RequestFailed, "no folder was named")
      : labs.check(folder);
  });
}

async function lensesOf(
  uri: string,
  labs: LabRegistry,
  documents: TextDocuments<TextDocument>,
): Promise<CodeLens[] | null> {
  const found = labs.find(uri);
  if (found === undefined) return null;
  const { lab, file } = found;
  await lab.ready();
  const hasFooter = fileKindByLanguage[documents.get(uri)?.languageId ?? ""] !== undefined;
  const captions = captionsOf(file, lab.folder.analysis(), hasFooter);
  // A status is that of the file on disk, and would be read as that of the edited text.
  const isEdited = hasChangedBelowEdits(lab.freshnessOf(file));
  const shown = isEdited ? captions.filter(({ isStatus }) => isStatus !== true) : captions;
  return shown.map((caption) => toCodeLens(caption, found));
}

function wholeLine(line: number): Range {
  return { start: { line, character: 0 }, end: { line: line + 1, character: 0 } };
}

/** How many lines of a document we can describe. The last line of a stale log is empty, but not on disk. */
function knownLines(
  { lab, file, uri }: DocumentInLab,
  documents: TextDocuments<TextDocument>,
): number {
  const count = documents.get(uri)?.lineCount ?? 0;
  return ["stale", "appended"].includes(lab.freshnessOf(file)) ? count - 1 : count;
}

const linesAtATime = 1_000;

/** Works in slices, because a file may be long. Stops if the request is cancelled or the file changes. */
async function tokensIn(
  found: DocumentInLab,
  { from, to }: { readonly from: number; readonly to: number },
  token: CancellationToken,
  documents: TextDocuments<TextDocument>,
): Promise<SemanticTokens> {
  const { lab, file, uri } = found;
  const document = documents.get(uri);
  const encoder = new SemanticTokenEncoder();
  const slicer = new TimeSlicer();
  const end = Math.min(to, knownLines(found, documents));
  for (let line = from; line < end; line += linesAtATime) {
    encoder.add(lab.folder.tokens(file, line, Math.min(line + linesAtATime, end)));
    const { version } = document ?? {};
    if (slicer.isOver) await slicer.rest();
    if (token.isCancellationRequested) throw cancellation();
    if (documents.get(uri)?.version !== version) {
      throw new ResponseError(LSPErrorCodes.ContentModified, "the document has changed");
    }
  }
  return { data: encoder.all };
}

interface ConnectedEditor extends EditorConnection {
  readonly lines: LinesFileDiagnostics;
  textChanged(uri: string): void;
}

function connectEditor(
  connection: Connection,
  documents: TextDocuments<TextDocument>,
  abilities: () => EditorCapabilities,
  served: Served,
): ConnectedEditor {
  const publisher = new DiagnosticsPublisher((uri, diagnostics) => {
    void connection.sendDiagnostics({ uri, diagnostics }).catch(ignoreSendError);
  });
  const lines = new LinesFileDiagnostics((uri, diagnostics) => publisher.publish(uri, diagnostics));
  return {
    lines,
    textChanged: (uri) => publisher.resend(uri),
    learned: (uri, problems) => lines.learned(uri, problems),
    get roots() {
      return abilities().roots;
    },
    publish: (uri, diagnostics) => publisher.publish(uri, diagnostics),
    watch(folder) {
      if (!abilities().watches) return () => {};
      const watching = connection.client.register(DidChangeWatchedFilesNotification.type, {
        watchers: [
          { globPattern: { baseUri: folder, pattern: "*" } },
          // This file may also be in a folder above.
          { globPattern: `**/${linesFileName}` },
        ],
      });
      watching.catch(ignoreSendError);
      return () => void watching.then((each) => each.dispose()).catch(ignoreSendError);
    },
    highlightsChanged: () =>
      void connection.sendNotification(highlightsChangedNotification).catch(ignoreSendError),
    checkedAll() {
      const { refreshesTokens, refreshesLenses } = abilities();
      if (refreshesTokens && served.tokens.size > 0)
        void connection.languages.semanticTokens.refresh().catch(ignoreSendError);
      if (!refreshesLenses) return;
      served.lenses
        .takeChange()
        .then((hasChanged) =>
          hasChanged ? connection.sendRequest(CodeLensRefreshRequest.type) : undefined,
        )
        .catch(ignoreSendError);
    },
    reload(uri) {
      const version = documents.get(uri)?.version;
      if (version === undefined) return;
      const stale: StaleDocument = { uri, version };
      void connection.sendNotification(staleDocumentNotification, stale).catch(ignoreSendError);
    },
    failed: (error) => connection.console.error(errorText(error)),
  };
}

/** Ignores a failed message. The editor may have ended, and then nobody needs the message. */
function ignoreSendError(): void {}

const initializeResult: InitializeResult = {
  serverInfo: { name: "Raft Lab" },
  capabilities: {
    textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental, save: true },
    hoverProvider: true,
    codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix] },
    documentSymbolProvider: true,
    foldingRangeProvider: true,
    definitionProvider: true,
    implementationProvider: true,
    referencesProvider: true,
    codeLensProvider: {},
    inlayHintProvider: true,
    semanticTokensProvider: { legend: semanticTokensLegend, full: true, range: true },
  },
};

function editorCapabilitiesOf({
  capabilities,
  workspaceFolders,
}: InitializeParams): EditorCapabilities {
  const { workspace, textDocument } = capabilities;
  const files = workspace?.didChangeWatchedFiles;
  const showsMarkdown = textDocument?.hover?.contentFormat?.includes(MarkupKind.Markdown);
  return {
    watches: files?.dynamicRegistration === true && files.relativePatternSupport === true,
    refreshesTokens: workspace?.semanticTokens?.refreshSupport === true,
    refreshesLenses: workspace?.codeLens?.refreshSupport === true,
    hoverFormat: showsMarkdown === true ? MarkupKind.Markdown : MarkupKind.PlainText,
    roots: workspaceFolders?.map(({ uri }) => uri) ?? [],
  };
}

/** The language of scenarios. A scenario does not belong to a lab, so it is checked alone. */
const scenarioLanguage = "raft-scenario";

/** The kind of file for each of our languages. For other languages the file name tells the kind. */
const fileKindByLanguage: Readonly<Record<string, FileKind | undefined>> = {
  "raft-log": "log",
  "raft-account": "nodeOutput",
  "raft-output": "labLog",
};

function decodeFolder(raw: unknown): string | undefined {
  if (typeof raw !== "object" || raw === null || !("folder" in raw)) return undefined;
  return typeof raw.folder === "string" ? raw.folder : undefined;
}

function decodeDirtyState(raw: unknown): DirtyState | undefined {
  if (typeof raw !== "object" || raw === null || !("uri" in raw && "isDirty" in raw))
    return undefined;
  const { uri, isDirty } = raw;
  return typeof uri === "string" && typeof isDirty === "boolean" ? { uri, isDirty } : undefined;
}

function decodeFirstLook(raw: unknown): FirstLookParameters | undefined {
  if (typeof raw !== "object" || raw === null) return undefined;
  if (!("uri" in raw && "languageId" in raw && "text" in raw)) return undefined;
  const { uri, languageId, text } = raw;
  const areTexts = typeof uri === "string" && typeof languageId === "string";
  const isText = typeof text === "string" || text === null;
  return areTexts && isText ? { uri, languageId, text } : undefined;
}

function cancellation(): ResponseError {
  return new ResponseError(LSPErrorCodes.RequestCancelled, "cancelled");
}

function errorText(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
