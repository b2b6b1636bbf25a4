import { l10n } from "vscode";
import { fieldsOf } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import type { Repeat } from "../../../sources/go-tests/index.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import { chosenRepeat, repeatNamed } from "./repeat-choice.ts";

/** How to run a test: with or without the race detector, once or repeatedly. */
export interface Way {
  readonly isRace: boolean;
  readonly repeat: Repeat | null;
}

export const once: Way = { isRace: false, repeat: null };

/** Asks the user how to run a test. */
export async function chosenWay(): Promise<Way | Refused | undefined> {
  const items = [
    { label: l10n.t("Run and Record"), isRace: false, isRepeated: false },
    { label: l10n.t("Run and Record with -race"), isRace: true, isRepeated: false },
    { label: l10n.t("Repeat Until It Fails"), isRace: false, isRepeated: true },
    { label: l10n.t("Repeat Until It Fails with -race"), isRace: true, isRepeated: true },
  ];
  const [title, placeholder] = [l10n.t("Record Test"), l10n.t("How should it run?")];
  const chosen = await pickOne({ title, placeholder, items, active: undefined });
  if (chosen?.isRepeated === true) return await askedWay(chosen.isRace);
  return chosen && { ...once, isRace: chosen.isRace };
}

/** Asks the user how often or how long to repeat a test until it fails. */
export async function askedWay(isRace: boolean): Promise<Way | Refused | undefined> {
  const repeat = await chosenRepeat();
  return repeat === undefined || "refused" in repeat ? repeat : { isRace, repeat };
}

/** Reads `{ isRace, repeat }` from the arguments of a command. `repeat: "ask"` asks the user. */
export async function wayNamed(raw: unknown): Promise<Way | Refused | undefined> {
  const { isRace: given, repeat } = fieldsOf(raw);
  const isRace = given === true;
  if (repeat === undefined) return { isRace, repeat: null };
  if (repeat === "ask") return await askedWay(isRace);
  const named = repeatNamed(repeat);
  if (named !== undefined) return { isRace, repeat: named };
  return refuse(l10n.t("To repeat a test, name a whole number of times or minutes."));
}
