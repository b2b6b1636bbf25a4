import { refusalText } from "../../views/wording/sentences/index.ts";
import { speedRange } from "../../cluster/index.ts";
import type { Refused, SpeedSet } from "../host/command-results.ts";
import { speedArgument } from "../host/arguments.ts";
import type { Host } from "../host/host.ts";
import type { TextValidation } from "../host/prompts.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import type { ClusterCall } from "./cluster-call.ts";
import { performAction } from "./perform-action.ts";
import { pickSpeed } from "./speed-choice.ts";

export function pauseCluster(
  _raw: unknown,
  { running, host }: ClusterCall,
): Promise<Refused | undefined> {
  return performAction(running, { kind: "pause" }, "Pausing the cluster", host);
}

export function resumeCluster(
  _raw: unknown,
  { running, host }: ClusterCall,
): Promise<Refused | undefined> {
  return performAction(running, { kind: "resume" }, "Resuming the cluster", host);
}

export async function setSpeed(
  raw: unknown,
  { running, host }: ClusterCall,
): Promise<SpeedSet | Refused | undefined> {
  const speed = speedArgument(raw) ?? (await pickOrAskSpeed(running, host));
  if (speed === undefined) return undefined;
  const title = "Setting the speed";
  return (await performAction(running, { kind: "setSpeed", speed }, title, host)) ?? { speed };
}

const presetSpeeds: readonly number[] = [0.1, 0.25, 0.5, 1, 2, 5, 10];

async function pickOrAskSpeed(running: RunningCluster, host: Host): Promise<number | undefined> {
  const another = { label: "Another Speed…", description: "", speed: null };
  const choice = await pickSpeed(presetSpeeds, running.watch.view.speed, [another], host);
  return choice?.speed === null ? askSpeed(running, host) : choice?.speed;
}

async function askSpeed(running: RunningCluster, host: Host): Promise<number | undefined> {
  const { slowest, fastest } = speedRange;
  const answer = await host.askText({
    title: "Set Speed",
    prompt: `A factor from ${slowest} to ${fastest}, where 1 is normal speed.`,
    placeholder: "0.5",
    value: "",
    validate: (text) => validate(text, running),
    button: null,
  });
  return answer === undefined ? undefined : parseNumber(answer.text);
}

function validate(text: string, { format }: RunningCluster): TextValidation {
  const { slowest, fastest } = speedRange;
  const speed = parseNumber(text);
  if (speed >= slowest && speed <= fastest) return { isAcceptable: true, message: undefined };
  if (text.trim() === "") return { isAcceptable: false, message: undefined };
  const message = refusalText({ kind: "badSpeed", slowest, fastest }, format);
  return { isAcceptable: false, message: { message, severity: "error" } };
}

/** Reads a number; NaN if the text is none. Many users type a decimal comma, so it is accepted. */
function parseNumber(text: string): number {
  const digits = text.trim().replace(",", ".");
  return digits === "" ? NaN : Number(digits);
}
