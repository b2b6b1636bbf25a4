import { l10n } from "vscode";
import { fieldsOf } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import type { Lab, Repeat } from "../../../sources/go-tests/index.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import { chosenRepeat, repeatNamed } from "./repeat-choice.ts";

/** How to run a test: with or without the race detector, once or repeatedly. */
export interface Way {
  readonly isRace: boolean;
  readonly repeat: Repeat | null;
  /** In a sharded lab, the group that the panel shows. */
  readonly group?: string;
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

/** In a sharded lab, adds the group: the one that is named, or else the one that the user chooses. */
export async function withGroup(
  way: Way,
  { groups }: Lab,
  named?: unknown,
): Promise<Way | undefined> {
  if (groups.length === 0) return way;
  if (typeof named === "string" || typeof named === "number")
    return { ...way, group: String(named) };
  const items = groups.map((group) => ({ label: l10n.t("Group {0}", group), group }));
  const title = l10n.t("Record Test");
  const placeholder = l10n.t("Which group should the panel show? All groups are checked.");
  const chosen = await pickOne({ title, placeholder, items, active: undefined });
  return chosen && { ...way, group: chosen.group };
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
