import { writeAtomically } from "../../../../platform/node/index.ts";
import { notUtf8, strictTextOfBytes, textOfBytes } from "../../../../platform/index.ts";
import { withFieldText } from "../page/edit-field.ts";
import { fieldsIn, isAnswerField, isSameField, type FieldKey } from "../page/fields.ts";
import { isAboutOwnCluster } from "../questions.ts";
import { readReportFile } from "./report-io.ts";

interface Edit {
  readonly key: FieldKey;
  readonly text: string;
  readonly cluster: string | undefined;
}

/**
 * The file of an HTML report while somebody types into it. Each save changes only the typed fields of what is
 * on the disk then, so it never undoes what another program has written.
 */
export class ReportFile {
  readonly #path: string;
  /** Gets the HTML when it is first read, and whenever something other than typing has changed it. */
  readonly #changed: (html: string) => unknown;
  #unsaved: readonly Edit[] = [];
  #known: string | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(path: string, changed: (html: string) => unknown) {
    this.#path = path;
    this.#changed = changed;
  }

  /** Remembers a text until `save` has written it. `seen` is the cluster that the student has before them. */
  type(key: FieldKey, text: string, seen?: string): void {
    const cluster = isAnswerField(key) && isAboutOwnCluster(key.label) ? seen : undefined;
    this.#unsaved = [
      ...this.#unsaved.filter((each) => !isSameField(each.key, key)),
      { key, text, cluster },
    ];
  }

  /** Writes what was typed, and returns the HTML as it is now. If that fails, the next call tries again. */
  save(): Promise<string> {
    return this.#inTurn(() => this.#save());
  }

  /** Passes the HTML to `changed`, even if it is known. */
  async readAnew(): Promise<void> {
    await this.#inTurn(() => {
      this.#known = undefined;
      return this.#save();
    });
  }

  /** Saves, and lets `write` replace the file. What is typed meanwhile goes into the new file. */
  replace<Result>(write: () => Promise<Result>): Promise<Result> {
    return this.#inTurn(async () => {
      // What cannot be saved now stays unsaved, and goes into the new file, too.
      if (this.#unsaved.length > 0) await this.#save().catch(() => {});
      return await write();
    });
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const done = this.#turn.then(work);
    this.#turn = done.catch(() => {});
    return done;
  }

  async #save(): Promise<string> {
    const bytes = await readReportFile(this.#path);
    // If the file was deleted, typing brings it back, as in any editor.
    const found = bytes === null ? this.#known : textOfBytes(bytes);
    if (found === undefined || fieldsIn(found).length === 0) {
      throw new Error(notAReport());
    }
    const edits = this.#unsaved;
    if (edits.length > 0 && bytes !== null && strictTextOfBytes(bytes) === undefined)
      throw new Error(`it ${notUtf8}`);
    const html = edits.reduce(
      (text, edit) => withFieldText(text, edit.key, edit.text, edit.cluster),
      found,
    );
    if (edits.length > 0) await writeAtomically(this.#path, html);
    this.#unsaved = this.#unsaved.filter((each) => !edits.includes(each));
    const isNew = found !== this.#known;
    this.#known = html;
    if (isNew) await this.#changed(html);
    return html;
  }
}

function notAReport(): string {
  return "it is no longer a lab report";
}
