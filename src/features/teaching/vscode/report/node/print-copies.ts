import { mkdir } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { removeWithRetry, writeAtomically } from "../../../../../platform/node/index.ts";

/** The browser needs the file only to load it. The first start of a browser can take a minute. */
const lifetimeMillis = 5 * 60_000;

/** The temporary copies of reports that the user's browser opens for printing. */
export class PrintCopies {
  readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();

  /**
   * Writes a copy into the report's folder, or into `fallback` if that fails, and returns its path.
   *
   * Ubuntu's Firefox is a snap. It cannot read the temporary folder, nor anything hidden that is directly in
   * the home folder, such as VS Code's storage. In any other folder the copy is hidden, so that the marking
   * ignores it if it is handed in.
   */
  async write(name: string, page: Buffer, folder: string, fallback: string): Promise<string> {
    let path = join(folder, folder === homedir() ? name : `.${name}`);
    try {
      await writeAtomically(path, page);
    } catch {
      path = join(fallback, name);
      await mkdir(dirname(path), { recursive: true });
      await writeAtomically(path, page);
    }
    clearTimeout(this.#timers.get(path));
    this.#timers.set(
      path,
      setTimeout(() => void this.#remove(path), lifetimeMillis),
    );
    return path;
  }

  async removeAll(): Promise<void> {
    await Promise.all(Array.from(this.#timers.keys(), (path) => this.#remove(path)));
  }

  async #remove(path: string): Promise<void> {
    clearTimeout(this.#timers.get(path));
    this.#timers.delete(path);
    // A copy that stays is replaced by the next one.
    await removeWithRetry(path).catch(() => {});
  }
}
