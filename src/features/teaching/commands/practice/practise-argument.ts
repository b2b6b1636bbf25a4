import type { CourseExercise } from "../../practice/index.ts";
import { questionKinds } from "../../questions/index.ts";
import { argumentFields } from "../../../../commands/index.ts";

export type PractiseTarget =
  | { readonly kind: "first" | "name" | "mistake" }
  | { readonly kind: "exercise" | "lesson"; readonly id: string };

/** Reads the id of a puzzle or of a kind of question, `{ lesson }`, or what another row of the tree passes. */
export function practiseArgument(raw: unknown): PractiseTarget {
  if (typeof raw === "string") return { kind: "exercise", id: raw };
  const { lesson, changesName, showsMistake } = argumentFields(raw);
  if (typeof lesson === "string") return { kind: "lesson", id: lesson };
  if (changesName === true) return { kind: "name" };
  return { kind: showsMistake === true ? "mistake" : "first" };
}

/** Whatever is no kind of question is taken for a puzzle. */
export function exerciseNamed(id: string): CourseExercise {
  const kind = questionKinds.find((each) => each === id);
  return kind === undefined ? { kind: "puzzle", id } : { kind: "questions", id: kind };
}
