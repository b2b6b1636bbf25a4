/**
 * The bugs that cannot be seen in the files of a cluster, by name, and the reason for each. Some files
 * would show what the bug leads to, but random runs hardly ever get that far.
 */
export const undetectableBugs: Readonly<Record<string, string>> = {
  "a vote is sent before it is saved":
    "a node's output tells a vote before it is saved, so that one is told and gone after a crash proves nothing; it is told as information",
  "sessions expire by each node's own clock":
    "no file that the log language reads tells of sessions",
  "votes of an earlier term are counted":
    "whose votes a leader counted is not told, and two leaders in one term need more bad luck; votes told by all outputs could be counted",
  "a candidate counts its own vote before it is saved":
    "its output tells its vote before it is saved, too, and the vote is in the file moments later",
  "a vote is not free again in a newer term":
    "nothing wrong is written: elections fail, and terms rise without a leader, as they do where a majority is down",
  "a candidate must be more up to date than its voters":
    "nothing wrong is written: elections fail, and terms rise without a leader, as they do where a majority is down",
  "a newer term in a reply is ignored":
    "nothing wrong is written: the node learns of the term by the next request that it gets",
  "granting a vote does not put off an election of one's own":
    "nothing wrong is written: there are more elections than need be",
  "a candidate wants one vote more than a majority":
    "nothing wrong is written: elections fail, and terms rise without a leader, as they do where a majority is down",
  "a leader's term does not start with a no-op":
    "nothing wrong is written: raftos has no no-ops at all, and entries of earlier terms commit later",
  "a heartbeat is taken whatever stands before it":
    "the node notices it by itself and stops before it writes; its output says so in words, for which there is no code",
  "a follower commits entries that its leader has not sent it":
    "the design keeps it from ever showing in a whole cluster: only a sentence of a unit test sees it",
  "a follower acknowledges all it has, not what it was sent":
    "the design keeps it from ever showing in a whole cluster: only a sentence of a unit test sees it",
  "a late acknowledgement takes back a later one":
    "the design keeps it from ever showing in a whole cluster: only a sentence of a unit test sees it",
  "a refusal leads back behind what was acknowledged":
    "nothing wrong is written: entries are sent once more than need be",
  "acknowledgements of an earlier leadership are counted":
    "an entry is known to be committed that too few logs hold; a log that lags behind looks the same while its node is at work",
  "a save counts for whatever stands at its index now (ABA)":
    "the design keeps it from ever showing in a whole cluster: only a sentence of a unit test sees it",
  "a client is told committed when its entry is appended":
    "the output says that the entry is written, but not at which index; in order, the lines before it could tell",
  "a request is answered by its index alone, after another leader's entry came there":
    "the output says that an entry of this name is written, but not which",
  "a wal does not tell its last write from those before it":
    "the files come from a simulation, which has no wal",
  "damage to what was promised is cut off like a torn write":
    "the files come from a simulation, which has no wal",
  "a node that starts again trusts what a failed sync has left in memory":
    "the files come from a simulation, which has no wal",
  "after a failed sync a node goes on saving": "the files come from a simulation, which has no wal",
  "a snapshot names the newest members, though the entry that brought them comes after it":
    "the runs that are written out take no snapshots, and no file that is checked holds one",
};
