import { execFile } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, isAbsolute, join } from "node:path";
import { pathExists } from "../../../../platform/node/index.ts";

/** A Python in which raftos can start. */
export interface RaftosPython {
  /** A name on the PATH, or a path. */
  readonly program: string;
  /** Such as `3.9`. */
  readonly version: string;
}

/**
 * Tries the Pythons on the PATH and those of the user's environments, a few at a time, until one has raftos.
 * With `folder`, a copy of raftos there counts, too. It is imported, so the user must have agreed to run it.
 */
export async function findRaftosPythons(folder?: string): Promise<readonly RaftosPython[]> {
  const waiting = [...defaultNames, ...(await pythonsOfEnvironments())].slice(0, maxPythons);
  const found: RaftosPython[] = [];
  while (waiting.length > 0 && found.length === 0) {
    const tries = waiting.splice(0, maxAtOnce).map((each) => pythonWithRaftos(each, folder));
    found.push(...(await Promise.all(tries)).filter((each) => each !== undefined));
  }
  return found;
}

/** Undefined if raftos cannot start in this Python. By default it runs in a folder that has no code of the user. */
export function pythonWithRaftos(
  program: string,
  folder = dirname(process.execPath),
): Promise<RaftosPython | undefined> {
  const options = { cwd: folder, timeout: 20_000, windowsHide: true };
  return new Promise<RaftosPython | undefined>((resolve) => {
    execFile(program, ["-B", "-c", trial], options, (_error, printed) => {
      const [, version] = /^raftos in (3\.\d{1,2})/m.exec(printed) ?? [];
      resolve(version === undefined ? undefined : { program, version });
    });
  }).catch(() => undefined);
}

/** Python 3.10 has dropped an argument that raftos passes, but some students have corrected their raftos. */
const trial = [
  "import inspect, sys, raftos.server",
  "assert sys.version_info < (3, 10) or 'Queue(loop' not in inspect.getsource(raftos.server)",
  "print('raftos in %d.%d' % sys.version_info[:2])",
].join("; ");

const maxPythons = 40;
const maxAtOnce = 4;

const isWindows = process.platform === "win32";
const defaultNames = isWindows
  ? ["python", "py"]
  : ["python3", "python3.7", "python3.6", "python3.8", "python3.9"];
const pathsInEnvironment = isWindows ? ["python.exe", "Scripts/python.exe"] : ["bin/python"];

/** These folders of the home folder have an environment or a Python in each of their folders. */
const collections = [".virtualenvs", ".pyenv/versions", "AppData/Local/Programs/Python"];

async function pythonsOfEnvironments(): Promise<readonly string[]> {
  const home = homedir();
  const { VIRTUAL_ENV: virtual = "", CONDA_PREFIX: conda = "" } = process.env;
  const ofConda = await readFile(join(home, ".conda/environments.txt"), "utf8").catch(() => "");
  const folders = new Set([virtual, conda, ...ofConda.split(/\r?\n/)]);
  for (const parent of collections.map((each) => join(home, each))) {
    for (const name of await readdir(parent).catch(() => [])) folders.add(join(parent, name));
  }
  const paths = [...folders]
    .filter((folder) => isAbsolute(folder))
    .flatMap((folder) => pathsInEnvironment.map((path) => join(folder, path)));
  const exist = await Promise.all(paths.map((path) => pathExists(path)));
  return paths.filter((_, at) => exist[at]);
}
