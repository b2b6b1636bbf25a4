import * as v from "valibot";

/** The kinds of runs. A source says which one it makes, a saved run stores it, and titles name it. */
export const runOriginSchema = v.variant("kind", [
  v.strictObject({ kind: v.literal("live") }),
  /** Today the recipe is `{ seed }`. The format allows more. */
  v.strictObject({ kind: v.literal("simulation"), recipe: v.unknown() }),
  v.strictObject({ kind: v.literal("scenario"), name: v.string() }),
  /** A recorded test of a student's program. It has a `seed`, in its text form, if it ran in virtual time. */
  v.strictObject({
    kind: v.literal("recording"),
    test: v.string(),
    seed: v.exactOptional(v.string()),
  }),
  /** A run that was read from the logs of another program. `name` is their file or folder. */
  v.strictObject({ kind: v.literal("logs"), name: v.string() }),
  /** A student's own nodes, whose messages went through our router. `name` is their project. */
  v.strictObject({ kind: v.literal("ownNodes"), name: v.string(), wire: v.string() }),
]);

export type RunOrigin = Readonly<v.InferOutput<typeof runOriginSchema>>;

/** Whether the nodes of such a run are another program's. */
export const isObservedByRunKind: Readonly<Record<RunOrigin["kind"], boolean>> = {
  live: false,
  simulation: false,
  scenario: false,
  recording: true,
  logs: true,
  ownNodes: true,
};

/** The seed of a simulation; null for other runs, and if a saved run does not have it. */
export function seedOf(about: RunOrigin | null): number | null {
  const recipe = about?.kind === "simulation" ? about.recipe : null;
  const isObject = typeof recipe === "object" && recipe !== null;
  return isObject && "seed" in recipe && typeof recipe.seed === "number" ? recipe.seed : null;
}
