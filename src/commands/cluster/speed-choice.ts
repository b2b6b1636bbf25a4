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
    label: `${speed} ×`,
    description: [
      ...(speed === 1 ? ["normal speed"] : []),
      ...(speed === currentSpeed ? ["now"] : []),
    ].join(", "),
    speed,
  }));
  const title = "Set Speed";
  const placeholder = "How fast should timers and messages run?";
  const active = items.find(({ speed }) => speed === currentSpeed);
  return host.pickOne({ title, placeholder, items: [...items, ...others], active });
}
