"""board.py PORT PEERS: a board of stickers on a Raft whose leader sends its last index as leaderCommit."""
import json, random, sys, threading, time, urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

me, peers = sys.argv[1], sys.argv[2].split(",")
lock = threading.RLock()
term, voted_for, role, log, due = 0, None, "follower", [{"term": 0}], 0
held = {}


def wait():
    global due
    due = time.time() + random.uniform(1, 2)


def see(newer):
    global term, voted_for, role
    if newer > term:
        term, voted_for, role = newer, None, "follower"
        wait()


def call(peer, path, request, on_reply):
    def send():
        try:
            data = json.dumps(request).encode()
            reply = json.load(urllib.request.urlopen(f"http://{peer}{path}", data, timeout=1))
        except Exception:
            return
        with lock:
            see(reply["term"])
            if term == request["term"]:
                on_reply(peer, request, reply)

    threading.Thread(target=send, daemon=True).start()


def on_vote(peer, request, reply):
    global role
    if reply["voteGranted"] and role == "candidate":
        role = "leader"
        held.clear()


def on_copy(peer, request, reply):
    if reply["success"]:
        held[peer] = max(held.get(peer, 0), request["prevLogIndex"] + len(request["entries"]))


def tick():
    global term, voted_for, role
    if role == "leader":
        for peer in peers:
            at = held.get(peer, 0)
            previous = {"prevLogIndex": at, "prevLogTerm": log[at]["term"]}
            request = {"term": term, **previous, "entries": log[at + 1 :], "leaderCommit": len(log) - 1}
            call(peer, "/append_entries", request, on_copy)
    elif time.time() > due:
        term, voted_for, role = term + 1, me, "candidate"
        wait()
        last = {"lastLogIndex": len(log) - 1, "lastLogTerm": log[-1]["term"]}
        for peer in peers:
            call(peer, "/request_vote", {"term": term, "candidateId": me, **last}, on_vote)


def answer(path, body):
    global voted_for, role
    if path == "/sticker":
        if role != "leader":
            return {"ok": False, "error": "not the leader"}
        log.append({"term": term, "sticker": body.get("sticker")})
        return {"ok": True, "queued": True}
    if path == "/request_vote":
        see(body["term"])
        is_newer = (body["lastLogTerm"], body["lastLogIndex"]) >= (log[-1]["term"], len(log) - 1)
        is_granted = body["term"] == term and voted_for in (None, body["candidateId"]) and is_newer
        if is_granted:
            voted_for = body["candidateId"]
            wait()
        return {"term": term, "voteGranted": is_granted}
    see(body["term"])
    if body["term"] < term:
        return {"term": term, "success": False}
    role = "follower"
    wait()
    for at, entry in enumerate(body["entries"], body["prevLogIndex"] + 1):
        if at >= len(log) or log[at]["term"] != entry["term"]:
            log[at:] = [entry]
    return {"term": term, "success": True}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["content-length"])))
        with lock:
            reply = json.dumps(answer(self.path, body)).encode()
        self.send_response(200)
        self.send_header("content-length", str(len(reply)))
        self.end_headers()
        self.wfile.write(reply)

    def log_message(self, *_):
        pass


server = ThreadingHTTPServer(("127.0.0.1", int(me)), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
wait()
while True:
    time.sleep(0.1)
    with lock:
        tick()
