import * as v from "valibot";

/**
 * What the host asks from the page when it exports a picture. The page answers with `answered` and
 * the same ticket.
 */
export type PageOrder =
  /** Asks for a PNG of an SVG picture, `scale` times as large. */
  | {
      readonly kind: "paint";
      readonly ticket: number;
      readonly svg: string;
      readonly scale: number;
    }
  /** Asks which part of the run the lanes of the timeline show. */
  | { readonly kind: "tellLanes"; readonly ticket: number };

const order = v.variant("kind", [
  v.object({ kind: v.literal("paint"), ticket: v.number(), svg: v.string(), scale: v.number() }),
  v.object({ kind: v.literal("tellLanes"), ticket: v.number() }),
]);

/** Undefined for all other messages, which are updates. */
export function decodePageOrder(raw: unknown): PageOrder | undefined {
  const { success, output } = v.safeParse(order, raw);
  return success ? output : undefined;
}
