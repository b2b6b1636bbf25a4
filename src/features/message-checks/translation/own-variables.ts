import type { ObservedVariables } from "../observed/index.ts";
import type { Variables } from "../../../trace/index.ts";

/** If two variables fit, neither is taken. */
export function findVotedForVariable(variables: Variables): ObservedVariables["votedFor"] {
  const [vote, other] = [...variables].filter(([name]) => /(?:^|\.)voted?_?for$/i.test(name));
  return vote === undefined || other !== undefined ? undefined : { name: vote[0], value: vote[1] };
}

/** The tester kills the nodes before the test ends, and `Kill` may reset any variable. */
export function isKilled(variables: Variables): boolean {
  return [...variables].some(([name, text]) => {
    return (text === "1" || text === "true") && /(?:^|\.)(?:is_?)?(?:dead|killed)$/i.test(name);
  });
}
