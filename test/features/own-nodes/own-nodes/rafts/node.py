"""One node of the tests: the sample's Raft, on one of four wires, right or with a planted bug.

    node.py [OPTIONS] maelstrom FOLDER
    node.py [OPTIONS] udp FOLDER PORT ID OTHER-ID...
    node.py [OPTIONS] grpc FOLDER ID PORT ID=ADDRESS,...
    node.py [OPTIONS] http FOLDER ID PORT ID=ADDRESS,...
"""

import argparse
import importlib
import os
import queue
import signal
import sys
import threading
import time

sys.dont_write_bytecode = True

from bugs import BUGS, sample_with


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--bug", choices=BUGS)
    parser.add_argument("--by-hand", action="store_true", help="only SIGUSR1 starts an election")
    parser.add_argument("wire", choices=["maelstrom", "udp", "grpc", "http"])
    parser.add_argument("folder")
    parser.add_argument("words", nargs="*")
    options = parser.parse_args()

    sample = sample_with(options.bug)
    sample.HEARTBEAT_INTERVAL, sample.ELECTION_TIMEOUT = 0.1, (0.5, 1.0)
    # Only processes crash here, and a busy disk would stall the node.
    os.fsync = lambda _: None
    inbox = queue.SimpleQueue()
    Raft = by_hand(sample.Raft, inbox) if options.by_hand else patient(sample)

    def receive(sender, body):
        inbox.put({"src": sender, "body": body})

    module = importlib.import_module(f"wire_{options.wire}")
    wire = module.Wire(receive, options.folder, *options.words)
    raft = Raft(wire.me, wire.nodes, options.folder, wire.send)
    sample.say(f"is ready as process {os.getpid()}")
    sample.run(raft, inbox)


def patient(sample):
    """A Raft that waits longer after each of its elections, so that a busy machine gets a leader."""

    class PatientRaft(sample.Raft):
        def start_election(self):
            shortest = min(5, 1.25 * sample.ELECTION_TIMEOUT[0])
            sample.ELECTION_TIMEOUT = (shortest, 2 * shortest)
            super().start_election()

    return PatientRaft


def by_hand(Raft, inbox):
    """A Raft whose election timer runs out when the test says so, and at no other time."""

    class RaftByHand(Raft):
        def reset_election_timer(self):
            self.deadline = time.monotonic() + 86400

        def handle(self, sender, message):
            if message["type"] == "timeout":
                self.start_election()
            else:
                super().handle(sender, message)

    def await_signals():
        while signal.sigwait([signal.SIGUSR1]):
            inbox.put({"src": None, "body": {"type": "timeout"}})

    # Threads inherit the mask, so it is set before the first one starts.
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    threading.Thread(target=await_signals, daemon=True).start()
    return RaftByHand


main()
