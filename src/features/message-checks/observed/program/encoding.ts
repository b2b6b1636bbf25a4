import type { TraceEvent } from "../../../../trace/index.ts";
import type { ObservedDetector } from "../model/detector.ts";
import { needsWithoutMessages } from "../model/detector-needs.ts";
import { faultsIn, isFailedTest } from "../model/test-end.ts";
import { blameOnLines } from "./blamed-lines.ts";

// These rules are about how Go passes values through the lab's network and to the persister.

export const callFitsHandler: ObservedDetector = {
  id: "call-fits-handler",
  needs: needsWithoutMessages(),
  watch() {
    return (fact, found) => {
      for (const { types, at } of faultsIn(fact, "misfit")) {
        if (types === undefined) {
          const text =
            "a node passes its reply to Call by value, so Call cannot fill it in and ends the program: pass a pointer, as in &reply";
          found({ about: "", text, call: null });
          continue;
        }
        const { passed, taken } = types;
        const advice =
          taken === `*${passed}`
            ? "pass pointers, as in &args and &reply"
            : "the types must be the same";
        const text = `a node passes ${passed} to Call, but the handler takes ${taken}, so the lab's network panics: ${advice}`;
        found({ about: "", text, ...blameOnLines(undefined, at === undefined ? [] : [at]) });
      }
    };
  },
};

/** A field in lower case is harmless if its reader does not need it. So only the paper's fields are named. */
const ofElections =
  /^(?:(?:current|leader|candidate)?term|vote(?:granted|dfor)|candidateid|success)$/i;
const ofLogs =
  /^(?:command|cmd|entries|logs?|leadercommit|(?:prev|last)(?:log|included)(?:index|term))$/i;

export const fieldsAreExported: ObservedDetector = {
  id: "fields-are-exported",
  needs: needsWithoutMessages({ ending: isFailedTest }),
  watch() {
    /** The mistake is there from the beginning, before all its effects. */
    let first: TraceEvent | undefined;
    let hasEntries = false;
    return (fact, found, at) => {
      first ??= at;
      hasEntries ||= fact.kind === "started" && fact.isLeader;
      if (!isFailedTest(fact)) return;
      const isNeeded = (name: string) =>
        ofElections.test(name) || (hasEntries && ofLogs.test(name));
      for (const { type, fields, hasPanicked } of faultsIn(fact, "hiddenFields")) {
        const needed = fields.filter(({ name }) => hasPanicked || isNeeded(name));
        if (needed.length === 0) continue;
        const names = needed.map(({ name }) => name).join(", ");
        const effect = hasPanicked
          ? "panics when it must send the struct"
          : "neither sends nor saves such a field";
        const text = `${type} has ${needed.length === 1 ? "the field" : "the fields"} ${names} in lower case, and Go ${effect}: each name must begin with a capital letter`;
        const hint = hasPanicked ? {} : ({ certainty: "likely", at: first } as const);
        found({ about: type, text, ...blameOnLines(undefined, needed), ...hint });
      }
    };
  },
};
