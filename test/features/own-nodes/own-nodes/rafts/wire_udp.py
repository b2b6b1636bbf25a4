"""Northeastern's datagrams: indexes begin at 0, entries are lists, and nothing ties a reply."""

import json
import socket
import threading

from dialect import Dialect

EVERYBODY = "FFFF"

DIALECT = Dialect(
    {
        "RequestVote": "requestvote",
        "RequestVoteReply": "vote",
        "AppendEntries": "append",
        "AppendEntriesReply": "append_reply",
        "lastLogIndex": "last_log_idx",
        "lastLogTerm": "last_log_term",
        "voteGranted": "granted",
        "prevLogIndex": "prev_log_idx",
        "prevLogTerm": "prev_log_term",
        "leaderCommit": "commit_idx",
        "matchIndex": "match_idx",
        "conflictIndex": "retry_at",
        **{name: name for name in ["type", "term", "entries", "success"]},
    },
    first_index=0,
    write_entry=lambda entry: [entry["term"], entry["command"]],
    read_entry=lambda entry: {"term": entry[0], "command": entry[1]},
)


class Wire:
    def __init__(self, receive, _folder, port, me, *others):
        self.receive = receive
        self.me, self.nodes = me, [me, *others]
        self.network = ("127.0.0.1", int(port))
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.bind(("127.0.0.1", 0))
        self.send_datagram(EVERYBODY, {"type": "hello"})
        threading.Thread(target=self.listen, daemon=True).start()

    def listen(self):
        while True:
            message = json.loads(self.socket.recv(65535))
            if message["type"] == "get":
                body = {"type": "read", "key": message["key"]}
            elif message["type"] == "put":
                body = {"type": "write", "key": message["key"], "value": message["value"]}
            else:
                body = DIALECT.read(message)
            self.receive(message["src"], {**body, "msg_id": message.get("MID")})

    def send(self, receiver, **body):
        if receiver not in self.nodes:
            self.send_datagram(receiver, {"MID": body["in_reply_to"], **answer_of(body)})
        elif body["type"] != "RequestVote":
            self.send_datagram(receiver, DIALECT.write(body))
        elif receiver == self.nodes[1]:
            # One datagram asks all peers for their votes.
            self.send_datagram(EVERYBODY, DIALECT.write(body))

    def send_datagram(self, receiver, fields):
        message = {"src": self.me, "dst": receiver, "leader": EVERYBODY, **fields}
        self.socket.sendto(json.dumps(message).encode(), self.network)


def answer_of(body):
    if body["type"] == "write_ok":
        return {"type": "ok"}
    if "leader" in body:
        return {"type": "redirect", "leader": body["leader"] or EVERYBODY}
    return {"type": "ok", "value": body.get("value", "")}
