import type { ThreadSpec } from "../../platform/node/index.ts";

/** What a command needs from the terminal in which it runs. */
export interface Terminal {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  readonly version: () => Promise<string>;
  /** Asks the user, and returns their answer; null if they stop. Missing if nobody sits at the terminal. */
  readonly ask?: (question: string) => Promise<string | null>;
  /**
   * A command calls this if it must stop its work before the process ends. From then on, Ctrl+C no longer
   * ends the process, but aborts the signal.
   */
  readonly interrupted?: () => AbortSignal;
  /** Where submissions are marked, so that none of them can end the process. */
  readonly markingThread?: ThreadSpec;
  /** Where the workers of a search for a failing seed run, so that all cores read recordings. */
  readonly searchThread?: ThreadSpec;
  /** Where `testWorkerJob` is served. */
  readonly checkThread?: ThreadSpec;
  /** The folder of this program. The build puts the web page there, too. */
  readonly programFolder?: string;
  /** True if stderr is a screen, on which a line can be written over. */
  readonly isErrOnScreen?: boolean;
}
