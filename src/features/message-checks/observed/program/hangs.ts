import { unreachable } from "../../../../raft/index.ts";
import type { ObservedDetector } from "../model/detector.ts";
import { needsWithoutMessages } from "../model/detector-needs.ts";
import type { GoroutineWait, HangCause, LockLeak, ProgramLine } from "../model/program-faults.ts";
import { faultsIn, isFailedTest } from "../model/test-end.ts";
import { durationText } from "../progress/stall.ts";
import {
  blameOnLines,
  faultyNodeText,
  fileLineText,
  functionText,
  type BlamedLine,
} from "./blamed-lines.ts";
import { LastActions } from "./last-actions.ts";

export const noDeadlock: ObservedDetector = {
  id: "no-deadlock",
  needs: needsWithoutMessages(),
  watch() {
    const past = new LastActions();
    return (fact, found) => {
      past.take(fact);
      for (const { node, blockage, isCertain } of faultsIn(fact, "hang")) {
        if (!isCertain && !isFailedTest(fact)) continue;
        const { text, details, lines } = explained(blockage, past.lastHandlerOf(node));
        const suspicion =
          blockage.kind === "twice" ? "seems to hang" : "does not respond for several seconds";
        found({
          about: "hang",
          text: `${faultyNodeText(node)} ${isCertain ? "hangs" : suspicion}: ${text}`,
          details,
          certainty: isCertain ? "proved" : "likely",
          because: past.eventsOf(node),
          ...blameOnLines(node, lines),
        });
      }
      for (const { node, at } of faultsIn(fact, "endlessLoop")) {
        found({
          about: "loop",
          text: `${faultyNodeText(node)} never waits: ${functionText(at)} keeps running without a sleep, a lock or a channel, so virtual time stands still`,
          // In real time, the loop may end when the clock or another goroutine has moved on.
          certainty: "likely",
          because: past.eventsOf(node),
          ...blameOnLines(node, [at]),
        });
      }
    };
  },
};

interface Explained {
  readonly text: string;
  readonly details?: readonly string[];
  /** The line that must change comes first. */
  readonly lines: readonly BlamedLine[];
}

function explained(blockage: HangCause, lastHandler: string | undefined): Explained {
  switch (blockage.kind) {
    case "held": {
      const { holder, isGuess, taken, wait, waiter, service } = blockage;
      const isOwn = taken.name === holder.name;
      const held = isOwn
        ? "with the lock held"
        : `with the lock that ${functionText(taken)} has taken`;
      const text = `${functionText(holder)} ${waitText(wait)}${isGuess ? ", probably" : ""} ${held}, while ${functionText(waiter)} waits for it`;
      const lines = [holder, waiter, ...(isOwn ? [] : [taken])];
      if (service === undefined) return { text, lines };
      const { reader, caller } = service;
      const why =
        caller === undefined
          ? "has made this call"
          : `waits for the lock that ${functionText(caller)} holds during this call`;
      return {
        text,
        details: [`the service cannot read applyCh, because ${functionText(reader)} ${why}`],
        lines: [...lines, ...(caller === undefined ? [] : [caller]), reader],
      };
    }
    case "twice": {
      const { taken, call, waiter } = blockage;
      if (call === undefined) {
        return {
          text: `${functionText(waiter)} takes the lock, which it has held since ${fileLineText(taken)}`,
          lines: [waiter, taken],
        };
      }
      const text = `${functionText(call)} holds the lock, and its call leads to ${functionText(waiter)}, which takes the lock again`;
      return { text, lines: [call, waiter] };
    }
    case "abandoned":
      return abandoned(blockage.waiter, blockage.leaks, lastHandler);
    case "left": {
      const { taken, leaks, heldFor, waiter } = blockage;
      const ways = leaks.slice(0, maxLeaks);
      const more = leaks.length > maxLeaks ? " or elsewhere" : "";
      const text = `${functionText(taken)} takes the lock and ${ways.map(leavingText).join(" or ")}${more} without Unlock`;
      const details = [
        `${durationText(heldFor)} later the lock is still held, and ${functionText(waiter)} waits for it`,
      ];
      const onlyExit = leaks.length === 1 ? leaks.map(({ left }) => left) : [];
      return { text, details, lines: [...onlyExit, taken] };
    }
    case "unread": {
      const { sender, call } = blockage;
      const text = `${functionText(sender)} sends on applyCh, but the service reads applyCh only after ${functionText(call)} has returned, which waits for this send`;
      return { text, lines: [sender, call] };
    }
    case "stopped": {
      const { holder, wait } = blockage;
      const text = `${functionText(holder)} ${waitText(wait)}, but nobody receives, so the service no longer reads applyCh`;
      return { text, lines: [holder] };
    }
    case "alone": {
      const { holder, wait } = blockage;
      return {
        text: `${functionText(holder)} ${waitText(wait)}, so the tester's call does not return`,
        lines: [holder],
      };
    }
    default:
      return unreachable(blockage);
  }
}

const maxLeaks = 3;

function abandoned(
  waiter: ProgramLine,
  leaks: readonly LockLeak[],
  lastHandler: string | undefined,
): Explained {
  if (leaks.length === 0) {
    const details =
      lastHandler === undefined ? [] : [`the last handler that returned was ${lastHandler}`];
    return {
      text: `${functionText(waiter)} waits for the lock, and Raft Lab cannot tell which function has taken it`,
      details,
      lines: [waiter],
    };
  }
  // A handler that keeps the lock is the last one that its node finishes.
  const isLast = ({ taken }: LockLeak) => Number(taken.name === lastHandler);
  const likeliest = leaks.toSorted((one, other) => isLast(other) - isLast(one)).slice(0, maxLeaks);
  const ways = likeliest.map((leak) => {
    return `${functionText(leak.taken)} takes the lock and ${leavingText(leak)} without Unlock`;
  });
  const waits = `${functionText(waiter)} waits for a lock that nobody will release`;
  const text =
    ways.length === 1 ? `${ways.join("")}, so ${waits}` : `${waits}; ${ways.join(", or ")}`;
  return { text, lines: [...likeliest.map(({ left }) => ({ ...left, isGuess: true })), waiter] };
}

function leavingText({ left, by }: LockLeak): string {
  return `${by === "return" ? "returns" : "continues its loop"} at ${fileLineText(left)}`;
}

export function waitText(wait: GoroutineWait): string {
  switch (wait.kind) {
    case "send":
      return `sends on ${wait.name}`;
    case "receive":
      return `waits to receive from ${wait.name}`;
    case "lock":
      return `waits for the second lock ${wait.name}`;
    case "select":
      return "waits in a select";
    case "reply":
      return "waits for the reply to a call";
    case "goroutines":
      return "waits for a WaitGroup";
    case "signal":
      return "waits for a signal";
    case "sleep":
      return "sleeps";
    case "work":
      return "keeps running";
    case "panic":
      return "has panicked";
    default:
      return unreachable(wait);
  }
}
