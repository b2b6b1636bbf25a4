export { decodeReportRequest, type ReportPageRequest } from "./decode-request.ts";
export {
  unknownHandIn,
  type ReportAction,
  type ReportUpdate,
  type ShownHandIn,
} from "./protocol.ts";
