import type { Say } from "../wording/index.ts";
import type { FigureRule } from "../../trace/index.ts";

export interface RuleWords {
  readonly rule: FigureRule;
  readonly text: string;
  readonly section: string;
}

/** A part of Figure 2 with its rules. */
export interface RuleGroup {
  readonly title: string;
  readonly rules: readonly RuleWords[];
}

/** The rules of Figure 2 in our own words, grouped and ordered as in the figure. */
export function ruleGroups(say: Say): readonly RuleGroup[] {
  return [
    {
      title: say("Receivers of RequestVote"),
      rules: [
        of("refuse-old-candidate", "§5.1", say("Refuses a candidate of an older term.")),
        of(
          "vote-once-and-up-to-date",
          "§5.2, §5.4",
          say("Votes once in a term, and only for a log that is not behind its own."),
        ),
      ],
    },
    {
      title: say("Receivers of AppendEntries"),
      rules: [
        of("refuse-old-leader", "§5.1", say("Refuses a leader of an older term.")),
        of(
          "previous-entry-matches",
          "§5.3",
          say("Refuses entries if it lacks the one before them, of the same term."),
        ),
        of(
          "remove-conflicts",
          "§5.3",
          say("Removes an entry whose term differs from the leader's, and all entries after it."),
        ),
        of("append-missing", "§5.3", say("Appends the entries that it lacks.")),
        of("follow-commit", "§5.3", say("Raises its commitIndex to the leader's.")),
      ],
    },
    {
      title: say("All nodes"),
      rules: [
        of("apply-committed", "§5.3", say("Apply entries once they are committed.")),
        of(
          "adopt-newer-term",
          "§5.1",
          say("Adopt a newer term when they hear of one, and become followers."),
        ),
      ],
    },
    {
      title: say("Followers"),
      rules: [
        of("answer-requests", "§5.2", say("Answer candidates and leaders.")),
        of(
          "stand-on-timeout",
          "§5.2",
          say("Become candidates if they hear no leader for an election timeout."),
        ),
      ],
    },
    {
      title: say("Candidates"),
      rules: [
        of(
          "begin-election",
          "§5.2",
          say("Begin a new term, vote for themselves, and ask all others for their votes."),
        ),
        of("win-by-majority", "§5.2", say("Lead once they have the votes of a majority.")),
        of(
          "give-way-to-leader",
          "§5.2",
          say("Become followers if another node already leads the term."),
        ),
        of("stand-again", "§5.2", say("Begin another election if the timeout ends first.")),
      ],
    },
    {
      title: say("Leaders"),
      rules: [
        of(
          "send-heartbeats",
          "§5.2",
          say("Send heartbeats, so that no other node stands for election."),
        ),
        of(
          "take-commands",
          "§5.3",
          say("Append commands of clients, and answer once they are applied."),
        ),
        of(
          "send-from-next-index",
          "§5.3",
          say("Send each follower the entries from its nextIndex on."),
        ),
        of(
          "note-agreement",
          "§5.3",
          say("Raise a follower's nextIndex and matchIndex when it agrees."),
        ),
        of("go-back-on-refusal", "§5.3", say("Lower its nextIndex and try again when it refuses.")),
        of(
          "commit-own-term",
          "§5.3, §5.4",
          say("Commit an entry of their own term once a majority has stored it."),
        ),
      ],
    },
  ];
}

function of(rule: FigureRule, section: string, text: string): RuleWords {
  return { rule, section, text };
}
