"""Maelstrom, as in its own guide: index 1 is a placeholder, and `in_reply_to` ties a reply."""

import itertools
import json
import os
import sys
import threading

from dialect import Dialect, completed

DIALECT = Dialect(
    {
        "RequestVote": "request_vote",
        "RequestVoteReply": "request_vote_res",
        "AppendEntries": "append_entries",
        "AppendEntriesReply": "append_entries_res",
        "candidateId": "candidate_id",
        "lastLogIndex": "last_log_index",
        "lastLogTerm": "last_log_term",
        "voteGranted": "vote_granted",
        "leaderId": "leader_id",
        "prevLogIndex": "prev_log_index",
        "prevLogTerm": "prev_log_term",
        "leaderCommit": "leader_commit",
        **{name: name for name in ["type", "term", "entries", "success", "msg_id", "in_reply_to"]},
    },
    first_index=2,
    write_entry=lambda entry: {"term": entry["term"], "op": entry["command"]},
    read_entry=lambda entry: {"term": entry["term"], "command": entry["op"]},
)


class Wire:
    def __init__(self, receive, _folder):
        self.receive = receive
        self.ids = itertools.count(1)
        self.requests = {}
        first = json.loads(input())
        init = first["body"]
        self.me, self.nodes = init["node_id"], init["node_ids"]
        self.send(first["src"], type="init_ok", in_reply_to=init["msg_id"])
        threading.Thread(target=self.listen, daemon=True).start()

    def listen(self):
        for line in sys.stdin:
            message = json.loads(line)
            sender, body = message["src"], message["body"]
            if sender in self.nodes:
                body = DIALECT.read(body)
            if "in_reply_to" not in body:
                self.receive(sender, body)
            elif body["in_reply_to"] in self.requests:
                self.receive(sender, completed(body, self.requests.pop(body["in_reply_to"])))
        os._exit(0)

    def send(self, receiver, **body):
        if "in_reply_to" not in body:
            # A reply to an earlier life of this node must not find a request of this one.
            body["msg_id"] = os.getpid() * 1_000_000 + next(self.ids)
            self.requests[body["msg_id"]] = body
        if receiver in self.nodes:
            body = DIALECT.write(body)
        print(json.dumps({"src": self.me, "dest": receiver, "body": body}), flush=True)
