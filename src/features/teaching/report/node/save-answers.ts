import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { writeAtomically } from "../../../../platform/node/index.ts";
import { withChecksum } from "../page/checksum.ts";
import { questionsSection } from "../questions.ts";
import { reportLabels } from "../report-of-run.ts";
import { toHtml } from "../to-html.ts";
import { readReportFile } from "./report-io.ts";
import { ReportFile } from "./report-file.ts";

const draftMark = "<div hidden data-raft-lab-draft></div>";

/**
 * Writes answers into the lab's report, by their questions. The report is their only place, so no two copies can
 * differ. If there is no report yet, a draft holds them, and the first report takes them over as any update does.
 * `cluster` is the one that the student has before them.
 */
export async function saveAnswers(
  path: string,
  answers: ReadonlyMap<string, string>,
  cluster?: string,
): Promise<void> {
  if ((await readReportFile(path)) === null) {
    await mkdir(dirname(path), { recursive: true });
    await writeAtomically(path, await withChecksum(draftHtml()));
  }
  const file = new ReportFile(path, () => {});
  for (const [label, text] of answers)
    file.type({ kind: "answer", label, repeats: 0 }, text, cluster);
  await file.save();
}

/** Whether a report has only the questions and their answers, and no run yet. */
export function isDraftReport(html: string): boolean {
  return html.includes(draftMark);
}

function draftHtml(): string {
  const draft = {
    title: "Raft lab report",
    name: null,
    date: null,
    warning:
      "Do not hand in this draft: it has your answers, but not your run. In VS Code, choose Write Lab Report.",
    summary: "",
    labels: reportLabels(),
    sections: [questionsSection([])],
  };
  return toHtml(draft, [draftMark]);
}
