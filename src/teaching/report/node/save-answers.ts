import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { writeAtomically } from "../../../platform/node/index.ts";
import type { Say } from "../../../views/wording/index.ts";
import { sealed } from "../page/seal.ts";
import { questionsSection } from "../questions.ts";
import { labelsIn } from "../report-of-run.ts";
import { toHtml } from "../to-html.ts";
import { readReportFile } from "./disk.ts";
import { ReportFile } from "./report-file.ts";

const draftMark = "<div hidden data-raft-lab-draft></div>";

/**
 * Writes answers into the lab's report, by their questions. The report is their only place, so no two copies can
 * differ. If there is no report yet, a draft holds them, and the first report takes them over as any update does.
 */
export async function saveAnswers(
  path: string,
  answers: ReadonlyMap<string, string>,
  say: Say,
): Promise<void> {
  if ((await readReportFile(path)) === null) {
    await mkdir(dirname(path), { recursive: true });
    await writeAtomically(path, await sealed(draftHtml(say)));
  }
  const file = new ReportFile(path, say, () => {});
  for (const [label, text] of answers) file.type({ kind: "answer", label, repeats: 0 }, text);
  await file.save();
}

/** Whether a report has only the questions and their answers, and no run yet. */
export function isDraftReport(html: string): boolean {
  return html.includes(draftMark);
}

function draftHtml(say: Say): string {
  const draft = {
    title: say("Raft lab report"),
    name: null,
    date: null,
    warning: say(
      "Do not hand in this draft: it has your answers, but not your run. In VS Code, choose Write Lab Report.",
    ),
    summary: "",
    labels: labelsIn(say),
    sections: [questionsSection([], say)],
  };
  return toHtml(draft, [draftMark]);
}
