import * as v from "valibot";
import { wholeNumberSchema } from "../../../../sources/settings/index.ts";
import { defaultLabTask } from "../../checklist/index.ts";
import { requirementIds, withPractice, type Task } from "../../marking/index.ts";
import type { PackedTask } from "../../practice/index.ts";

const labSchema = v.object({
  nodes: wholeNumberSchema(1, 9),
  entries: wholeNumberSchema(0, 1_000_000),
  points: v.record(v.picklist(requirementIds), wholeNumberSchema(0, 1_000_000)),
  questions: v.array(v.string()),
});

/** The teacher's task in this page, or else the ready-made lab. Undefined if the teacher's is damaged. */
export function labTaskOf(packed: PackedTask | undefined): Task | undefined {
  if (packed === undefined) return defaultLabTask;
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), labSchema), packed.lab);
  if (!read.success) return undefined;
  const { points: given, ...rest } = read.output;
  const requirements = requirementIds.flatMap((id) => {
    const points = given[id];
    return points === undefined ? [] : { id, points };
  });
  const task = { ...rest, requirements, handout: [] };
  return packed.task === null ? task : withPractice(task, packed.task);
}
