import type { Host } from "../host/host.ts";
import type { PickItem } from "../host/questions.ts";

export interface SpeedItem extends PickItem {
  /** Null for the item with which the user types another speed. */
  readonly speed: number | null;
}

/** Lets the user choose the present speed, one of the presets, or one of the other items. */
export function pickSpeed(
  presetSpeeds: readonly number[],
  now: number,
  others: readonly SpeedItem[],
  host: Host,
): Promise<SpeedItem | undefined> {
  const speeds = [...new Set([...presetSpeeds, now])].toSorted((one, other) => one - other);
  const items = speeds.map((speed): SpeedItem => ({
    label: host.t("{0} ×", speed),
    description: [
      ...(speed === 1 ? [host.t("normal speed")] : []),
      ...(speed === now ? [host.t("now")] : []),
    ].join(", "),
    speed,
  }));
  const title = host.t("Set Speed");
  const placeholder = host.t("How fast should timers and messages run?");
  const active = items.find(({ speed }) => speed === now);
  return host.pickOne({ title, placeholder, items: [...items, ...others], active });
}
