"""What gRPC and HTTP have in common: a request waits for its reply, in a thread of its own."""

import queue
import threading

from dialect import completed

TIMEOUT = 20


class CallingWire:
    """A subclass serves requests with `ask`, and has `call`, which gives a reply or None."""

    def __init__(self, receive, me, peers):
        self.receive = receive
        self.addresses = dict(peer.split("=") for peer in peers.split(","))
        self.me, self.nodes = me, [me, *self.addresses]

    def ask(self, sender, request):
        """Gives a request to the node, and returns its reply. Raises queue.Empty if none comes."""
        replies = queue.SimpleQueue()
        # The node hands `msg_id` back with its reply, whatever it is.
        self.receive(sender, {**request, "msg_id": replies})
        return replies.get(timeout=TIMEOUT)

    def send(self, receiver, **body):
        def exchange():
            reply = self.call(receiver, body)
            if reply is not None:
                self.receive(receiver, completed(reply, body))

        if "in_reply_to" in body:
            body.pop("in_reply_to").put(body)
        else:
            threading.Thread(target=exchange, daemon=True).start()
