import { commands, env, Uri, workspace, type Memento } from "vscode";
import { strictTextOfBytes } from "../../../platform/index.ts";
import { pathExists, writeAtomically } from "../../../platform/node/index.ts";
import {
  findRaftosPythons,
  pythonWithRaftos,
  replaceProgramInSetup,
  setupName,
  type RaftosPython,
  type Setup,
} from "../index.ts";
import { askText, pickOne } from "../../../hosts/vscode/ui/ask.ts";
import { notifyWithButtons } from "../../../hosts/vscode/ui/notifications.ts";
import { withProgressIfLong } from "../../../hosts/vscode/ui/progress.ts";

/** VS Code keeps the Python that the student chose last under this key, for all workspaces. */
const rememberedPython = "raftLab.raftosPython";

/** The Python that the student chose last, if raftos still starts in it; otherwise those that a search finds. */
export async function findUsablePythons(
  memento: Memento,
  folder?: string,
): Promise<readonly RaftosPython[]> {
  const program = memento.get<unknown>(rememberedPython);
  const last = typeof program === "string" ? await pythonWithRaftos(program, folder) : undefined;
  return last === undefined ? await findRaftosPythons(folder) : [last];
}

/** Whether the Python can be tried before the student agrees. A path or a copy of raftos may be the project's code. */
export async function canTryPythonUnasked({ nodes, project }: Setup): Promise<boolean> {
  const [program = ""] = nodes[0]?.command ?? [];
  const isPlainName = pythonName.exec(program)?.index === 0;
  return isPlainName && !(await pathExists(Uri.joinPath(Uri.file(project), "raftos").fsPath));
}

const pythonName = /python[\d.]{0,5}(?:\.exe)?$/i;

/**
 * If raftos cannot start in the setup's Python, lets the student choose another, and puts that into the file.
 * Without `hasConsent`, no Python runs in the project. Undefined: the nodes must not start.
 */
export async function ensureUsablePython(
  { wire, project, nodes }: Setup,
  file: Uri,
  { memento, hasConsent }: { readonly memento: Memento; readonly hasConsent: boolean },
): Promise<"kept" | "changed" | undefined> {
  const [old = ""] = nodes[0]?.command ?? [];
  if (wire !== "raftos" || !pythonName.test(old)) return "kept";
  const folder = hasConsent ? project : undefined;
  let program = old;
  while ((await pythonWithRaftos(program, folder)) === undefined) {
    const chosen = await chosenPython(program, () => findUsablePythons(memento, folder));
    if (chosen === undefined) return undefined;
    if (chosen === program) break;
    program = chosen;
  }
  if (program === old) return "kept";
  await memento.update(rememberedPython, program);
  const text = strictTextOfBytes(await workspace.fs.readFile(file));
  // The caller reads the file again, and reports its encoding.
  if (text === undefined) return "changed";
  await writeAtomically(file.fsPath, replaceProgramInSetup(text, old, program));
  return "changed";
}

async function chosenPython(
  old: string,
  find: () => Promise<readonly RaftosPython[]>,
): Promise<string | undefined> {
  const title = "Choose a Python for raftos";
  const found = await withProgressIfLong("Looking for a Python with raftos", find);
  const pythons = found.map(({ program, version }) => {
    return { label: `Python ${version} with raftos`, description: program, program };
  });
  const help = { label: "Show how to get a Python for raftos", program: undefined };
  const builtIn = {
    label: "Use Raft Lab's own cluster",
    detail: "It needs no Python and writes the same node files, but does not run your scripts.",
    program: undefined,
  };
  const other = {
    label: "Enter the path of a Python…",
    detail: "It must be Python 3.9 or older, with raftos installed.",
    program: undefined,
  };
  const chosen = await pickOne({
    title,
    placeholder: `raftos does not seem to start in ${old}`,
    items: [...pythons, help, builtIn, other, { label: `Try ${old} anyway`, program: old }],
    active: undefined,
  });
  if (chosen === help) await showHelp();
  if (chosen === builtIn) await commands.executeCommand("raftLab.startCluster");
  if (chosen !== other) return chosen?.program;
  const typed = await askText({
    title,
    prompt: `The full path of the program. It is saved in ${setupName}.`,
    placeholder: "/home/me/raftos-env/bin/python",
    value: "",
    validate: (text) => ({ isAcceptable: text.trim() !== "", message: undefined }),
    button: null,
  });
  return typed?.text.trim();
}

async function showHelp(): Promise<void> {
  const command = "conda create -n raftos -c conda-forge python=3.7";
  const detail = [
    `1. Install Miniforge or another conda, and run: ${command}`,
    "If conda has no Python 3.7 for your computer, use 3.8.",
    "2. Run “conda activate raftos”, and install raftos as your course describes.",
    "3. Start your scripts here again. Raft Lab finds the new Python.",
  ].join("\n\n");
  const buttons = [{ label: "Copy the Command" }];
  const text = "raftos needs Python 3.9 or older.";
  const chosen = await notifyWithButtons("information", text, buttons, { modal: true, detail });
  if (chosen !== undefined) await env.clipboard.writeText(command);
}
