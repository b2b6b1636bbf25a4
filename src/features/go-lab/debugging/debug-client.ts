import * as v from "valibot";
import { errorText } from "../../../platform/node/index.ts";
import type { DapEvent, DapMessage, DapResponse } from "./debug-protocol.ts";

export interface DapRequest {
  readonly command: string;
  readonly parameters: unknown;
  /** Responds before the work is done. The handler's own result then no longer counts. */
  readonly respond: () => void;
}

export class WorkCancelled extends Error {}

const requestSchema = v.object({
  type: v.literal("request"),
  seq: v.number(),
  command: v.string(),
  arguments: v.nullish(v.unknown(), {}),
});

/** Shorter work shows no progress, which would only flicker. */
const progressDelayMillis = 700;

/** The editor, as the adapter sees it. */
export class DebugClient {
  readonly #send: (message: DapMessage) => void;
  #seq = 0;
  /** The progress that the client shows now. */
  #progressId: string | undefined;

  constructor(send: (message: DapMessage) => void) {
    this.#send = send;
  }

  /** Gives a request exactly one response: the handler's result, or its error. */
  async handleRequest(
    message: unknown,
    handle: (request: DapRequest) => Promise<unknown>,
  ): Promise<void> {
    const parsed = v.safeParse(requestSchema, message);
    if (!parsed.success) return;
    const { seq, command, arguments: parameters } = parsed.output;
    let isAnswered = false;
    const sendResponse = (outcome: Pick<DapResponse, "body" | "message" | "success">): void => {
      if (!isAnswered) this.#post({ type: "response", request_seq: seq, command, ...outcome });
      isAnswered = true;
    };
    try {
      const respond = () => sendResponse({ success: true, body: {} });
      sendResponse({ success: true, body: await handle({ command, parameters, respond }) });
    } catch (error) {
      const text = errorText(error);
      // Otherwise VS Code answers the user's own click on Cancel with a dialog about an error.
      const quiet = { body: { error: { id: 1, format: text, showUser: false } } };
      sendResponse({ success: false, message: text, ...(error instanceof WorkCancelled && quiet) });
    }
  }

  event(event: string, body?: object): void {
    this.#post({ type: "event", event, body });
  }

  /** Writes into the Debug Console. What is `important` may also get a notification. */
  print(sentences: string, category: "console" | "important" = "console"): void {
    this.event("output", { category, output: `${sentences}\n` });
  }

  /** Returns the function that ends the progress. */
  beginProgress(title: string): () => void {
    const timer = setTimeout(() => {
      this.#progressId = String(this.#seq);
      this.event("progressStart", { progressId: this.#progressId, title, cancellable: true });
    }, progressDelayMillis);
    return () => {
      clearTimeout(timer);
      if (this.#progressId !== undefined)
        this.event("progressEnd", { progressId: this.#progressId });
      this.#progressId = undefined;
    };
  }

  progress(fraction: number): void {
    if (this.#progressId === undefined) return;
    const percentage = Math.round(100 * fraction);
    this.event("progressUpdate", { progressId: this.#progressId, percentage });
  }

  #post(message: DapResponse | DapEvent): void {
    this.#send({ seq: ++this.#seq, ...message });
  }
}
