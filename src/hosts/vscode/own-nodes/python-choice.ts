import { l10n, workspace, type Uri } from "vscode";
import { textOfUserFile } from "../../../cluster/index.ts";
import { writeAtomically } from "../../../platform/node/index.ts";
import {
  findRaftosPythons,
  pythonWithRaftos,
  setupName,
  withProgram,
  type Setup,
} from "../../../sources/own-nodes/index.ts";
import { askText, pickOne } from "../ui/ask.ts";
import { withProgressIfLong } from "../ui/progress.ts";

/**
 * If raftos cannot start in the setup's Python, lets the student choose another, and puts that into the file.
 * It runs the setup's program, so the student must have agreed to the setup. Undefined: they have cancelled.
 */
export async function settlePython(
  setup: Setup,
  file: Uri,
): Promise<"kept" | "changed" | undefined> {
  const { wire, project, nodes } = setup;
  const [old = ""] = nodes[0]?.command ?? [];
  if (wire !== "raftos" || !/python[\d.]{0,5}(?:\.exe)?$/i.test(old)) return "kept";
  if ((await pythonWithRaftos(old, project)) !== undefined) return "kept";
  const program = await chosenPython(old, project);
  if (program === undefined) return undefined;
  if (program === old) return "kept";
  const text = textOfUserFile(await workspace.fs.readFile(file));
  await writeAtomically(file.fsPath, withProgram(text, old, program));
  return "changed";
}

async function chosenPython(old: string, project: string): Promise<string | undefined> {
  const title = l10n.t("Choose a Python for raftos");
  const found = await withProgressIfLong(l10n.t("Looking for a Python with raftos"), () =>
    findRaftosPythons(project),
  );
  const pythons = found.map(({ program, version }) => {
    return { label: l10n.t("Python {0} with raftos", version), description: program, program };
  });
  const other = {
    label: l10n.t("Enter the path of a Python…"),
    detail: l10n.t("It must be Python 3.9 or older, with raftos installed."),
    program: undefined,
  };
  const chosen = await pickOne({
    title,
    placeholder: l10n.t("raftos does not seem to start in {0}", old),
    items: [...pythons, other, { label: l10n.t("Try {0} anyway", old), program: old }],
    active: undefined,
  });
  if (chosen !== other) return chosen?.program;
  const typed = await askText({
    title,
    prompt: l10n.t("The whole path of the program. It is saved in {0}.", setupName),
    placeholder: "/home/me/raftos-env/bin/python",
    value: "",
    judge: (text) => ({ isAcceptable: text.trim() !== "", message: undefined }),
    button: null,
  });
  return typed?.text.trim();
}
