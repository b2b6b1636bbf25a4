import { tourCommands, type TourGuide } from "../commands/index.ts";
import { markClassCommand } from "./marking/mark-class.ts";
import type { Practice } from "./practice/practice.ts";
import type { ReportEditors } from "./report/report-editors.ts";
import { writeReportCommand } from "./report/write-report.ts";
import { breakFile } from "./tour/break-file.ts";
import { openWalkthrough } from "./tour/walkthrough-contexts.ts";
import type { CommandsOf } from "../../../hosts/vscode/window/command.ts";

export function teachingCommands(
  guide: TourGuide,
  practice: Practice,
  editors: ReportEditors,
): CommandsOf<"teaching"> {
  return {
    ...tourCommands(guide),
    "raftLab.openWalkthrough": openWalkthrough,
    "raftLab.breakFile": breakFile,
    "raftLab.practise": (raw) => practice.guide.practise(raw),
    "raftLab.writeReport": (raw, context) => writeReportCommand(raw, { ...context, editors }),
    "raftLab.markClass": markClassCommand,
  };
}
