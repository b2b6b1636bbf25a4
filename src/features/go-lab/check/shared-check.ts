import { failuresToReplay, withNotes, type LabCheck } from "../lab-check/index.ts";
import { loadSavedCheck, updateSavedCheck, type SaveCheckResult } from "./saved-check.ts";

type Change = (check: LabCheck) => LabCheck;

/** A running check. Another one may run at the same time, so each adds only its own changes to the saved file. */
export class SharedCheck {
  readonly #folder: string;
  #check: LabCheck;
  readonly #unsaved: Change[] = [];

  /** Goes on with the saved check if that is of the same code. Otherwise `empty` replaces it, and takes over its failures to replay. */
  static async open(folder: string, empty: LabCheck): Promise<SharedCheck> {
    const after = (saved: LabCheck | undefined): LabCheck => {
      if (saved === undefined) return empty;
      return saved.digest === empty.digest ? saved : { ...empty, ...failuresToReplay(saved) };
    };
    const saveResult = await updateSavedCheck(folder, after);
    const check =
      saveResult.kind === "kept" ? saveResult.check : after(await loadSavedCheck(folder));
    return new SharedCheck(folder, check);
  }

  constructor(folder: string, check: LabCheck) {
    this.#folder = folder;
    this.#check = check;
  }

  get check(): LabCheck {
    return this.#check;
  }

  change(change: Change): void {
    this.#check = change(this.#check);
    this.#unsaved.push(change);
  }

  /** Writes the changes, and takes those of other checks. Two calls must not overlap. */
  async save(): Promise<void> {
    if (this.#unsaved.length > 0) await this.#exchange();
  }

  /** Keeps the check for the last time. The result has a note if that has failed. */
  async close(): Promise<LabCheck> {
    const { kind } = await this.#exchange();
    return kind === "kept" ? this.#check : withNotes(this.#check, [notSavedNotes[kind]]);
  }

  async #exchange(): Promise<SaveCheckResult> {
    const [own, changes] = [this.#check, [...this.#unsaved]];
    const saveResult = await updateSavedCheck(this.#folder, (saved) => {
      if (saved === undefined) return own;
      return saved.digest === own.digest ? changed(saved, changes) : undefined;
    });
    if (saveResult.kind === "kept") {
      this.#unsaved.splice(0, changes.length);
      this.#check = changed(saveResult.check, this.#unsaved);
    }
    return saveResult;
  }
}

function changed(first: LabCheck, changes: readonly Change[]): LabCheck {
  return changes.reduce((check, change) => change(check), first);
}

const notSavedNotes = {
  declined:
    "This result is not saved, because the saved one is for a different version of your code.",
  unwritable: "This result is not saved, because your cache folder cannot be written.",
};
