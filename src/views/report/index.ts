export {
  decodeReportRequest,
  type ReportAction,
  type ReportPageRequest,
  type ReportUpdate,
} from "./protocol.ts";
