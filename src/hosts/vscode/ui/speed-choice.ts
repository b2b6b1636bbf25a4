import { l10n, type QuickPickItem } from "vscode";
import { pickOne } from "./ask.ts";

export interface SpeedItem extends QuickPickItem {
  /** Null for the item with which the user types another speed. */
  readonly speed: number | null;
}

/** Lets the user choose the present speed, one of the usual ones, or one of the other items. */
export function pickSpeed(
  usual: readonly number[],
  now: number,
  others: readonly SpeedItem[] = [],
): Promise<SpeedItem | undefined> {
  const speeds = [...new Set([...usual, now])].toSorted((one, other) => one - other);
  const items = speeds.map((speed): SpeedItem => ({
    label: l10n.t("{0} ×", speed),
    description: [
      ...(speed === 1 ? [l10n.t("normal speed")] : []),
      ...(speed === now ? [l10n.t("now")] : []),
    ].join(", "),
    speed,
  }));
  const title = l10n.t("Set Speed");
  const placeholder = l10n.t("How fast should timers and messages run?");
  const active = items.find(({ speed }) => speed === now);
  return pickOne({ title, placeholder, items: [...items, ...others], active });
}
