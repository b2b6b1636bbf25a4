import type { TraceEvent } from "./event.ts";

/** True if two events are equal except for their `seq`. */
export function isSameHappening(one: TraceEvent, other: TraceEvent): boolean {
  return one.kind === other.kind && isDeepEqual({ ...one, seq: 0 }, { ...other, seq: 0 });
}

/** True if two plain values are equal, with everything in them. */
function isDeepEqual(one: unknown, other: unknown): boolean {
  if (Object.is(one, other)) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) {
    return false;
  }
  const keys = Object.keys(one);
  return (
    keys.length === Object.keys(other).length &&
    keys.every(
      (key) => Object.hasOwn(other, key) && isDeepEqual(memberOf(one, key), memberOf(other, key)),
    )
  );
}

function memberOf(value: object, key: string): unknown {
  return Reflect.get(value, key);
}
