import type { History } from "./history.ts";

/**
 * The moment of a run in virtual time just before one of the student's statements runs. The events of the
 * tester and the network have no statement, so they count only if a node's event shows that they are past.
 */
export function momentOfStatement(history: History, statement: number): number {
  let moment = history.start.seq;
  for (const event of history.events(moment, history.count)) {
    if (event.node === null || event.statement === undefined) continue;
    if (event.statement < statement) moment = event.seq + 1;
    else return event.step !== undefined && event.step <= statement ? event.seq : moment;
  }
  return moment;
}
