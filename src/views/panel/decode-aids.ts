import * as v from "valibot";
import { figureRules } from "../../trace/index.ts";

const text = v.string();
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const list = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());
const rule = v.picklist(figureRules);

/** The parts of a picture that reading-aids.ts describes. */
export const aids = {
  bookmarks: list(v.object({ seq: count, time: v.number(), text })),
  rules: v.object({ followed: list(rule), counts: v.record(rule, count) }),
  outlook: v.object({
    about: v.picklist(["cluster", "node", "entry"]),
    lines: list(v.object({ text, section: text, at: v.nullable(v.number()) })),
  }),
};

export const changedAids = {
  bookmarks: v.exactOptional(aids.bookmarks),
  rules: v.exactOptional(aids.rules),
  outlook: v.exactOptional(aids.outlook),
};
