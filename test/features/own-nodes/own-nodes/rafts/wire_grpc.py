"""gRPC, as in Kleppmann's notes: lengths in place of indexes. Both calls share one reply type."""

import json
import os
import pathlib
import queue
from concurrent.futures import ThreadPoolExecutor

import grpc
from google.protobuf import descriptor_pb2, message_factory
from grpc_tools import protoc

from calls import TIMEOUT, CallingWire
from dialect import Dialect

DIALECT = Dialect(
    {
        "term": "term",
        "lastLogIndex": "log_length",
        "lastLogTerm": "last_term",
        "prevLogIndex": "prefix_length",
        "prevLogTerm": "prefix_term",
        "entries": "suffix",
        "leaderCommit": "commit_length",
    },
    first_index=1,
    write_entry=lambda entry: {"term": entry["term"], "command": json.dumps(entry["command"])},
    read_entry=lambda entry: {"term": entry.term, "command": json.loads(entry.command)},
)

# For each of the sample's requests: the method, its type, and the fields of sender and answer.
CALLS = {
    "RequestVote": ("AskForVote", "VoteRequest", "candidate_id", "voteGranted"),
    "AppendEntries": ("ReplicateLog", "LogRequest", "leader_id", "success"),
}


class Wire(CallingWire):
    def __init__(self, receive, folder, me, port, peers):
        super().__init__(receive, me, peers)
        self.types = compiled_types(folder)
        self.channels = {peer: grpc.insecure_channel(at) for peer, at in self.addresses.items()}
        handlers = {
            "SetVal": self.handler("SetRequest", "SetReply", self.set_value),
            "GetVal": self.handler("GetRequest", "GetReply", self.get_value),
        }
        for kind, (method, request_type, _, _) in CALLS.items():
            handlers[method] = self.handler(request_type, "Result", self.server_of(kind))
        # Otherwise gRPC would share a port that is taken.
        self.server = grpc.server(ThreadPoolExecutor(200), options=[("grpc.so_reuseport", 0)])
        service = grpc.method_handlers_generic_handler("lab.Node", handlers)
        self.server.add_generic_rpc_handlers([service])
        self.server.add_insecure_port(f"127.0.0.1:{port}")
        self.server.start()

    def handler(self, request_type, reply_type, serve):
        def handle(request, context):
            try:
                return self.types[reply_type](**serve(request)).SerializeToString()
            except queue.Empty:
                return context.abort(grpc.StatusCode.DEADLINE_EXCEEDED, "not committed in time")

        return grpc.unary_unary_rpc_method_handler(handle, self.types[request_type].FromString)

    def server_of(self, kind):
        _, _, sender, answer = CALLS[kind]

        def serve(request):
            fields = {name: getattr(request, name) for name in request.DESCRIPTOR.fields_by_name}
            reply = self.ask(str(fields[sender]), {**DIALECT.read(fields), "type": kind})
            return {"term": reply["term"], "result": reply[answer]}

        return serve

    def set_value(self, request):
        reply = self.ask("client", {"type": "write", "key": request.key, "value": request.value})
        return {"success": "leader" not in reply}

    def get_value(self, request):
        reply = self.ask("client", {"type": "read", "key": request.key})
        return {"success": "leader" not in reply, "value": reply.get("value", "")}

    def call(self, receiver, body):
        method, request_type, sender, answer = CALLS[body["type"]]
        request = self.types[request_type](**DIALECT.write(body), **{sender: int(self.me)})
        stub = self.channels[receiver].unary_unary(f"/lab.Node/{method}")
        try:
            reply = self.types["Result"].FromString(stub(request.SerializeToString(), TIMEOUT))
        except grpc.RpcError:
            return None
        return {"term": reply.term, answer: reply.result}


def compiled_types(folder):
    """The classes for the messages of raft.proto, by their names."""
    compiled = pathlib.Path(folder, "raft.descriptors")
    here = os.path.dirname(os.path.abspath(__file__))
    protoc.main(["protoc", f"-I{here}", f"--descriptor_set_out={compiled}", f"{here}/raft.proto"])
    files = descriptor_pb2.FileDescriptorSet.FromString(compiled.read_bytes()).file
    return {name.split(".")[1]: type for name, type in message_factory.GetMessages(files).items()}
