import { registerHooks } from "node:module";

let hooks: unknown;

/**
 * Replaces the module `vscode`, which exists only in VS Code, by the little that tests need. Call
 * this before a dynamic import of a file that imports `vscode`.
 */
export function standInForVscode(): void {
  const url = `data:text/javascript,${encodeURIComponent(vscode)}`;
  hooks ??= registerHooks({
    resolve: (specifier, context, nextResolve) =>
      specifier === "vscode" ? { url, shortCircuit: true } : nextResolve(specifier, context),
  });
}

const vscode = `
  // Named by files that tests load, and used by none of what they call.
  export const commands = {}, debug = {}, env = {}, languages = {}, window = {}, workspace = {}, Uri = {};
  export const ConfigurationTarget = {}, DiagnosticSeverity = {}, FileType = {};
  export const InputBoxValidationSeverity = {}, ProgressLocation = {}, QuickPickItemKind = {};
  export const StatusBarAlignment = {}, ViewColumn = {}, TextEditorRevealType = {};
  export const TextEditorSelectionChangeKind = {}, DecorationRangeBehavior = {}, OverviewRulerLane = {};
  export class CodeLens {
    constructor(range, command) {
      Object.assign(this, { range, command });
    }
  }
  export class DebugAdapterInlineImplementation {}
  export class Diagnostic {}
  export class Disposable {}
  export class Location {}
  export class MarkdownString {}
  export class Position {}
  export class RelativePattern {}
  export class Selection {}
  export class TestMessage {
    constructor(message) {
      this.message = message;
    }
  }
  export class Range {
    constructor(line) {
      this.line = line;
    }
  }
  export class TabInputText {
    constructor(uri) {
      this.uri = uri;
    }
  }
  export class TabInputCustom {}
  export class TabInputWebview {}
  export class TreeItem {}
  export class ThemeColor {}
  export class ThemeIcon {}
  export const LogLevel = { Off: 0, Trace: 1, Debug: 2, Info: 3, Warning: 4, Error: 5 };
  export class EventEmitter {
    #listeners = new Set();
    event = (listener) => {
      this.#listeners.add(listener);
      return { dispose: () => this.#listeners.delete(listener) };
    };
    fire(value) {
      for (const listener of this.#listeners) listener(value);
    }
    dispose() {
      this.#listeners.clear();
    }
  }
`;
