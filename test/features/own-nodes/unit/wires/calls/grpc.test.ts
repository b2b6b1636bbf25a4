import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import {
  connect,
  constants,
  createServer,
  type ClientHttp2Session,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
} from "node:http2";
import { connect as connectSocket } from "node:net";
import { buffer } from "node:stream/consumers";
import { test, type TestContext } from "node:test";
import { gzipSync } from "node:zlib";
import protobuf from "protobufjs";
import descriptor from "protobufjs/ext/descriptor.js";
import type { WireMessage } from "../../../../../../src/features/own-nodes/wire.ts";
import {
  grpcFrameOf,
  GrpcFrameSplitter,
} from "../../../../../../src/features/own-nodes/wires/calls/grpc-frames.ts";
import { longTest } from "../../../../../support/long-test.ts";
import { wiredNodes, type WiredOptions } from "./wired-nodes.ts";

const proto = `syntax = "proto3";
package lab;
service Raft {
  rpc Vote(Ballot) returns (Verdict);
  rpc Votes(stream Ballot) returns (stream Verdict);
  rpc SetVal(Pair) returns (Verdict);
  rpc GetVal(Key) returns (Verdict);
}
message Ballot { int64 term = 1; int32 last_index = 2; }
message Verdict { bool success = 1; string value = 2; }
message Pair { string key = 1; string value = 2; }
message Key { string key = 1; }`;
const { root } = protobuf.parse(proto, { keepCase: true });
root.resolveAll();
const frameOf = (type: string, values: object) =>
  grpcFrameOf(root.lookupType(type).encode(values).finish());
const ballot = (term: number) => frameOf("Ballot", { term });
const refusal = { success: false, value: "" };

const grpcNodes = (context: TestContext, options: WiredOptions = {}) =>
  wiredNodes(context, { wire: "grpc", files: { "protos/raft.proto": proto }, ...options });

/** A node that answers each message. */
function answering(respond: (frame: Buffer, headers: IncomingHttpHeaders) => object = () => ({})) {
  return createServer().on("stream", (stream, headers) => {
    const frames = new GrpcFrameSplitter();
    stream.respond({ "content-type": "application/grpc" }, { waitForTrailers: true });
    stream.on("data", (chunk: Buffer) => {
      for (const frame of frames.take(chunk) ?? [])
        stream.write(frameOf("Verdict", respond(frame, headers)));
    });
    stream.on("end", () => stream.end());
    stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
    stream.on("error", () => {});
  });
}

function channel(context: TestContext, port: number, options = {}): ClientHttp2Session {
  const session = connect(`http://127.0.0.1:${port}`, options).on("error", () => {});
  context.after(() => session.destroy());
  return session;
}

function begin(session: ClientHttp2Session, method: string, headers: OutgoingHttpHeaders = {}) {
  return session.request({ ":method": "POST", ":path": `/lab.Raft/${method}`, ...headers });
}

/** The status of the call, and the number of its replies. */
async function call(
  session: ClientHttp2Session,
  method = "Vote",
  body = ballot(2),
  headers: OutgoingHttpHeaders = {},
) {
  const stream = begin(session, method, headers);
  let status: unknown;
  const note = (said: IncomingHttpHeaders) => (status = said["grpc-status"]);
  const bytes = await buffer(stream.on("response", note).on("trailers", note).end(body));
  return [status, new GrpcFrameSplitter().take(bytes)?.length];
}

test("a call through the proxy is two messages with names, defaults and numbers", async (context) => {
  const lab = await grpcNodes(context);
  await lab.run(1, answering());
  const socket = connectSocket(lab.proxy(2), "127.0.0.1");
  socket.write(`CONNECT [::]:${lab.port(1)} HTTP/1.0\r\n\r\n`);
  assert.match(String(await once(socket, "data")), /^HTTP\/1.1 200 /);
  const session = channel(context, lab.port(1), { createConnection: () => socket });
  assert.deepEqual(await call(session, "Vote", ballot(2 ** 40)), ["0", 1]);
  assert.deepEqual(lab.seen(), [
    [2, 1, "Vote", { term: 2 ** 40, last_index: 0 }, undefined],
    [1, 2, "Vote", refusal, 1],
  ]);
});

test("a node that is down, a lost request and a lost reply give status 14, and the channel stays", async (context) => {
  const lab = await grpcNodes(context);
  const session = channel(context, lab.relay(0, 1));
  let heard = 0;
  assert.deepEqual(await call(session), ["14", 0]);
  await lab.run(
    1,
    answering(() => ({ value: `${++heard}` })),
  );
  for (const loser of [0, 1, 2]) {
    lab.router.decide = (message, id) =>
      message.from === loser ? message.lose() : message.deliver(id);
    assert.deepEqual(await call(session), loser === 2 ? ["0", 1] : ["14", 0]);
    assert.equal(heard, loser);
  }
});

test("the receiver's first metadata arrives before any message", async (context) => {
  const lab = await grpcNodes(context);
  await lab.run(
    1,
    createServer().on("stream", (stream) => {
      stream.on("error", () => {}).respond({ "content-type": "application/grpc", node: "two" });
    }),
  );
  const stream = begin(channel(context, lab.relay(0, 1)), "Votes").on("error", () => {});
  const [headers] = await once(stream, "response");
  assert.equal(headers.node, "two");
  assert.deepEqual(lab.seen(), []);
});

test("a node that ends during a call gives status 14", async (context) => {
  const lab = await grpcNodes(context);
  await lab.run(
    1,
    createServer().on("stream", (stream) => {
      stream.on("error", () => {});
      lab.wire.ended(1);
    }),
  );
  assert.deepEqual(await call(channel(context, lab.relay(0, 1))), ["14", 0]);
});

test("the deadline and a cancel reach the receiver, and a reply after the cancel is lost", async (context) => {
  const lab = await grpcNodes(context);
  const session = channel(context, lab.relay(0, 1));
  const events = new EventEmitter();
  await lab.run(
    1,
    createServer().on("stream", (stream, headers) => {
      stream.on("close", () => events.emit("closed", stream.rstCode, headers["grpc-timeout"]));
      stream.resume().respond();
      stream.write(frameOf("Verdict", {}));
    }),
  );
  lab.router.decide = (message, id) =>
    message.from === 0 ? message.deliver(id) : events.emit("reply", message);
  const stream = begin(session, "Vote", { "grpc-timeout": "1H" }).end(ballot(2));
  const [reply] = await once(events, "reply");
  stream.close(constants.NGHTTP2_CANCEL);
  const [code, timeout] = await once(events, "closed");
  assert.equal(code, constants.NGHTTP2_CANCEL);
  assert.match(timeout, /^3\d{6}m$/);
  assert.equal(reply.deliver(2), false);
  assert.deepEqual(await call(session, "Vote", ballot(2), { "grpc-timeout": "0m" }), ["4", 0]);
});

test("each message of a stream is read, also a compressed one, and they keep their order", async (context) => {
  const lab = await grpcNodes(context);
  const heard: Buffer[] = [];
  await lab.run(
    1,
    answering((frame) => ({ value: `${heard.push(frame)}` })),
  );
  const compressed = grpcFrameOf(gzipSync(ballot(2).subarray(5))).fill(1, 0, 1);
  const held: WireMessage[] = [];
  lab.router.decide = (message, id) => {
    if (id === 1) held.push(message);
    else for (const each of [message, ...held.splice(0)]) each.deliver(id);
  };
  const session = channel(context, lab.relay(0, 1));
  assert.deepEqual(await call(session, "Votes", Buffer.concat([ballot(1), compressed])), ["0", 2]);
  assert.deepEqual(heard, [ballot(1), compressed]);
  assert.deepEqual(lab.seen().slice(1, 3), [
    [0, 1, "Votes", { term: 2, last_index: 0 }, undefined],
    [1, 0, "Votes", { success: false, value: "1" }, undefined],
  ]);
});

test("a failed handler and a huge message get a sentence, and are no messages", async (context) => {
  const lab = await grpcNodes(context);
  await lab.run(
    1,
    createServer().on("stream", (stream) => {
      stream.respond({ "grpc-status": "2", "grpc-message": "list%20index" }, { endStream: true });
    }),
  );
  const session = channel(context, lab.relay(0, 1));
  assert.deepEqual(await call(session), ["2", 0]);
  assert.deepEqual(await call(session, "Vote", Buffer.from([0, 1, 0, 0, 0])), ["8", 0]);
  assert.deepEqual(lab.warnings, [
    "node2 answered Vote with the gRPC status 2: “list index”.",
    "node1 sent a request of more than 4 MB in Vote. The call was ended.",
  ]);
  assert.equal(lab.seen().length, 1);
});

test("names come from imports or generated Python, and files that disagree are not believed", async (context) => {
  const [set] = descriptor.FileDescriptorSet.toObject(root.toDescriptor())["file"];
  const literal = [...descriptor.FileDescriptorProto.encode(set).finish()]
    .map((byte) =>
      byte === 10
        ? String.raw`\n`
        : byte > 96 && byte < 123
          ? String.fromCodePoint(byte)
          : `\\x${byte.toString(16).padStart(2, "0")}`,
    )
    .join("");
  const [service = "", messages = ""] = proto.split(/(?=message Ballot)/);
  const imports = 'import "lab/types.proto"; import "google/protobuf/empty.proto";';
  const other = proto.replace("term = 1", "term = 3");
  const cases: readonly (readonly [WiredOptions, RegExp?])[] = [
    [{ files: { "raft_pb2.py": `DESCRIPTOR = pool.AddSerializedFile(b'${literal}')` } }],
    [
      {
        files: {
          "a/raft.proto": service + imports,
          "b/lab/types.proto": `syntax = "proto3"; package lab; ${messages}`,
        },
      },
    ],
    [{ files: { "a.proto": proto, "b.proto": other }, proto: ["a.proto"] }],
    [
      { files: { "a.proto": proto, "b.proto": other } },
      /a.proto and b.proto declare it differently|b.proto and a.proto/,
    ],
    [{ files: { "a.proto": "message {" } }, /a.proto cannot be read: /],
    [{ files: {} }, /No .proto file of the project declares \/lab.Raft\/Vote/],
  ];
  for (const [options, warning] of cases) {
    const lab = await grpcNodes(context, options);
    await lab.run(1, answering());
    assert.deepEqual(await call(channel(context, lab.relay(0, 1))), ["0", 1]);
    assert.deepEqual(
      lab.seen()[0]?.[3],
      warning ? {} : { term: 2, last_index: 0 },
      lab.warnings[0],
    );
    assert.match(lab.warnings[0] ?? "", warning ?? /^$/);
  }
});

longTest(
  "the calls of a client are learned from the .proto file, and a write that no append shows stays a guess",
  async (context) => {
    const lab = await grpcNodes(context);
    const data = new Map<unknown, unknown>();
    const heard = new Set<unknown>();
    await lab.run(
      0,
      answering((frame, { ":path": path }) => {
        const pair = root.lookupType("Pair");
        const { key, value } = pair.toObject(pair.decode(frame.subarray(5)));
        heard.add(path);
        if (value === undefined) return { success: true, value: data.get(key) };
        data.set(key, value);
        return { success: true };
      }),
    );
    const view = { leader: () => 0, isRaftCall: () => false };
    await lab.wire.client?.learning?.run(view, new AbortController().signal);
    assert.deepEqual([...heard], ["/lab.Raft/SetVal", "/lab.Raft/GetVal"]);
    const read = async () => {
      const outcome = await lab.perform(0, { kind: "read", key: "x" });
      return outcome.kind === "ok" && [outcome.value, outcome.guess?.name];
    };
    assert.deepEqual(await read(), [null, "write"]);
    assert.equal((await lab.perform(0, { kind: "write", key: "x", value: "1" })).kind, "ok");
    assert.deepEqual(await read(), ["1", "write"]);
  },
);

test("a call of the setup that cannot be made is named", async (context) => {
  const files = {
    "raft.proto": proto.replace("message Pair {", "message Pair { int32 serial = 3;"),
  };
  await assert.rejects(
    grpcNodes(context, { files, client: { write: { call: "SetVal" } } }),
    /give SetVal a "request" with its fields: serial, key, value/,
  );
  await assert.rejects(
    grpcNodes(context, { client: { write: { call: "Put" } } }),
    /one of lab.Raft\/Vote, /,
  );
});
