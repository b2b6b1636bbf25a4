import {
  EventEmitter,
  FileType,
  Uri,
  window,
  workspace,
  type Disposable,
  type FileDecoration,
  type FileDecorationProvider,
} from "vscode";
import type { Lab } from "../../../commands/index.ts";
import { addressFromFileStem } from "../../../sources/file-text/index.ts";
import {
  membersFileName,
  membersLengthLimit,
  namesByAddress,
  readMembers,
} from "../../../sources/node-files/index.ts";

type Names = ReadonlyMap<string, string>;

const nodeFile = /^(.{1,60}_\d{1,5})\.(log|storage|state_machine|wal|snapshot)$/;

/**
 * Shows in the Explorer and on tabs whose file `127.0.0.1_8001.log` is. The name comes from the
 * `cluster.json` beside the file, so it is also known when no cluster runs.
 */
export class NodeDecorations implements FileDecorationProvider, Disposable {
  readonly #changed = new EventEmitter<undefined>();
  readonly #disposables: Disposable[];
  /** The `cluster.json` files that are being read, by URI. VS Code asks for all files of a folder at once. */
  readonly #pendingReads = new Map<string, Promise<Names>>();
  #isWatching = false;

  readonly onDidChangeFileDecorations = this.#changed.event;

  constructor(lab: Pick<Lab, "onDidChange">) {
    this.#disposables = [
      this.#changed,
      window.registerFileDecorationProvider(this),
      // The user's settings may keep VS Code from watching the lab's folder.
      lab.onDidChange(() => this.#invalidate()),
    ];
  }

  async provideFileDecoration(uri: Uri): Promise<FileDecoration | undefined> {
    const [, stem, extension] = nodeFile.exec(uri.path.slice(uri.path.lastIndexOf("/") + 1)) ?? [];
    if (stem === undefined || extension === undefined) return undefined;
    this.#watch();
    const names = await this.#namesIn(Uri.joinPath(uri, "..", membersFileName));
    const name = names.get(addressFromFileStem(stem));
    return name === undefined
      ? undefined
      : { ...badgeOf(name), tooltip: tooltipOf(name, extension) };
  }

  dispose(): void {
    for (const each of this.#disposables) each.dispose();
  }

  #namesIn(file: Uri): Promise<Names> {
    const key = file.toString();
    const names =
      this.#pendingReads.get(key) ?? readNames(file).finally(() => this.#pendingReads.delete(key));
    this.#pendingReads.set(key, names);
    return names;
  }

  /** Begins with the first file of a node, so that other workspaces are not watched. */
  #watch(): void {
    if (this.#isWatching) return;
    this.#isWatching = true;
    const watcher = workspace.createFileSystemWatcher(`**/${membersFileName}`);
    for (const event of [watcher.onDidCreate, watcher.onDidChange, watcher.onDidDelete]) {
      event(() => this.#invalidate());
    }
    this.#disposables.push(watcher);
  }

  #invalidate(): void {
    this.#pendingReads.clear();
    if (this.#isWatching) this.#changed.fire(undefined);
  }
}

/** Empty if the file is missing or cannot be used. */
async function readNames(file: Uri): Promise<Names> {
  try {
    const { type, size } = await workspace.fs.stat(file);
    if ((type & FileType.File) === 0 || size > membersLengthLimit) return new Map();
    return namesByAddress(readMembers(new TextDecoder().decode(await workspace.fs.readFile(file))));
  } catch {
    return new Map();
  }
}

/** VS Code allows two characters: `n2` for node2, `12` for node12, and none from node100 on. */
function badgeOf(name: string): Pick<FileDecoration, "badge"> {
  const number = name.slice("node".length);
  return number.length > 2 ? {} : { badge: number.padStart(2, "n") };
}

function tooltipOf(name: string, extension: string): string {
  switch (extension) {
    case "log":
      return `${name}'s replicated log`;
    case "storage":
      return `${name}'s term and vote`;
    case "state_machine":
      return `${name}'s state machine`;
    case "snapshot":
      return `${name}'s snapshot`;
    default:
      return `${name}'s write-ahead log`;
  }
}
