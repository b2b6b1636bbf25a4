import { checkFoundFiles } from "../../src/hosts/cli/check/check-folder.ts";
import { textReport } from "../../src/hosts/cli/check/check-report.ts";
import type { LabFolder } from "../../src/sources/node-files/index.ts";
import { checkSubmission, defaultTask } from "../../src/features/teaching/marking/index.ts";
import { contradictionsSection } from "../../src/features/teaching/report/report-of-files.ts";

/** The first `FILE:LINE` that each reader shows to its user; undefined if it names none. */
export function firstLocationsIn(lab: LabFolder) {
  return { check: firstOfCheck(lab), report: firstOfReport(lab), marks: firstOfMarks(lab) };
}

/** The text that `raft-lab check` prints for these files. */
export function checkTextOf(lab: LabFolder): string {
  const found = {
    toLab: () => lab,
    uncompared: [],
    paths: new Map(),
    lines: null,
    notices: [],
    skipped: [],
    below: "",
    wals: new Map(),
    unusedWals: [],
  };
  return textReport({ ...checkFoundFiles(found), analyses: [] }, "");
}

function firstOfCheck(lab: LabFolder): string | undefined {
  const [, file, line = "1"] =
    /^([^\s:]+)(?::(\d+):\d+)? (?:cause|error|warning) /m.exec(checkTextOf(lab)) ?? [];
  return file && `${file}:${line}`;
}

function firstOfReport(lab: LabFolder): string | undefined {
  const [table] = contradictionsSection(lab).blocks;
  return table?.kind === "table" ? table.rows[0]?.[1] : undefined;
}

/** The reason for lost points of `agree` or `rules`, or else the first problem that costs none. */
function firstOfMarks(lab: LabFolder): string | undefined {
  const { requirements, uncounted } = checkSubmission({ lab, folder: "", run: null }, defaultTask);
  const { place: location } =
    requirements.find(
      ({ id, verdict }) => (id === "agree" || id === "rules") && verdict === "missed",
    ) ?? {};
  if (location) return `${location.file}:${location.line}`;
  const [, file, line] = /^(\S+), line (\d+)/.exec(uncounted[0] ?? "") ?? [];
  return file && `${file}:${line}`;
}
