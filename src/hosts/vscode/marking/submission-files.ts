import { FileType, l10n, Uri, workspace, type Disposable } from "vscode";
import { isZip, pathsIn, readFileIn, Unreadable } from "../../../teaching/marking/index.ts";
import { pickOne } from "../ui/ask.ts";

/** A file in a zip is not a file on disk, so VS Code shows it as a document of this scheme. */
const scheme = "raft-lab-submission";

interface InZip {
  readonly submission: string;
  readonly file: string;
}

/** Lets VS Code open the files of submissions, also those in zips. */
export class SubmissionFiles implements Disposable {
  /**
   * The files in zips that the user has opened, by their URIs. Other URIs get no answer, because a link
   * from outside could name any path.
   */
  readonly #inZips = new Map<string, InZip>();
  readonly #provider: Disposable;

  constructor() {
    this.#provider = workspace.registerTextDocumentContentProvider(scheme, {
      provideTextDocumentContent: (uri) => this.#read(this.#inZips.get(uri.toString())),
    });
  }

  dispose(): void {
    this.#provider.dispose();
  }

  /** The URI of a file in a submission. `file` is its path from there. */
  async uriOf(submission: Uri, file: string): Promise<Uri> {
    const onDisk = Uri.joinPath(submission, file);
    const isThere = await workspace.fs.stat(onDisk).then(
      ({ type }) => type === FileType.File,
      () => false,
    );
    if (isThere) return onDisk;
    const uri = Uri.from({ scheme, path: onDisk.path });
    this.#inZips.set(uri.toString(), { submission: submission.fsPath, file });
    return uri;
  }

  async #read(asked: InZip | undefined): Promise<string> {
    if (asked === undefined) return "";
    try {
      return await readFileIn(asked.submission, isZip(asked.submission), asked.file);
    } catch (error) {
      if (error instanceof Unreadable) return error.message;
      throw error;
    }
  }
}

/** Lets the user choose a file of a submission. */
export async function chosenFileIn(submission: Uri, name: string): Promise<string | undefined> {
  const paths = await pathsIn(submission.fsPath, isZip(submission.path));
  const chosen = await pickOne({
    title: l10n.t("Files of {0}", name),
    placeholder: l10n.t("Choose a file to open"),
    items: paths.map((label) => ({ label })),
    active: undefined,
  });
  return chosen?.label;
}
