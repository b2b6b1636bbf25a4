import type { WebviewPanel } from "vscode";
import {
  decodePanelRequest,
  type PageExportRequest,
  type PanelRequest,
} from "../../../views/panel/index.ts";

type PageResponse = Extract<PanelRequest, { readonly kind: "answered" }>["answer"];
/**
 * An order without its ticket. Each kind is treated alone, because `Omit` on all kinds together would drop
 * the fields that only one kind has.
 */
type WithoutTicket<Request> = Request extends PageExportRequest ? Omit<Request, "ticket"> : never;

/** The page must load and answer within this time. */
const timeoutMillis = 10_000;
let tickets = 0;

/**
 * Asks the panel's page for something that only a page can do. A hidden page loads anew when it is shown,
 * so it is asked again once it is ready. Returns undefined if the page does not answer in time.
 */
export function requestFromPage(
  { webview }: Pick<WebviewPanel, "webview">,
  pageRequest: WithoutTicket<PageExportRequest>,
): Promise<PageResponse | undefined> {
  const ticket = ++tickets;
  const ask = () => void webview.postMessage({ ...pageRequest, ticket });
  return new Promise((resolve) => {
    const end = (response: PageResponse | undefined) => {
      clearTimeout(timer);
      listening.dispose();
      resolve(response);
    };
    const timer = setTimeout(() => end(undefined), timeoutMillis);
    const listening = webview.onDidReceiveMessage((raw: unknown) => {
      const request = decodePanelRequest(raw);
      if (request?.kind === "ready") ask();
      if (request?.kind === "answered" && request.ticket === ticket) end(request.answer);
    });
    ask();
  });
}
