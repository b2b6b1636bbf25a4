import type { Job } from "../../../../platform/node/index.ts";
import { untilAborted } from "../../../../run/index.ts";
import { startDebugAdapter, type DapMessage, type DebugLaunch } from "../../index.ts";

/** `listening` is the first message: the job takes VS Code's messages as requests from then on. */
export type DebugJobMessage = DapMessage | "listening";

export const debugJob: Job<DebugLaunch, DebugJobMessage, void> = async (launch, channel) => {
  const adapter = startDebugAdapter(launch, (message) => channel.send(message));
  channel.onRequest((message: unknown) => adapter.take(message));
  channel.send("listening");
  await untilAborted(channel.signal);
  await adapter.close();
};
