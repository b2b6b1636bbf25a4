"""HTTP with JSON: the path names the call, and no field does. Clients use /kv/KEY."""

import http.client
import json
import queue
import threading
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from calls import TIMEOUT, CallingWire
from dialect import Dialect

DIALECT = Dialect(
    {
        "term": "term",
        "candidateId": "candidate",
        "lastLogIndex": "last_index",
        "lastLogTerm": "last_term",
        "voteGranted": "vote",
        "leaderId": "leader",
        "prevLogIndex": "prev_index",
        "prevLogTerm": "prev_term",
        "entries": "entries",
        "leaderCommit": "commit_index",
        "success": "ok",
        "conflictIndex": "next_index",
    },
    first_index=1,
    write_entry=lambda entry: {"term": entry["term"], **entry["command"]},
    read_entry=lambda entry: {
        "term": entry["term"],
        "command": {name: value for name, value in entry.items() if name != "term"},
    },
)

PATHS = {"RequestVote": "/raft/vote", "AppendEntries": "/raft/heartbeat"}
KINDS = {path: kind for kind, path in PATHS.items()}


class Wire(CallingWire):
    def __init__(self, receive, _folder, me, port, peers):
        super().__init__(receive, me, peers)
        server = Server(("127.0.0.1", int(port)), Handler)
        server.wire = self
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def call(self, receiver, body):
        request = urllib.request.Request(
            f"http://{self.addresses[receiver]}{PATHS[body['type']]}",
            json.dumps(DIALECT.write(body)).encode(),
            {"Content-Type": "application/json"},
        )
        try:
            with urllib.request.urlopen(request, timeout=TIMEOUT) as response:
                return DIALECT.read(json.load(response))
        except (OSError, http.client.HTTPException):
            return None


class Server(ThreadingHTTPServer):
    request_queue_size = 128


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        request = {**DIALECT.read(self.body()), "type": KINDS[self.path]}
        sender = request.get("candidateId") or request["leaderId"]
        self.answer(200, DIALECT.write(self.server.wire.ask(sender, request)))

    def do_PUT(self):
        self.serve_client({"type": "write", "value": self.body()["value"]})

    def do_GET(self):
        self.serve_client({"type": "read"})

    def serve_client(self, request):
        try:
            reply = self.server.wire.ask("client", {**request, "key": self.path[len("/kv/") :]})
        except queue.Empty:
            return self.answer(504, {"error": "not committed in time"})
        if "leader" in reply:
            return self.answer(421, {"ok": False, "error": "not leader", "leader": reply["leader"]})
        return self.answer(200, {"ok": True, "value": reply.get("value")})

    def body(self):
        return json.loads(self.rfile.read(int(self.headers["Content-Length"])))

    def answer(self, status, fields):
        body = json.dumps(fields).encode()
        try:
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)
        except ConnectionError:
            pass  # The caller has given up.

    def log_message(self, *_):
        """A line for each request would bury what the node says."""
