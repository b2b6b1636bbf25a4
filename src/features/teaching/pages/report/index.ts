export { decodeReportRequest, type ReportPageRequest } from "./decode-request.ts";
export type { ReportAction, ReportUpdate } from "./protocol.ts";
