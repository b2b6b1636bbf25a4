export { decodeReportRequest } from "./decode-request.ts";
export type { ReportAction, ReportPageRequest, ReportUpdate } from "./protocol.ts";
