import type { Entry, LogIndex } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { logEventKinds, type Check } from "./check.ts";
import { BoundedMap } from "./bounded-map.ts";

interface Committed {
  readonly sequence: number;
  readonly index: LogIndex;
  readonly event: TraceEvent;
}

/** At most this many clients are remembered. */
const clientLimit = 4096;

/**
 * §8: a client that gets no response sends its command again, but the command must be applied only once. Our
 * nodes ensure this: no log ever holds the command twice (dissertation §6.3).
 *
 * Commands without a session are not checked, because nobody can tell whether two equal ones are the same
 * command.
 */
export const repeatedCommandCommitsOnce: Check = {
  id: "repeated-command-commits-once",
  needs: [...logEventKinds, "requested", "committed"],
  watch(tracker) {
    /** For each client, its newest command that is committed. */
    const clients = new BoundedMap<string, Committed>(clientLimit);

    return {
      committed(event, report) {
        const { newCommit, newEntries } = tracker;
        if (newCommit === undefined) return;
        let index = newCommit.index - newEntries.length;
        for (const entry of newEntries) {
          index++;
          const session = sessionOf(entry);
          if (session === undefined) continue;
          const { client, sequence } = session;
          const known = clients.get(client);
          if (known === undefined || known.sequence < sequence) {
            clients.delete(client);
            clients.set(client, { sequence, index, event });
            continue;
          }
          report({
            about: `${client} ${sequence}`,
            text: `Command ${sequence} of client ${client} was committed at index ${index}, although its command ${known.sequence} was already committed at index ${known.index}.`,
            because: [known.event],
          });
        }
      },
    };
  },
};

function sessionOf(entry: Entry) {
  return entry.kind === "command" ? entry.session : undefined;
}
