import { nextMember, type Member } from "../../cluster/index.ts";
import type { Scenario } from "./scenario.ts";

/** The members of a scenario's cluster when it begins. */
export function initialMembers({ size }: Pick<Scenario, "size">): readonly Member[] {
  const members: Member[] = [];
  while (members.length < size) members.push(nextMember(members));
  return members;
}
