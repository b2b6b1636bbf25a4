"""Students spell and count in many ways. A dialect turns the sample's messages into theirs."""

INDEXES = {"lastLogIndex", "prevLogIndex", "leaderCommit", "matchIndex", "conflictIndex"}


class Dialect:
    def __init__(self, names, first_index, write_entry, read_entry):
        """`names` has the types and fields that are sent. Other fields are left out."""
        self.names = names
        self.meanings = {name: meaning for meaning, name in names.items()}
        self.offset = first_index - 1
        self.write_entry, self.read_entry = write_entry, read_entry

    def write(self, message):
        sent = {meaning: value for meaning, value in message.items() if meaning in self.names}
        fields = converted(sent, self.names, self.offset, self.write_entry)
        return {self.names[meaning]: value for meaning, value in fields.items()}

    def read(self, fields):
        known = {self.meanings[name]: fields[name] for name in fields if name in self.meanings}
        return converted(known, self.meanings, -self.offset, self.read_entry)


def converted(message, types, offset, convert_entry):
    def value_of(meaning, value):
        if meaning == "type":
            return types.get(value, value)
        if meaning == "entries":
            return [convert_entry(entry) for entry in value]
        return value + offset if meaning in INDEXES else value

    return {meaning: value_of(meaning, value) for meaning, value in message.items()}


def completed(reply, request):
    """Adds what a leader knows from its own request, where the reply has no more than Figure 2."""
    if request["type"] == "RequestVote":
        return {**reply, "type": "RequestVoteReply"}
    return {
        "matchIndex": request["prevLogIndex"] + len(request["entries"]),
        "conflictIndex": max(1, request["prevLogIndex"]),
        **reply,
        "type": "AppendEntriesReply",
    }
