import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { currentClusterStatus } from "../../../../../src/features/teaching/checklist/cluster-status.ts";
import { saveRun } from "../../../../../src/sources/saved/index.ts";
import { initialMembers } from "../../../../../src/sources/scenario/index.ts";
import {
  createChecklist,
  type LabProgress,
  type LabWindowState,
} from "../../../../../src/features/teaching/checklist/index.ts";
import { checkLabProgress } from "../../support/check-lab-progress.ts";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { writeReport } from "../../../../../src/features/teaching/report/node/index.ts";
import { finishedRun } from "../../../../support/finished-run.ts";
import { playedLab } from "../../support/played-lab.ts";

const home = await mkdtemp(join(tmpdir(), "raft-lab-checklist-"));
after(() => rm(home, { recursive: true, force: true }));

/** A workspace in which a student works. */
export async function labStudent(
  files: Readonly<Record<string, string>> = {},
  narrowed = (progress: LabProgress) => progress,
) {
  const workspace = await mkdtemp(join(home, "lab-"));
  const at = (name: string) => join(workspace, name);
  const paths = {
    workspace,
    folder: at("raft-lab"),
    run: at("run.rafttrace"),
    report: at("lab-report.html"),
  };
  for (const [name, text] of Object.entries(files)) await writeFile(at(name), text);
  let cluster: LabWindowState["cluster"] = "none";
  return {
    paths,
    /** Does the lab from its beginning, with these steps of a scenario. */
    async does(...steps: readonly string[]) {
      const played = playedLab(...steps);
      await mkdir(paths.folder, { recursive: true });
      for (const [name, text] of played.files) await writeFile(join(paths.folder, name), text);
      const { history } = await finishedRun({ about: null, recorded: "everything" }, played.events);
      await saveRun(history, paths.run, {
        members: initialMembers({ size: 3 }),
        date: 0,
        run: { kind: "live" },
      });
      cluster = currentClusterStatus(history.view, (node) => node.replace("n", "node"));
    },
    async writesReport(questions: readonly string[] = []) {
      const { run: source, folder, report: out } = paths;
      const request = { source, folder, out, replaces: true, questions };
      assert.equal((await writeReport(request)).kind, "written");
    },
    async list() {
      const now = { isTourTaken: true, cluster };
      return createChecklist(narrowed(await checkLabProgress(paths)), now).checklist;
    },
    /** The note, and each step that says or offers something. The button that leads on has a `!`. Only the first step with a button lists it. */
    async sees(windowState: Partial<LabWindowState> = {}) {
      const progress = narrowed(await checkLabProgress(paths));
      const now = { isTourTaken: true, cluster, seenLogs: progress.logs, ...windowState };
      const { lead, note, items } = createChecklist(progress, now).checklist;
      const offers = (lead?.projects ?? []).flatMap(({ title: id, text, buttons }) =>
        (buttons.length === 0 ? [null] : buttons).map((button) => {
          return { id, state: "", text: button === null ? text : "", button };
        }),
      );
      const lines = [
        ...offers,
        ...(note ? [{ id: "note", state: "", ...note }] : []),
        ...items,
      ].flatMap(({ id, state, text, button: own }, row, all) => {
        const button = all.slice(0, row).some((each) => each.button?.key === own?.key) ? null : own;
        const offer = button && `[${button.label}]${button.isPrimary ? "!" : ""}`;
        const said = [text, offer ?? ""].join(" ").trim();
        return said === "" ? [] : `${id}${state === "broken" ? " broken" : ""}: ${said}`;
      });
      return { lines, done: items.filter(({ state }) => state === "done").map(({ id }) => id) };
    },
  };
}

/** The default lab without its second crash, for the tests of the other steps. */
export function withOneCrash(progress: LabProgress): LabProgress {
  const requirements = progress.requirements.filter(({ id }) => id !== "majority");
  if (progress.taskFile !== null) return progress;
  return { ...progress, task: defaultTask, requirements };
}
