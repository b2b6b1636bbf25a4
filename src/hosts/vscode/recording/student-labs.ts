import { Uri, workspace, type Disposable, type TextDocument } from "vscode";
import type * as recordingEntry from "./recording-entry.ts";
import type { Parts } from "../window/parts.ts";

type Recordings = InstanceType<typeof recordingEntry.Recordings>;

/**
 * Loads the bundle that records the tests of a student's own Raft. It is loaded when a Go file of the
 * lab is open, or when a command needs it, so other Go programs do not slow down VS Code.
 */
export class StudentLabs implements Disposable {
  readonly #parts: Pick<Parts, "extension" | "lab" | "panel">;
  readonly #opening: Disposable;
  #recordings: Promise<Recordings> | undefined;

  constructor(parts: Pick<Parts, "extension" | "lab" | "panel">) {
    this.#parts = parts;
    this.#opening = workspace.onDidOpenTextDocument((document) => void this.#see(document));
    for (const document of workspace.textDocuments) void this.#see(document);
  }

  load(): Promise<Recordings> {
    return (this.#recordings ??= this.#load());
  }

  /** Stops the tests that are running. */
  async close(): Promise<void> {
    this.#opening.dispose();
    await (await this.#recordings)?.close();
  }

  dispose(): void {
    void this.close();
  }

  async #load(): Promise<Recordings> {
    const bundle: typeof recordingEntry = await import("./recording-entry.ts");
    return new bundle.Recordings(this.#parts);
  }

  /** Recognises a file of the lab: every edition keeps its network beside the packages that use it. */
  async #see({ languageId, uri }: TextDocument): Promise<void> {
    if (this.#recordings !== undefined || languageId !== "go" || uri.scheme !== "file") return;
    try {
      await workspace.fs.stat(Uri.joinPath(uri, "../../labrpc/labrpc.go"));
    } catch {
      return;
    }
    await (await this.load()).refresh();
  }
}
