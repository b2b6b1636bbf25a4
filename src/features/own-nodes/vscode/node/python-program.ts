import { execFile } from "node:child_process";
import { dirname } from "node:path";

const names = process.platform === "win32" ? ["py", "python", "python3"] : ["python3", "python"];

const isRecentEnough = "import sys; sys.exit(sys.version_info < (3, 8))";

/** The name by which Python 3.8 or newer can be started; undefined if there is none. */
export async function pythonProgram(): Promise<string | undefined> {
  // Windows looks for a program in the working folder first, so that must not be the user's project.
  const options = { cwd: dirname(process.execPath), timeout: 20_000, windowsHide: true };
  for (const name of names) {
    const works = await new Promise((resolve) => {
      execFile(name, ["-I", "-c", isRecentEnough], options, (error) => resolve(error === null));
    });
    if (works === true) return name;
  }
  return undefined;
}
