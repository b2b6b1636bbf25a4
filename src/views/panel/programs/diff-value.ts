export interface ValueDiffSegment {
  readonly text: string;
  readonly isChanged: boolean;
}

/**
 * Splits a value into what has changed and what has not. Of a list that kept its length, only the changed
 * items count, so that the user sees at once whose nextIndex has moved.
 */
export function diffValue(value: string, before: string): readonly ValueDiffSegment[] {
  const [now, old] = [itemsOf(value), itemsOf(before)];
  if (now.length !== old.length) return [{ text: value, isChanged: true }];
  return now.map((text, at) => ({ text, isChanged: text !== old[at] }));
}

/** The items of a list or a map, and the signs around them. Any other value is one item. */
function itemsOf(value: string): readonly string[] {
  return /^[[{]/.test(value) ? value.split(/(, |[[\]{}])/).filter((text) => text !== "") : [value];
}
