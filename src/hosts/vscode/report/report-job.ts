import type { Job } from "../../../platform/node/index.ts";
import {
  writeReport,
  type ReportOutcome,
  type ReportRequest,
} from "../../../teaching/report/index.ts";

/** Writes a report, and says which share of it is done. */
export const reportJob: Job<ReportRequest, number, ReportOutcome> = (request, link) =>
  writeReport(request, { progress: (share) => link.say(share), signal: link.signal });
