import { createHash } from "node:crypto";
import { mkdir, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { workspace, type ExtensionContext, type Memento } from "vscode";
import { strictTextOfBytes } from "../../../../platform/index.ts";
import {
  errorText,
  isNotFoundError,
  readRegular,
  writeAtomically,
} from "../../../../platform/node/index.ts";
import { workspaceOnDisk } from "../../ui/workspace-on-disk.ts";

// VS Code in a browser keeps its mementos in that browser, and apart for each port. So the keys that hold a user's
// progress are also saved in files of our storage. The file decides, and the memento serves synchronous reads.

/** The other keys hold choices, such as the consent to run a program. Those stay with the browser that gave them. */
const progressKey =
  /^raftLab\.(?:hasTakenTour|tourChapters|seenLogs|(?:hasLast|isLast|last)Run\w*|ownNodes\.(?:file|task)|practice\.(?:place|unsaved .*))$/;

const maxBytes = 16 * 1024 * 1024;

const files = new WeakMap<Memento, ProgressFile>();

/** Fills the mementos from the files, and the files with what only the mementos have. Never rejects. */
export async function restoreProgress(
  { globalState, workspaceState, globalStorageUri }: ExtensionContext,
  warn: (text: string) => void,
): Promise<void> {
  const attach = (memento: Memento, name: string) => {
    const file = new ProgressFile(join(globalStorageUri.fsPath, "progress", `${name}.json`), warn);
    files.set(memento, file);
    return file.restore(memento);
  };
  const name = await workspaceName();
  await Promise.all([attach(globalState, "user"), attach(workspaceState, name)]);
}

/** Sets a key of a memento, and saves it in the memento's file. */
export async function updateProgress(memento: Memento, key: string, value: unknown): Promise<void> {
  await Promise.all([memento.update(key, value), files.get(memento)?.set(key, value)]);
}

/** Resolves when the files have every update so far. */
export async function progressSaved({
  globalState,
  workspaceState,
}: ExtensionContext): Promise<void> {
  await Promise.all([files.get(globalState)?.settled, files.get(workspaceState)?.settled]);
}

/** VS Code's own id of a remote workspace includes the port. A folder that is deleted and made again is a new one. */
async function workspaceName(): Promise<string> {
  const path = workspaceOnDisk()?.fsPath;
  if (path === undefined) return "no-folder";
  const found = await stat(path).catch(() => undefined);
  const name = `${path} ${found?.ino} ${workspace.workspaceFile?.path ?? ""}`;
  return createHash("sha256").update(name).digest("hex").slice(0, 32);
}

/** Null stands for a key that was removed. */
type Values = Record<string, unknown>;

class ProgressFile {
  readonly #path: string;
  readonly #warn: (text: string) => void;
  /** The keys that the file does not have yet. After a failed write, the next one takes them along. */
  #unsaved: Values = {};
  settled = Promise.resolve();

  constructor(path: string, warn: (text: string) => void) {
    this.#path = path;
    this.#warn = warn;
  }

  restore(memento: Memento): Promise<void> {
    return this.#inTurn(async () => {
      const saved = await this.#read();
      for (const key of memento.keys()) {
        if (progressKey.test(key) && !(key in saved)) this.#unsaved[key] = memento.get(key);
      }
      const updates = Object.entries(saved).flatMap(([key, value]) => {
        const isKnown = JSON.stringify(memento.get(key) ?? null) === JSON.stringify(value);
        return progressKey.test(key) && !isKnown ? memento.update(key, value ?? undefined) : [];
      });
      await Promise.all([...updates, this.#write()]);
    });
  }

  set(key: string, value: unknown): Promise<void> {
    this.#unsaved[key] = value ?? null;
    return this.#inTurn(() => this.#write());
  }

  /** Another window may have changed other keys since the last read. */
  async #write(): Promise<void> {
    const changed = { ...this.#unsaved };
    if (Object.keys(changed).length === 0) return;
    const values = { ...(await this.#read()), ...changed };
    await mkdir(dirname(this.#path), { recursive: true });
    await writeAtomically(this.#path, `${JSON.stringify({ version: 1, values })}\n`);
    for (const [key, value] of Object.entries(changed))
      if (this.#unsaved[key] === value) delete this.#unsaved[key];
  }

  /** Rejects for a file that we cannot read, so that it is not overwritten. */
  async #read(): Promise<Values> {
    try {
      const bytes = await readRegular(this.#path, maxBytes);
      const { version, values } = JSON.parse((bytes && strictTextOfBytes(bytes)) ?? "{}");
      if (version === 1 && values instanceof Object) return values;
      throw new Error("This release of Raft Lab cannot read the file.");
    } catch (error) {
      if (isNotFoundError(error)) return {};
      throw error;
    }
  }

  #inTurn(step: () => Promise<void>): Promise<void> {
    return (this.settled = this.settled
      .then(step)
      .catch((error: unknown) => this.#warn(`${this.#path}: ${errorText(error)}`)));
  }
}
