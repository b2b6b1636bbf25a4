import type { Host } from "../host/host.ts";
import type { PickItem } from "../host/prompts.ts";

export interface SpeedItem extends PickItem {
  /** Null for the item with which the user types another speed. */
  readonly speed: number | null;
}

/** Lets the user choose the present speed, one of the presets, or one of the other items. */
export function pickSpeed(
  presetSpeeds: readonly number[],
  currentSpeed: number,
  others: readonly SpeedItem[],
  host: Host,
): Promise<SpeedItem | undefined> {
  const speeds = [...new Set([...presetSpeeds, currentSpeed])].toSorted(
    (one, other) => one - other,
  );
  const items = speeds.map((speed): SpeedItem => ({
    label: host.t("{0} ×", speed),
    description: [
      ...(speed === 1 ? [host.t("normal speed")] : []),
      ...(speed === currentSpeed ? [host.t("now")] : []),
    ].join(", "),
    speed,
  }));
  const title = host.t("Set Speed");
  const placeholder = host.t("How fast should timers and messages run?");
  const active = items.find(({ speed }) => speed === currentSpeed);
  return host.pickOne({ title, placeholder, items: [...items, ...others], active });
}
