import {
  ConfigurationTarget,
  EventEmitter,
  languages,
  Uri,
  window,
  workspace,
  type Disposable,
  type ExtensionContext,
  type TextDocument,
  type TextDocumentChangeEvent,
} from "vscode";
import { isLogDetectionMode, settingDefaults, type LogDetectionMode } from "../ui/manifest.ts";
import { notifyWithButtons } from "../ui/notifications.ts";
import { mayBeEntryLog } from "../../../sources/file-text/index.ts";
import { electionLinesOf, isMistakenForLog, nameOfDocument } from "../ui/document-start.ts";
import type { LogReadersLoader } from "./log-language.ts";
import type { PlainLogHighlighter } from "./plain-log-highlighter.ts";
import type { UncheckedLogLens } from "./unchecked-log-lens.ts";

/** The state of the workspace keeps the user's answers about files and folders under this key, by their URIs. */
const answersKey = "raftLab.detectedLogs";
const maxRemembered = 500;

/** The text is looked at again when typing has paused this long. */
const editDelayMillis = 300;
/** Searching a longer log after each change would be too slow. */
const maxEditedLines = 1_000;

type Answer = "yes" | "no";

/**
 * Recognises the logs of nodes by their text if their names tell nothing, as with many `.log` and `.txt`
 * files. The setting `raftLab.detectLogs` decides whether it asks first if their wording is guessed.
 *
 * It only looks at a document that the user has in front, and only if VS Code has found no language for it.
 * JSON with entries keeps its language, and is only handed to the language server. It takes our language away from any file that only has the name of a log.
 * It never overrules `files.associations`.
 */
export class LogDetection implements Disposable {
  readonly #extension: ExtensionContext;
  readonly #loadReaders: LogReadersLoader;
  readonly #disposables: readonly Disposable[];
  /** The folders that the user has been asked about. The question comes once while this window is open. */
  readonly #asked = new Set<string>();
  /** The open files that wait for a Yes, by their URIs, each with the language that it would get. */
  readonly #waiting = new Map<string, string>();
  /** The answers about unsaved tabs. VS Code gives the name of a closed one to the next. */
  readonly #untitledAnswers = new Map<string, Answer>();
  /** The open files whose language we have set. */
  readonly #claimed = new Set<string>();
  /** The files that have got their language without a question. */
  readonly #detected = new Set<string>();
  readonly #foundJson = new EventEmitter<TextDocument>();
  /** Fires for a document of JSON that holds entries. */
  readonly onDidFindJson = this.#foundJson.event;
  /** The version of each document in which no log was found. A long one is not searched again. */
  readonly #searched = new WeakMap<TextDocument, number>();
  /** The document whose language is being changed right now, if any. */
  #justClosed: TextDocument | undefined;
  #highlighter: PlainLogHighlighter | undefined;
  #lens: UncheckedLogLens | undefined;
  #editTimer: NodeJS.Timeout | undefined;

  constructor(extension: ExtensionContext, loadReaders: LogReadersLoader) {
    this.#extension = extension;
    this.#loadReaders = loadReaders;
    this.#disposables = [
      this.#foundJson,
      window.onDidChangeActiveTextEditor((editor) => {
        if (editor !== undefined) void this.#detect(editor.document);
      }),
      workspace.onDidChangeTextDocument((event) => this.#onEdit(event)),
      workspace.onDidCloseTextDocument((document) => void this.#onDocumentClosed(document)),
      workspace.onDidOpenTextDocument((document) => this.#releaseIfMistaken(document)),
    ];
    for (const document of workspace.textDocuments) this.#releaseIfMistaken(document);
    const { activeTextEditor } = window;
    if (activeTextEditor !== undefined) void this.#detect(activeTextEditor.document);
  }

  dispose(): void {
    clearTimeout(this.#editTimer);
    this.#highlighter?.dispose();
    this.#lens?.dispose();
    for (const each of this.#disposables) each.dispose();
  }

  /** Sets the language of a document because the user has asked for it. */
  async treatAsLog(document: TextDocument): Promise<void> {
    await this.#remember(document.uri, "yes");
    await this.#claim(document, await (await loadLogLanguage()).requestedLanguage(document));
  }

  /** True if only Raft Lab takes this document for a log, and no answer or setting of the user says so. */
  isDetected(document: TextDocument): boolean {
    return this.#detected.has(document.uri.toString()) && this.#answerAbout(document.uri) !== "yes";
  }

  #onEdit({ document, contentChanges }: TextDocumentChangeEvent): void {
    if (document !== window.activeTextEditor?.document || !mayGetLanguage(document)) return;
    const mayAddLog = contentChanges.some(({ text }) => /ommand["'”]|erm"|LEADER/.test(text));
    if (document.lineCount > maxEditedLines && !mayAddLog) return;
    clearTimeout(this.#editTimer);
    this.#editTimer = setTimeout(() => void this.#detect(document), editDelayMillis);
  }

  #releaseIfMistaken(document: TextDocument): void {
    if (!isMistakenForLog(document) || isAssociated(document)) return;
    const isChosen = document === this.#justClosed || this.#answerAbout(document.uri) === "yes";
    if (isChosen) return;
    // It may be the output of a Raft program. The change fails if the file was closed meanwhile.
    languages.setTextDocumentLanguage(document, "log").then(
      () => (document === window.activeTextEditor?.document ? this.#detect(document) : undefined),
      () => {},
    );
  }

  async #detect(document: TextDocument): Promise<void> {
    const detection = currentDetection(document);
    if (detection === "never" || !mayGetLanguage(document)) return;
    const answer = this.#answerAbout(document.uri);
    if (answer === "no") return;
    const { detectedLanguage, languageOfNodeFile, requestedLanguage } = await loadLogLanguage();
    if (!mayBeOutput(document)) {
      const { version } = document;
      if (this.#searched.get(document) === version) return;
      if ((await languageOfNodeFile(document)) !== "raft-log")
        return void this.#searched.set(document, version);
      if (isJson(document)) return this.#foundJson.fire(document);
    }
    const { language, isGuess } = (await detectedLanguage(document, this.#loadReaders)) ?? {};
    if (isGuess !== false && /\.log$/i.test(document.fileName)) await this.#colour(document);
    if (language === undefined || isAssociated(document)) return;
    if (!isUnclaimed(document) && language !== "raft-log") return;
    if (answer === "yes") return this.#claim(document, await requestedLanguage(document));
    const folder = Uri.joinPath(document.uri, "..");
    if (isGuess && detection !== "always" && this.#answerAbout(folder) !== "yes")
      return this.#ask(document, folder, language);
    this.#detected.add(document.uri.toString());
    await this.#claim(document, language);
  }

  /** Colours state nothing about the log, so they need no question. */
  async #colour(document: TextDocument): Promise<void> {
    if (this.#highlighter === undefined && electionLinesOf(document) === "") return;
    const readers = await this.#loadReaders();
    this.#highlighter ??= new readers.PlainLogHighlighter((each) => this.#mayColour(each));
    this.#highlighter.examine(document);
  }

  #mayColour(document: TextDocument): boolean {
    const isRefused =
      currentDetection(document) === "never" || this.#answerAbout(document.uri) === "no";
    return !isRefused && isUnclaimed(document) && !isAssociated(document);
  }

  async #ask(document: TextDocument, folder: Uri, language: string): Promise<void> {
    const readers = await this.#loadReaders();
    this.#waiting.set(document.uri.toString(), language);
    this.#lens ??= new readers.UncheckedLogLens((each) => this.#isWaiting(each));
    this.#lens.refresh();
    const key = folder.toString();
    if (this.#asked.has(key)) return;
    this.#asked.add(key);
    const name = workspace.asRelativePath(document.uri);
    const answers = [
      { means: "yes", label: "Yes" },
      { means: "always", label: "Always" },
      { means: "no", label: "Not This File" },
      { means: "never", label: "Never" },
    ] as const;
    const text = `${name} looks like the log of a Raft node. Open it as one?`;
    const chosen = (await notifyWithButtons("information", text, answers))?.means;
    if (chosen === "no") await this.#remember(document.uri, chosen);
    if (chosen === "yes") await this.#remember(folder, chosen);
    if (chosen === "never" || chosen === "always") await setDetection(chosen);
    this.#lens.refresh();
    if (chosen !== "yes" && chosen !== "always") return;
    // The file may have been closed and opened again since the question, which makes another document.
    for (const each of workspace.textDocuments) {
      const isMeant = chosen === "always" || Uri.joinPath(each.uri, "..").toString() === key;
      const id = each.uri.toString();
      if (!isMeant || !this.#isWaiting(each)) continue;
      if (id !== document.uri.toString()) this.#detected.add(id);
      await this.#claim(each, this.#waiting.get(id) ?? language);
    }
  }

  #isWaiting(document: TextDocument): boolean {
    return this.#waiting.has(document.uri.toString()) && this.#mayColour(document);
  }

  async #claim(document: TextDocument, language: string): Promise<void> {
    // The user may have closed the file while its text was checked.
    if (document.isClosed) return;
    await languages.setTextDocumentLanguage(document, language);
    this.#claimed.add(document.uri.toString());
  }

  /**
   * To change the language of a document, VS Code closes it and opens it again at once. If the user has
   * taken back our language in this way, we do not set it again.
   */
  async #onDocumentClosed(document: TextDocument): Promise<void> {
    const { uri } = document;
    const wasClaimed = this.#claimed.delete(uri.toString());
    this.#waiting.delete(uri.toString());
    this.#justClosed = document;
    await Promise.resolve();
    this.#justClosed = undefined;
    const now = workspace.textDocuments.find((each) => each.uri.toString() === uri.toString());
    if (now === undefined) this.#untitledAnswers.delete(uri.toString());
    else if (wasClaimed && isUnclaimed(now)) await this.#remember(now.uri, "no");
  }

  #answerAbout(uri: Uri): unknown {
    const key = uri.toString();
    return uri.scheme === "untitled" ? this.#untitledAnswers.get(key) : this.#answers[key];
  }

  get #answers(): Readonly<Record<string, unknown>> {
    const saved: unknown = this.#extension.workspaceState.get(answersKey);
    return typeof saved === "object" && saved !== null ? { ...saved } : {};
  }

  async #remember(uri: Uri, answer: Answer): Promise<void> {
    if (uri.scheme === "untitled") return void this.#untitledAnswers.set(uri.toString(), answer);
    const others = Object.entries(this.#answers).filter(([key]) => key !== uri.toString());
    const saved = [...others, [uri.toString(), answer] as const].slice(-maxRemembered);
    await this.#extension.workspaceState.update(answersKey, Object.fromEntries(saved));
    this.#highlighter?.refresh();
  }
}

function currentDetection({ uri }: TextDocument): LogDetectionMode {
  const value: unknown = workspace.getConfiguration("raftLab", uri).get("detectLogs");
  return isLogDetectionMode(value) ? value : settingDefaults["raftLab.detectLogs"];
}

async function setDetection(detection: LogDetectionMode): Promise<void> {
  await workspace
    .getConfiguration("raftLab")
    .update("detectLogs", detection, ConfigurationTarget.Global);
}

/** In a folder named `raft-lab`, VS Code takes `node1.log` for node output, although it may hold entries. */
function mayGetLanguage(document: TextDocument): boolean {
  return isUnclaimed(document) || isJson(document) || document.languageId === "raft-account";
}

/** Under any other name, and in an unsaved tab, only entries make a log. */
function mayBeOutput(document: TextDocument): boolean {
  return (
    !isJson(document) && document.uri.scheme === "file" && /\.(?:log|txt)$/i.test(document.fileName)
  );
}

function isJson(document: TextDocument): boolean {
  return ["json", "jsonl"].includes(document.languageId) && mayHoldEntries(document);
}

function mayHoldEntries(document: TextDocument): boolean {
  const [{ scheme }, name] = [document.uri, nameOfDocument(document)];
  // A folder's redirected output is no stored log. But opening such a file is like naming it to `check`.
  const mayHold = mayBeEntryLog(name) || /\.(?:out|err)$/i.test(name);
  return scheme === "untitled" || (scheme === "file" && mayHold);
}

function loadLogLanguage() {
  return import("./log-language.ts");
}

/** True if VS Code only knows that the file is a log or a text. A colouring extension may call its language `Log`. */
function isUnclaimed(document: TextDocument): boolean {
  const isPlain = ["log", "Log", "plaintext"].includes(document.languageId);
  return isPlain && (mayBeOutput(document) || mayHoldEntries(document));
}

/**
 * True if the user's `files.associations` set the language of this file. A pattern without a `/` applies to
 * file names in any folder.
 */
function isAssociated(document: TextDocument): boolean {
  const associations: unknown = workspace
    .getConfiguration("files", document.uri)
    .get("associations");
  const patterns = Object.keys(Object(associations));
  return patterns.some((pattern) => {
    const whole = pattern.includes("/") ? pattern : `**/${pattern}`;
    return languages.match({ pattern: whole }, document) > 0;
  });
}
