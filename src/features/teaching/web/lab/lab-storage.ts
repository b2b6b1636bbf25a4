import { storedText, storeText } from "../../../../hosts/web/ui/storage.ts";
import { parseLab, serializeLab, type StoredLab } from "./stored-lab.ts";

/**
 * A lab in `localStorage`. Two runs of one cluster cannot be merged. So a tab writes only over the text that it has
 * read or written itself.
 */
export class LabStorage {
  readonly #key: string;
  /** With this in the text, a tab that opens the lab takes it over, although nothing else has changed. */
  readonly #writer = crypto.getRandomValues(new Uint32Array(1)).join();
  #known: string | null = null;

  /** `onTaken` is called when another tab has changed or removed the lab. */
  constructor(key: string, onTaken: () => void) {
    this.#key = key;
    addEventListener("storage", () => this.#isTaken && onTaken());
  }

  /** Undefined if there is none. */
  read(): StoredLab | "unreadable" | undefined {
    const text = (this.#known = storedText(this.#key));
    return text === null ? undefined : (parseLab(text) ?? "unreadable");
  }

  /** Copies the stored text, before it is replaced by another lab. */
  keepCopy(): void {
    if (this.#known !== null) storeText(`${this.#key}.bak ${Date.now()}`, this.#known);
  }

  write(lab: StoredLab): "stored" | "refused" | "taken" {
    if (this.#isTaken) return "taken";
    const text = serializeLab({ ...lab, writer: this.#writer });
    if (!storeText(this.#key, text)) return "refused";
    this.#known = text;
    return "stored";
  }

  get #isTaken(): boolean {
    return storedText(this.#key) !== this.#known;
  }
}
