import { argumentFields } from "../../../commands/index.ts";
import { pickOrType } from "../../../hosts/vscode/ui/ask.ts";
import { realTimeWorkerCount, type RepeatOptions } from "../index.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";

const millisPerMinute = 60_000;
const maxMinutes = 24 * 60;
const maxTimes = 100_000;

/** Asks the user how often or how long to repeat a test. Returns undefined if the user cancels. */
export async function promptForRepeat(): Promise<RepeatOptions | Refused | undefined> {
  const items = [
    ...[20, 100, 500].map((times) => timesItem(times)),
    ...[10, 60].map((minutes) => minutesItem(minutes)),
  ];
  const chosen = await pickOrType({
    title: "Repeat Until It Fails",
    placeholder: "How often or how long? Type a number of runs, or a time such as 30 min",
    items,
    typed: parseRepeatInput,
  });
  if (chosen === undefined) return undefined;
  return (
    chosen.repeat ??
    refuse(`${chosen.label} is neither a number of runs nor a time such as 30 min.`)
  );
}

/** Reads `{ times, minutes, atOnce }` from a command's arguments; undefined if they are not valid. */
export function parseRepeatOptions(raw: unknown): RepeatOptions | undefined {
  const { times, minutes, atOnce } = argumentFields(raw);
  if (times === undefined && minutes === undefined) return undefined;
  const isGood =
    isWithin(times ?? 1, maxTimes) &&
    isWithin(minutes ?? 1, maxMinutes) &&
    isWithin(atOnce ?? 1, 64);
  if (!isGood) return undefined;
  return {
    times: times === undefined ? maxTimes : Number(times),
    millis: Number(minutes ?? maxMinutes) * millisPerMinute,
    atOnce: atOnce === undefined ? realTimeWorkerCount() : Number(atOnce),
  };
}

function isWithin(value: unknown, max: number): boolean {
  return typeof value === "number" && Number.isInteger(value) && value >= 1 && value <= max;
}

interface RepeatItem {
  readonly label: string;
  /** Null if the text is neither a number of runs nor a time. */
  readonly repeat: RepeatOptions | null;
}

/** Reads the text that a user types, such as `200` or `30 min`. */
export function parseRepeatInput(text: string): RepeatItem {
  const [, number, unit] = /^(\d{1,6})\s*(m|min|minutes?)?$/i.exec(text) ?? [];
  const amount = unit === undefined ? { times: Number(number) } : { minutes: Number(number) };
  const repeat = number === undefined ? undefined : parseRepeatOptions(amount);
  if (repeat === undefined) return { label: text, repeat: null };
  return unit === undefined ? timesItem(Number(number)) : minutesItem(Number(number));
}

function timesItem(times: number): RepeatItem {
  return { label: `${times} times`, repeat: parseRepeatOptions({ times }) ?? null };
}

function minutesItem(minutes: number): RepeatItem {
  return { label: `${minutes} minutes`, repeat: parseRepeatOptions({ minutes }) ?? null };
}
