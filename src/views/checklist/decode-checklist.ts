import * as v from "valibot";
import type { Checklist } from "./protocol.ts";

const button = v.nullable(v.object({ key: v.string(), label: v.string(), isPrimary: v.boolean() }));

const checklist = v.object({
  note: v.nullable(v.object({ text: v.string(), isProblem: v.boolean(), button })),
  items: v.array(
    v.object({
      id: v.string(),
      title: v.string(),
      state: v.picklist(["done", "open", "broken"]),
      stateText: v.string(),
      text: v.string(),
      button,
    }),
  ),
});

/** Reads an update from the extension; undefined if it is not a list. */
export function decodeChecklist(raw: unknown): Checklist | undefined {
  const { success, output } = v.safeParse(checklist, raw);
  return success ? output : undefined;
}
