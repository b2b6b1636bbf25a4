/** How one process is started. All placeholders are filled in. */
export interface ProcessLaunchConfig {
  /** The program and its arguments. No shell reads them. */
  readonly words: readonly string[];
  /** What is added to our own environment. */
  readonly environment: Readonly<Record<string, string>>;
  /** What the process reads first on stdin. */
  readonly input?: string;
  /** The absolute path of the folder in which the process runs. */
  readonly folder: string;
  /** The project and the node's copy of it. A line of a stack is the student's own if its file is in one. */
  readonly roots?: readonly string[];
}
