import type { ObservedDetector } from "../model/detector.ts";
import type { LogMistake } from "../model/log-mistakes.ts";
import { needsMessages } from "../model/detector-needs.ts";
import { isFailedTest } from "../model/test-end.ts";

export const logIsWhatWasAccepted = audited("log-is-what-was-accepted");
export const logSurvivesRestart = audited("log-survives-restart");
export const previousEntryIsChecked = audited("previous-entry-is-checked");
export const requestDescribesOwnLog = audited("request-describes-own-log");

/**
 * A program may give the fields of its messages a meaning of its own, and then seems to contradict its
 * rebuilt log. So a contradiction is only a hint, and only for a test that has failed.
 */
function audited(id: LogMistake["rule"]): ObservedDetector {
  return {
    id,
    needs: needsMessages({
      assumptions: ["success", "entries"],
      all: ["entries", "otherMessage"],
      ending: isFailedTest,
    }),
    watch: (cluster) => (fact, found) => {
      if (!isFailedTest(fact)) return;
      const { mistake } = cluster.audit;
      if (mistake?.rule !== id) return;
      found({ ...mistake, about: "", because: [mistake.call?.requestEvent], certainty: "likely" });
    },
  };
}
