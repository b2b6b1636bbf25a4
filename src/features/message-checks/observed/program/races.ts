import type { ObservedDetector } from "../model/detector.ts";
import { needsWithoutMessages } from "../model/detector-needs.ts";
import type { RacingAccess } from "../model/program-faults.ts";
import { faultsIn } from "../model/test-end.ts";
import { blameOnLines, functionText } from "./blamed-lines.ts";

export const noDataRace: ObservedDetector = {
  id: "no-data-race",
  // The facts do not say whether Go has looked for races, unless it has found one.
  needs: needsWithoutMessages({ ending: (end) => faultsIn(end, "race").length > 0 }),
  watch: () => (fact, found) => {
    for (const { accesses } of faultsIn(fact, "race")) {
      const [one, other] =
        accesses[1].lacksLock && !accesses[0].lacksLock ? [accesses[1], accesses[0]] : accesses;
      const text = `data race: ${accessText(one, "a variable")}, while ${accessText(other, "it")}`;
      found({ about: text, text, ...blameOnLines(undefined, [one.at, other.at]) });
    }
  },
};

function accessText({ at, isWrite, lacksLock }: RacingAccess, what: string): string {
  return `${functionText(at)} ${isWrite ? "writes" : "reads"} ${what}${lacksLock ? " without the lock" : ""}`;
}
