import { Uri, workspace, type Disposable } from "vscode";
import {
  listSubmissionPaths,
  pathOnDisk,
  readSubmissionFile,
  UnreadableSubmission,
  type StoredSubmission,
} from "../../marking/node/index.ts";
import { pickOne } from "../../../../hosts/vscode/ui/ask.ts";

/** A file in a zip or a report is not a file on disk, so VS Code shows it as a document of this scheme. */
const scheme = "raft-lab-submission";

interface InZip {
  readonly submission: StoredSubmission;
  readonly file: string;
}

/** Lets VS Code open the files of submissions, also those in zips and reports. */
export class SubmissionFiles implements Disposable {
  /**
   * The files in zips that the user has opened, by their URIs. Other URIs get no response, because a link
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
  async uriOf(submission: StoredSubmission, file: string): Promise<Uri> {
    const onDisk = await pathOnDisk(submission, file);
    if (onDisk !== null) return Uri.file(onDisk);
    const { root, uploads } = submission;
    const { path } = Uri.joinPath(Uri.file(root), uploads[0]?.name ?? "", file);
    const uri = Uri.from({ scheme, path });
    this.#inZips.set(uri.toString(), { submission, file });
    return uri;
  }

  async #read(asked: InZip | undefined): Promise<string> {
    if (asked === undefined) return "";
    try {
      return await readSubmissionFile(asked.submission, asked.file);
    } catch (error) {
      if (error instanceof UnreadableSubmission) return error.message;
      throw error;
    }
  }
}

/** Lets the user choose a file of a submission. */
export async function pickSubmissionFile(
  submission: StoredSubmission,
  name: string,
): Promise<string | undefined> {
  const paths = await listSubmissionPaths(submission);
  const chosen = await pickOne({
    title: `Files of ${name}`,
    placeholder: "Choose a file to open",
    items: paths.map((label) => ({ label })),
    active: undefined,
  });
  return chosen?.label;
}
