import { InputBoxValidationSeverity, l10n } from "vscode";
import { refusalText } from "../../../views/wording/sentences/index.ts";
import { speedRange } from "../../../cluster/index.ts";
import type { SpeedSet } from "../ui/api.ts";
import { speedArgument } from "../ui/arguments.ts";
import { askText, type Judgement } from "../ui/ask.ts";
import type { RunningCluster } from "../window/running-cluster.ts";
import type { Refused } from "../ui/notifications.ts";
import { performAction } from "../window/perform-action.ts";
import { pickSpeed } from "../ui/speed-choice.ts";

export function pauseCluster(_raw: unknown, running: RunningCluster): Promise<Refused | undefined> {
  return performAction(running, { kind: "pause" }, l10n.t("Pausing the cluster"));
}

export function resumeCluster(
  _raw: unknown,
  running: RunningCluster,
): Promise<Refused | undefined> {
  return performAction(running, { kind: "resume" }, l10n.t("Resuming the cluster"));
}

export async function setSpeed(
  raw: unknown,
  running: RunningCluster,
): Promise<SpeedSet | Refused | undefined> {
  const speed = speedArgument(raw) ?? (await chosenSpeed(running));
  if (speed === undefined) return undefined;
  const title = l10n.t("Setting the speed");
  return (await performAction(running, { kind: "setSpeed", speed }, title)) ?? { speed };
}

const usualSpeeds: readonly number[] = [0.1, 0.25, 0.5, 1, 2, 5, 10];

async function chosenSpeed(running: RunningCluster): Promise<number | undefined> {
  const another = { label: l10n.t("Another Speed…"), description: "", speed: null };
  const choice = await pickSpeed(usualSpeeds, running.watch.view.speed, [another]);
  return choice?.speed === null ? askSpeed(running) : choice?.speed;
}

async function askSpeed(running: RunningCluster): Promise<number | undefined> {
  const { slowest, fastest } = speedRange;
  const answer = await askText({
    title: l10n.t("Set Speed"),
    prompt: l10n.t("A factor from {0} to {1}, where 1 is normal speed.", slowest, fastest),
    placeholder: "0.5",
    value: "",
    judge: (text) => judgementOf(text, running),
    button: null,
  });
  return answer === undefined ? undefined : numberIn(answer.text);
}

function judgementOf(text: string, { words }: RunningCluster): Judgement {
  const { slowest, fastest } = speedRange;
  const speed = numberIn(text);
  if (speed >= slowest && speed <= fastest) return { isAcceptable: true, message: undefined };
  if (text.trim() === "") return { isAcceptable: false, message: undefined };
  const message = refusalText({ kind: "badSpeed", slowest, fastest }, words);
  return { isAcceptable: false, message: { message, severity: InputBoxValidationSeverity.Error } };
}

/** Reads a number; NaN if the text is none. Many users type a decimal comma, so it is accepted. */
function numberIn(text: string): number {
  const digits = text.trim().replace(",", ".");
  return digits === "" ? NaN : Number(digits);
}
