"""A node that misbehaves: trouble.py TROUBLE WIRE FOLDER WORD..., with the words of node.py."""

import json
import os
import socket
import subprocess
import sys
import time

trouble, wire, folder, *words = sys.argv[1:]
HUGE = 5 * 2**20


def announce(pid):
    print(f"is ready as process {pid}", file=sys.stderr, flush=True)


def first_peer():
    return words[2].split(",")[0].split("=")[1]


def send_to_peer(data):
    host, port = first_peer().split(":")
    with socket.create_connection((host, int(port))) as connection:
        connection.sendall(data)
        connection.recv(1)


def exits():
    sys.exit("has lost its way")


def floods():
    sys.stderr.write("is still here\n" * 200_000)


def garbage():
    if wire == "maelstrom":
        print("Hello, world", flush=True)
    elif wire == "udp":
        hello = {"src": words[1], "dst": "FFFF", "leader": "FFFF", "type": "hello"}
        sender = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        for datagram in [json.dumps(hello).encode(), b"Hello, world"]:
            sender.sendto(datagram, ("127.0.0.1", int(words[0])))
    else:
        send_to_peer(bytes(range(256)))


def huge():
    if wire == "maelstrom":
        print(json.dumps({"src": "n2", "dest": "n0", "body": {"type": "x" * HUGE}}), flush=True)
    elif wire == "grpc":
        import grpc

        call = grpc.insecure_channel(first_peer()).unary_unary("/lab.Node/ReplicateLog")
        call.future(bytes(HUGE)).exception()
    else:
        head = f"POST /raft/heartbeat HTTP/1.1\r\nHost: {first_peer()}\r\nContent-Length: {HUGE}"
        send_to_peer(head.encode() + b"\r\n\r\n" + bytes(HUGE))


def binds():
    socket.socket().bind(("127.0.0.1", int(os.environ["FIXED_PORT"])))


def has_child():
    """The child leaves the process group. The file PIDS gets a line for each process."""
    child = subprocess.Popen(["sleep", "600"], start_new_session=True)
    with open(os.environ["PIDS"], "a") as file:
        file.write(f"{os.getpid()}\n{child.pid}\n")


announce(os.getpid())
if wire in ("grpc", "http"):
    # The others' calls are taken and never answered.
    listener = socket.create_server(("127.0.0.1", int(words[1])))
try:
    globals()[trouble]()
except ConnectionError:
    pass  # The router has hung up.
time.sleep(600)
