import type { FigureRule } from "../../../trace/index.ts";

export interface FormattedRule {
  readonly rule: FigureRule;
  readonly text: string;
  readonly section: string;
}

/** A part of Figure 2 with its rules. */
export interface RuleGroup {
  readonly title: string;
  readonly rules: readonly FormattedRule[];
}

/** The rules of Figure 2 in our own words, grouped and ordered as in the figure. */
export function ruleGroups(): readonly RuleGroup[] {
  return [
    {
      title: "Receivers of RequestVote",
      rules: [
        of("refuse-old-candidate", "§5.1", "Reject a candidate from an older term."),
        of(
          "vote-once-and-up-to-date",
          "§5.2, §5.4",
          "Vote once per term, and only for a candidate whose log is at least as up-to-date.",
        ),
      ],
    },
    {
      title: "Receivers of AppendEntries",
      rules: [
        of("refuse-old-leader", "§5.1", "Reject a leader from an older term."),
        of(
          "previous-entry-matches",
          "§5.3",
          "Reject any request, even a heartbeat, unless the preceding entry matches in index and term.",
        ),
        of(
          "remove-conflicts",
          "§5.3",
          "Delete an entry that conflicts with the leader's, and all that follow it.",
        ),
        of("append-missing", "§5.3", "Append any entries that are not in the log yet."),
        of(
          "follow-commit",
          "§5.3",
          "Advance commitIndex to the leader's, but not past the last new entry.",
        ),
      ],
    },
    {
      title: "All nodes",
      rules: [
        of("apply-committed", "§5.3", "Apply entries once they are committed."),
        of("adopt-newer-term", "§5.1", "On seeing a newer term, adopt it and become a follower."),
      ],
    },
    {
      title: "Followers",
      rules: [
        of(
          "answer-requests",
          "§5.2",
          "Respond to candidates and leaders. Like every node, save term, vote and log first.",
        ),
        of(
          "stand-on-timeout",
          "§5.2",
          "Become a candidate if the election timeout elapses without hearing from a leader or granting a vote.",
        ),
      ],
    },
    {
      title: "Candidates",
      rules: [
        of(
          "begin-election",
          "§5.2",
          "Start a new term, vote for self, reset the election timer, and request votes from all other nodes. Unlike in §5.1, our nodes do not resend a lost request.",
        ),
        of("win-by-majority", "§5.2", "Become leader on receiving votes from a majority."),
        of("give-way-to-leader", "§5.2", "Become a follower on hearing from the new leader."),
        of("stand-again", "§5.2", "Start a new election if the election timeout elapses."),
      ],
    },
    {
      title: "Leaders",
      rules: [
        of("send-heartbeats", "§5.2", "Send heartbeats, so that no other node starts an election."),
        of("take-commands", "§5.3", "Append each client command, and respond once it is applied."),
        of(
          "send-from-next-index",
          "§5.3",
          "Send each follower the entries starting at its nextIndex.",
        ),
        of(
          "note-agreement",
          "§5.3",
          "Update a follower's nextIndex and matchIndex when it accepts entries. Our leaders raise nextIndex earlier, when they send (pipelining, dissertation §10.2.2).",
        ),
        of(
          "go-back-on-refusal",
          "§5.3",
          "Decrease nextIndex and retry when a follower rejects entries.",
        ),
        of(
          "commit-own-term",
          "§5.3, §5.4",
          "Commit an entry from the current term once a majority has stored it.",
        ),
      ],
    },
  ];
}

function of(rule: FigureRule, section: string, text: string): FormattedRule {
  return { rule, section, text };
}
