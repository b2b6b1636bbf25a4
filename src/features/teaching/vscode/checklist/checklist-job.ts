import { errorText, type Job } from "../../../../platform/node/index.ts";
import type { LabWork } from "../../checklist/index.ts";
import { LabWorkReader, type LabWorkPaths } from "../../checklist/node/index.ts";

export type LabWorkResponse =
  | { readonly kind: "work"; readonly work: LabWork }
  | { readonly kind: "error"; readonly text: string };

/** Reads the lab for its task, and then again for each request. It goes on until its thread is ended. */
export const checklistJob: Job<LabWorkPaths, LabWorkResponse, never> = (first, channel) => {
  const reader = new LabWorkReader();
  const respond = (paths: LabWorkPaths) =>
    void reader.read(paths).then(
      (work) => channel.send({ kind: "work", work }),
      (error: unknown) => channel.send({ kind: "error", text: errorText(error) }),
    );
  channel.onRequest(respond);
  respond(first);
  return new Promise(() => {});
};
