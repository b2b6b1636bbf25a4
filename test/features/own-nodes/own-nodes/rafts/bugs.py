"""The planted bugs. Each replaces one piece of the sample's text, as a student would."""

import pathlib
import types

SAMPLE = pathlib.Path(__file__).resolve().parents[5] / "media" / "sample" / "raft.py"

BUGS = {
    # The sample suggests these four.
    "any-log-gets-votes": ("is_up_to_date = its_log >= my_log", "is_up_to_date = True"),
    "commits-alone": ("index = longest_first[self.majority - 1]", "index = longest_first[0]"),
    "reads-alone": ("skips_log = False", 'skips_log = request["type"] == "read"'),
    "forgets-log": ('self.log = state["log"]', ""),
    # These are for the tests only.
    "votes-twice": ("has_vote = self.votedFor in (None, candidate)", "has_vote = True"),
    "ignores-previous-entry": (
        'if self.log[prevLogIndex]["term"] != request["prevLogTerm"]:',
        "if False:",
    ),
}


def sample_with(bug):
    """The sample as a module. With None it is unchanged."""
    text = SAMPLE.read_text(encoding="utf-8")
    if bug is not None:
        right, wrong = BUGS[bug]
        if text.count(right) != 1:
            raise ValueError(f"The sample must hold this text once: {right}")
        text = text.replace(right, wrong)
    module = types.ModuleType("raft")
    exec(compile(text, str(SAMPLE), "exec"), module.__dict__)
    return module
