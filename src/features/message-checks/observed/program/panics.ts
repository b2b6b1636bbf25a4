import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import { needsWithoutMessages } from "../model/detector-needs.ts";
import type { Panic, ProgramLine, RestartFlaw } from "../model/program-faults.ts";
import { faultsIn } from "../model/test-end.ts";
import { blameOnLines, faultyNodeText, functionText } from "./blamed-lines.ts";
import { LastActions } from "./last-actions.ts";

export const snapshotEntriesAreNotRead: ObservedDetector = {
  id: "snapshot-entries-are-not-read",
  needs: needsWithoutMessages({ occasions: ["snapshots"] }),
  watch() {
    const past = new LastActions();
    return (fact, found) => {
      past.take(fact);
      for (const panic of faultsIn(fact, "panic")) {
        const { node, message, missed = -1, snapshot, isBeforeLog } = panic;
        if (!isBeforeLog) continue;
        // An index below 0 is no entry: the code may have subtracted the snapshot's index twice.
        const entry = missed < 0 ? "before the beginning of its log" : `entry ${missed}`;
        const replaced = snapshot === 0 ? "the first entries" : `the entries up to ${snapshot}`;
        const text = `${faultyNodeText(node)} reads ${entry} in ${locationText(panic)}, but its snapshot has replaced ${replaced}`;
        found(panicFound(panic, text, [`it panics with "${message}"`], past));
      }
    };
  },
};

export const noPanic: ObservedDetector = {
  id: "no-panic",
  needs: needsWithoutMessages(),
  watch() {
    const past = new LastActions();
    return (fact, found) => {
      past.take(fact);
      for (const panic of faultsIn(fact, "panic")) {
        const { node, message, isBeforeLog } = panic;
        if (isBeforeLog) continue;
        const snapshot =
          panic.snapshot === 0 ? [] : [`its snapshot ends with entry ${panic.snapshot}`];
        const text = `${faultyNodeText(node)} panics in ${locationText(panic)} with "${message}"`;
        found(panicFound(panic, text, snapshot, past));
      }
      for (const { node, at, callers = [], message, request } of faultsIn(fact, "exit")) {
        const who = locationText({ at, callers }) + (callers.length === 0 ? "" : ",");
        const words = message === undefined ? "" : `: "${message}"`;
        const details = request === undefined ? [] : [request];
        const text = `${who} ends the program with log.Fatal${words}`;
        const because = past.eventsOf(node);
        const blame = blameOnLines(node, [at, ...callers]);
        // All assertions of a program may end in one line, so only their messages tell them apart.
        const reason = `exit ${message?.replaceAll(/\d+/g, "") ?? ""}`;
        found({
          about: functionText(at),
          text,
          reason,
          details,
          panic: message,
          because,
          ...blame,
        });
      }
    };
  },
};

/** Adds to the facts of a panic a guess if the source suggests one, and otherwise the node's last events. */
function panicFound(
  panic: Panic,
  text: string,
  details: readonly string[],
  past: LastActions,
): ObservedFinding {
  const { node, snapshot, restartFlaw } = panic;
  const flaw = snapshot > 0 && past.hasJustRestarted(node) ? restartFlaw : undefined;
  return {
    about: functionText(panic.at),
    text,
    details: flaw === undefined ? [...details, ...past.detailsOf(node)] : details,
    remarks: panic.request === undefined ? [] : [`At that moment, ${panic.request}`],
    guess: flaw && flawText(flaw),
    panic: panic.message,
    because: past.eventsOf(node),
    ...blameOnLines(node, [...linesOf(panic), ...(flaw ? [{ ...flaw.at, isGuess: true }] : [])]),
  };
}

function flawText({ kind, fields, at }: RestartFlaw): string {
  const names = fields.join(" and ");
  const mistake =
    kind === "unsaved"
      ? `does not save ${names}: the last index and term of the snapshot must be saved and restored with the log`
      : `overwrites the restored ${names}: it must set initial values before it reads the saved state`;
  return `the node has just restarted, and ${at.name} ${mistake}`;
}

function locationText({ at, callers }: Pick<Panic, "at" | "callers">): string {
  return [at, ...callers].map((line) => functionText(line)).join(", called by ");
}

function linesOf({ at, callers }: Panic): readonly ProgramLine[] {
  return [at, ...callers].toReversed();
}
