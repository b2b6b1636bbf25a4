import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { EventEmitter, once } from "node:events";
import {
  createServer,
  get,
  request,
  type IncomingMessage,
  type RequestOptions,
  type ServerResponse,
} from "node:http";
import { connect } from "node:net";
import type { Wire } from "../../../../../../src/features/own-nodes/wire.ts";
import { networkInterfaces } from "node:os";
import { text } from "node:stream/consumers";
import { test, type TestContext } from "node:test";
import { promisify } from "node:util";
import { gzipSync } from "node:zlib";
import {
  messageBytesLimit,
  type ClientOutcome,
} from "../../../../../../src/features/own-nodes/wire.ts";
import {
  readHttpReply,
  readHttpRequest,
} from "../../../../../../src/features/own-nodes/wires/calls/http-values.ts";
import { until } from "../../../../../support/until.ts";
import { listenAsOnMac } from "../../listen-as-on-mac.ts";
import { serve, wiredNodes } from "./wired-nodes.ts";

/** The status and the body of the response, or `broken`. */
function post(
  port: number,
  path: string,
  body = "{}",
  options: RequestOptions = {},
): Promise<string> {
  return new Promise((resolve) => {
    request(
      { host: "127.0.0.1", port, path, method: "POST", agent: false, ...options },
      (response) => {
        resolve(text(response).then((reply) => `${response.statusCode} ${reply}`));
      },
    )
      .on("error", () => resolve("broken"))
      .end(body);
  });
}

function voter(heard: string[] = []) {
  return createServer((incoming, response) => {
    void text(incoming).then((body) => {
      heard.push(`${incoming.url} ${body}`);
      return response.end('{"granted":true}');
    });
  });
}

const granted = '200 {"granted":true}';

test("a request and its reply are two messages, by a relay and by the proxy with any spelling", async (context) => {
  const lab = await wiredNodes(context, {});
  const heard: string[] = [];
  await lab.run(1, voter(heard));
  assert.equal(await post(lab.relay(0, 1), "/vote", '{"term":2}'), granted);
  assert.deepEqual(heard, ['/vote {"term":2}']);
  assert.deepEqual(lab.seen(), [
    [0, 1, "/vote", { term: 2 }, undefined],
    [1, 0, "/vote", { granted: true }, 1],
  ]);
  const addresses = ["localhost", "127.0.0.1", "0.0.0.0", "[::]", "[::1]"].map(
    (host) => `${host}:${lab.port(1)}`,
  );
  for (const address of [...addresses, `127.0.0.1:${lab.relay(0, 1)}`]) {
    assert.equal(await post(lab.proxy(2), `http://${address}/vote`), granted, address);
    assert.deepEqual(lab.seen().at(-2), [2, 1, "/vote", {}, undefined]);
  }
});

test("the proxy reaches nothing but the nodes that run", async (context) => {
  const lab = await wiredNodes(context, {});
  let connections = 0;
  const count = () => connections++;
  const stranger = await serve(context, voter().on("connection", count));
  await lab.run(1, voter().on("connection", count));
  const others = [
    `127.0.0.1:${stranger}`,
    `localhost:${lab.proxy(1)}`,
    `elsewhere.invalid:${lab.port(1)}`,
  ];
  for (const port of [lab.proxy(0), lab.relay(0, 1)]) {
    for (const address of [...others, `localhost:${lab.port(1)}@127.0.0.1:${stranger}`]) {
      assert.match(await post(port, `http://${address}/`), /^403 /, address);
      const socket = connect(port, "127.0.0.1");
      socket.write(`CONNECT ${address} HTTP/1.1\r\n\r\n`);
      assert.match(await text(socket), /^HTTP\/1.1 403 /, address);
    }
  }
  assert.match(await post(lab.proxy(0), "/", "", { headers: { host: others[0] } }), /^403 /);
  assert.match(await post(lab.relay(0, 1), "/", "", { headers: { origin: "null" } }), /^403 /);
  assert.match(lab.warnings[0] ?? "", /^node1 called 127.0.0.1:\d+, and was refused/);
  // Another program may take the port of a node that is down.
  lab.wire.ended(1);
  assert.equal(await post(lab.relay(0, 1), "/"), "broken");
  assert.equal(connections, 0);
});

test("a port that another program has is found before a node starts", async (context) => {
  const port = await serve(context, voter());
  const nodes = [{ command: ["./raft"], environment: {}, address: { host: "localhost", port } }];
  await assert.rejects(
    wiredNodes(context, { nodes }),
    new RegExp(`Port ${port} of node1 is taken`),
  );
});

test("a port that another program has is found even if the system would share it", async (context) => {
  const port = await serve(context, voter());
  listenAsOnMac(context);
  const nodes = [{ command: ["./raft"], environment: {}, address: { host: "localhost", port } }];
  await assert.rejects(wiredNodes(context, { nodes }), /Port \d+ of node1 is taken/);
});

test("a program that takes the port of a crashed node is not called after the restart", async (context) => {
  const lab = await wiredNodes(context, {});
  const heard: string[] = [];
  const other = voter(heard);
  await serve(context, other, lab.port(1));
  await lab.wire.prepareRestart?.(1);
  lab.start(1);
  assert.equal(await post(lab.relay(0, 1), "/vote"), "broken");
  assert.deepEqual(heard, []);
  assert.match(lab.warnings.join(), /^Port \d+ of node2 is taken/);

  other.close();
  await lab.wire.prepareRestart?.(1);
  await lab.run(1, voter(heard));
  await post(lab.relay(0, 1), "/vote");
  assert.equal(heard.length, 1);
});

test("a lost request never arrives, a lost reply comes after the work, and both break the call", async (context) => {
  const lab = await wiredNodes(context, {});
  const heard: string[] = [];
  await lab.run(1, voter(heard));
  for (const loser of [0, 1]) {
    lab.router.decide = (message, id) =>
      message.from === loser ? message.lose() : message.deliver(id);
    assert.equal(await post(lab.relay(0, 1), "/vote"), "broken");
    assert.equal(heard.length, loser);
  }
});

test("a request to a node that does not listen yet counts as lost", async (context) => {
  const lab = await wiredNodes(context, {});
  const arrived: unknown[] = [];
  lab.router.decide = (message, id) => arrived.push(message.deliver(id));
  lab.start(1);
  assert.equal(await post(lab.relay(0, 1), "/vote"), "broken");
  await serve(context, voter(), lab.port(1));
  assert.equal(await post(lab.relay(0, 1), "/vote"), granted);
  assert.deepEqual(arrived, [false, true, true]);
});

test("a caller that gives up closes the receiver's connection", async (context) => {
  const lab = await wiredNodes(context, {});
  const caller = new AbortController();
  const events = new EventEmitter();
  await lab.run(
    1,
    createServer((_incoming, response) => {
      response.on("close", () => events.emit("closed"));
      caller.abort();
    }),
  );
  await Promise.all([
    once(events, "closed"),
    post(lab.relay(0, 1), "/vote", "{}", { signal: caller.signal }),
  ]);
  assert.equal(lab.seen().length, 1);
});

/** A call whose reply the test writes, piece by piece. */
async function openCall(context: TestContext, type: string) {
  const lab = await wiredNodes(context, {});
  const server = createServer();
  await lab.run(1, server);
  const call = get({ host: "127.0.0.1", port: lab.relay(0, 1), path: "/watch", agent: false });
  const head = new Promise<IncomingMessage | "broken">((resolve) => {
    call.on("response", resolve).on("error", () => resolve("broken"));
  });
  const callee = await new Promise<ServerResponse>((resolve) => {
    server.on("request", (_incoming, response) => resolve(response));
  });
  callee.writeHead(200, { "content-type": type }).flushHeaders();
  const replies = () =>
    lab
      .seen()
      .slice(1)
      .map((message) => message[3]);
  return { lab, head, callee, replies };
}

test("each message of a streamed reply is passed on before the reply ends", async (context) => {
  for (const [type, pieces] of [
    ["application/json", ['{"term":1}', '{\n"term":2\n}\n']],
    ["application/x-ndjson", ['{"term":1}\n{"te', 'rm":2}\n']],
    ["text/event-stream", ['data: {"term":1}\n\n', ': alive\n\ndata: {"term":2}\r\n\r\n']],
  ] as const) {
    const { head, callee, replies } = await openCall(context, type);
    if (type !== "application/json") await head;
    callee.write(pieces[0]);
    const reply = await head;
    assert(reply !== "broken");
    let received = "";
    reply.on("data", (chunk: Buffer) => (received += chunk.toString()));
    while (!received.includes("1}")) await once(reply, "data");
    callee.write(pieces[1]);
    while (received !== pieces.join("")) await once(reply, "data");
    callee.end();
    await once(reply, "end");
    assert.deepEqual(replies(), [{ term: 1 }, { term: 2 }], type);
  }
});

test("the status of a reply in chunks does not arrive before its message", async (context) => {
  const { lab, head, callee, replies } = await openCall(context, "application/json");
  lab.router.decide = () => void lab.wire.close();
  callee.write("\n");
  callee.end('{"granted":true}');
  assert.equal(await head, "broken");
  assert.deepEqual(replies(), [{ granted: true }]);
});

test("known fault: any program on this computer can send a message in a node's name", async (context) => {
  const lab = await wiredNodes(context, {});
  await lab.run(1, voter());
  lab.start(0);
  assert.equal(await post(lab.relay(0, 1), "/vote", '{"term":1}'), granted);
  assert.deepEqual(lab.seen()[0]?.slice(0, 2), [0, 1]);
});

function adviceOf({ silenceAdvice }: Wire): Promise<string> {
  assert(typeof silenceAdvice === "function");
  return silenceAdvice();
}

test("the advice about silence says first that no node listens, and never asks for what the file has", async (context) => {
  const adviceFor = async (peers: string) => {
    const nodes = [0, 1].map(() => ({ command: ["./raft", "{port}", peers], environment: {} }));
    const lab = await wiredNodes(context, { nodes });
    lab.start(0);
    assert.match(await adviceOf(lab.wire), /^No node listens on its port yet/);
    await lab.run(1, createServer());
    return await adviceOf(lab.wire);
  };
  assert.match(await adviceFor("-v"), /Give them their peers' addresses with \{peers\}/);
  assert.match(await adviceFor("{peers}"), /^raft-nodes.jsonc gives.*If it expects URLs/);
  assert.match(await adviceFor("{all:http://{address}}"), /^raft-nodes.jsonc gives.*with HTTP\.$/);
});

test("nodes that get no port are told so, and not that the file gives them one", async (context) => {
  const nodes = [0, 1].map(() => ({ command: ["./raft", "{all}"], environment: {} }));
  const lab = await wiredNodes(context, { nodes });
  lab.start(0);
  assert.match(await adviceOf(lab.wire), /passes no \{port\}, and has no "address"/);
});

test("a node that finds its port among those of all nodes is not told that it gets none", async (context) => {
  const lab = await wiredNodes(context, {
    nodes: [{ command: ["./raft", "{index}", "{all}"], environment: {} }],
  });
  lab.start(0);
  assert.match(await adviceOf(lab.wire), /^No node listens on its port yet/);
});

test("a node with an address in the file is not told that it has none", async (context) => {
  const address = { host: "localhost", port: (await wiredNodes(context, {})).port(0) };
  const lab = await wiredNodes(context, {
    nodes: [{ command: ["./raft"], environment: {}, address }],
  });
  lab.start(0);
  assert.match(await adviceOf(lab.wire), /^No node listens on its port yet/);
});

test("a program that ignores the proxy gets our ports as its peers, and the advice says why", async (context) => {
  const files = { "net.py": 'options = [("grpc.enable_http_proxy", 0)]' };
  for (const [wire, line, project, why] of [
    ["http", "python3 -I node.py", {}, /bypassing Raft Lab\. With -I, Python skips/],
    ["http", "uv run python -uE -m node", {}, /With -uE/],
    ["grpc", "python3 node.py", files, /bypassing Raft Lab\. net\.py seems to turn off/],
    ["http", "python3 -u node.py -I 1", files, undefined],
    ["grpc", "python3 -I node.py", {}, undefined],
  ] as const) {
    const nodes = [0, 1].map(() => ({ command: line.split(" "), environment: {} }));
    const lab = await wiredNodes(context, { wire, nodes, files: project });
    assert.equal(lab.relay(0, 1) !== lab.port(1), why !== undefined, line);
    assert.match(await adviceOf(lab.wire), why ?? /^Check that .* bypass Raft Lab/);
  }
});

test("a node is reached on its second port, and its call to itself is no message", async (context) => {
  const lab = await wiredNodes(context, {});
  const { port2 } = lab.nodeAt(1);
  await lab.run(1, voter(), port2);
  assert.equal(await post(lab.proxy(1), `http://localhost:${port2}/vote`), granted);
  assert.deepEqual(lab.seen(), []);
  assert.equal(await post(lab.proxy(0), `http://localhost:${port2}/vote`), granted);
  assert.equal(lab.seen().length, 2);
});

test("a node's id serves as its host name, and another host name is said to be the trouble", async (context) => {
  const lab = await wiredNodes(context, {});
  await lab.run(1, voter());
  assert.equal(await post(lab.proxy(0), `http://node2:${lab.port(1)}/vote`), granted);
  await post(lab.proxy(0), `http://node3:${lab.port(1)}/vote`);
  assert.equal(lab.seen().length, 2);
  assert.match(lab.warnings.join(), /the port is that of node2, but the host name is not/);
});

test("a program in Node.js that sends a request with a term to itself is told so", async (context) => {
  const nodes = [0, 1, 2].map(() => ({ command: ["node", "raft.js"], environment: {} }));
  const lab = await wiredNodes(context, { nodes });
  await lab.run(0, voter());
  const script = `for (const [path, body] of [["put", "{}"], ["vote", '{"term":1}']])
    await fetch("http://127.0.0.1:${lab.port(0)}/" + path, { method: "POST", body });`;
  const env = { ...process.env, ...lab.nodeAt(0).environment };
  await promisify(execFile)(process.execPath, ["--input-type=module", "-e", script], { env });
  assert.match(lab.warnings.join(), /^node1 sends \S*vote to itself/);
  assert.deepEqual(lab.seen(), []);
});

test("a node that listens only on IPv6 is reached", async (context) => {
  const addresses = Object.values(networkInterfaces()).flat();
  if (!addresses.some((each) => each?.address === "::1"))
    return context.skip("this computer has no IPv6");
  const lab = await wiredNodes(context, {});
  await lab.run(1, voter(), lab.port(1), "::1");
  return assert.equal(await post(lab.relay(0, 1), "/vote"), granted);
});

test("a huge message, garbage and a failed handler each get a sentence", async (context) => {
  const lab = await wiredNodes(context, {});
  await lab.run(
    1,
    createServer((_incoming, response) => response.writeHead(500).end("oops")),
  );
  assert.equal(await post(lab.relay(0, 1), "/append", "x".repeat(messageBytesLimit + 1)), "broken");
  await once(connect(lab.relay(0, 1), "127.0.0.1").end("vote for me\n").resume(), "close");
  assert.equal(await post(lab.relay(0, 1), "/vote"), "500 oops");
  assert.deepEqual(
    lab.warnings.map((sentence) => sentence.split(". ")[0]),
    [
      "node1 sent a request of more than 4 MB in /append",
      "node1 sent something that is neither plain gRPC nor plain HTTP",
      "node2 answered /vote with the HTTP status 500: “oops”.",
    ],
  );
  assert.equal(lab.seen().length, 1);
});

test("a program for Node keeps the true addresses, and its calls still come to the router", async (context) => {
  const nodes = [0, 1].map(() => ({ command: ["node", "raft.js", "{index}"], environment: {} }));
  const lab = await wiredNodes(context, { nodes });
  await lab.run(1, voter());
  assert.equal(lab.nodeAt(0).id, "node0");
  assert.equal(lab.relay(0, 1), lab.port(1));
  const script = `fetch("http://localhost:${lab.port(1)}/a").then(() =>
    http.get("http://127.0.0.1:${lab.port(1)}/b", () => process.exit()))`;
  await promisify(execFile)(process.execPath, ["-e", script], {
    env: { ...process.env, ...lab.nodeAt(0).environment },
  });
  assert.deepEqual(
    lab.seen().map((message) => message[2]),
    ["/a", "/a", "/b", "/b"],
  );
});

test("the fields of a request are read from JSON, forms, the query, the path and remote calls", async () => {
  const form = { "content-type": "application/x-www-form-urlencoded" };
  const xml = `<?xml version='1.0'?><methodCall><methodName>vote</methodName><params>
    <param><value><int>2</int></value></param>
    <param><value><array><data><value><struct><member><name>set</name><value><string>a&lt;b</string></value></member>
    </struct></value><value><nil/></value><value><boolean>1</boolean></value></data></array></value></param>
    </params></methodCall>`;
  for (const [path, headers, body, name, values] of [
    ["/v", {}, JSON.stringify('{"term":2}'), "/v", { term: 2 }],
    ["/v", form, '{"term":2}', "/v", { term: 2 }],
    [
      "/v",
      form,
      "term=2&ok=True&entries=%5B1%5D&id=007",
      "/v",
      { term: 2, ok: true, entries: [1], id: "007" },
    ],
    ["/v?term=2", {}, '{"id":"a"}', "/v", { term: 2, id: "a" }],
    ["/v/7", {}, "", "/v/{path1}", { path1: 7 }],
    ["/v", { "content-encoding": "gzip" }, gzipSync('{"term":2}'), "/v", { term: 2 }],
    ["/", {}, '{"jsonrpc":"2.0","method":"vote","params":[{"term":2}]}', "vote", { term: 2 }],
    ["/RPC2", {}, xml, "vote", [2, [{ set: "a<b" }, null, true]]],
  ] as const) {
    assert.deepEqual(
      await readHttpRequest({ method: "POST", path, headers, body: Buffer.from(body) }),
      { name, values },
    );
  }
});

test("a reply with a status of failure is a reply only if it may be Raft's", async () => {
  const xml = (inner: string) => `<methodResponse>${inner}</methodResponse>`;
  for (const [status, body, values] of [
    [200, "[true, 2]", [true, 2]],
    [200, "False\n", false],
    [200, xml("<params><param><value><boolean>0</boolean></value></param></params>"), false],
    [200, xml("<params><param><value>&#233;<![CDATA[<a>]]></value></param></params>"), "é<a>"],
    [200, xml("<fault><value>oops</value></fault>"), undefined],
    [500, '{"term":3}', { term: 3, httpStatus: 500 }],
    [403, "no", { body: "no", httpStatus: 403 }],
    [404, '{"detail":"Not Found"}', undefined],
  ] as const) {
    const reply = await readHttpReply({ status, headers: {}, body: Buffer.from(body) });
    assert.deepEqual(reply.kind === "reply" ? reply.values : undefined, values, body);
  }
});

const client = {
  write: { call: "PUT :{port2}/kv/{key}", request: { value: "{value}" } },
  read: { call: "GET :{port2}/kv/{key}" },
};
const write = { kind: "write", key: "a b", value: "7" } as const;
const brief = (outcome: ClientOutcome) =>
  Object.entries(outcome)
    .flatMap(([name, value]) => (name === "reply" ? [] : [name === "guess" ? name : String(value)]))
    .join(" ");

test("a client is told ok or refused only by a response that leaves no doubt", async (context) => {
  const lab = await wiredNodes(context, { client });
  let reply: readonly [number, string] = [200, ""];
  const heard = new Set<string>();
  assert.equal(brief(await lab.perform(0, write)), "refused");
  await lab.run(
    0,
    createServer((incoming, response) => {
      void text(incoming).then((body) => {
        heard.add(`${incoming.method} ${incoming.url} ${body}`);
        return response.writeHead(reply[0]).end(reply[1]);
      });
    }),
    lab.nodeAt(0).port2,
  );
  for (const [kind, status, body, expected] of [
    ["write", 200, '{"success":true,"leader":"node2"}', "ok"],
    ["write", 200, '{"status":"ok"}', "ok"],
    ["write", 204, "", "ok"],
    ["write", 202, '{"success":true}', "unknown"],
    ["write", 200, '{"status":"queued"}', "unknown"],
    ["write", 200, '{"ok":true,"accepted":true,"queued":true}', "unknown"],
    ["write", 200, '{"ok":true,"message":"Stroke accepted"}', "ok guess"],
    ["write", 200, '{"accepted":true,"committed":true,"queued":false}', "ok"],
    ["write", 200, '{"status":"ok","committed":false}', "unknown"],
    ["write", 200, '{"success":false,"leader_id":1}', "unknown"],
    ["write", 503, '{"error":"timeout"}', "unknown"],
    ["write", 200, '{"success":false,"leader_id":3}', "refused 2"],
    ["write", 400, '{"error":"Not leader"}', "refused"],
    ["write", 307, `{"leader":"http://localhost:${lab.nodeAt(1).port2}/kv/a"}`, "refused 1"],
    ["read", 200, '{"value":"7"}', "ok 7"],
    ["read", 200, "7", "ok 7"],
    ["read", 200, '{"value":null}', "ok null"],
    ["read", 200, '{"success":true,"value":"None"}', "ok null"],
    ["read", 404, "key not found", "ok null"],
    ["read", 404, "Not Found", "unknown"],
    ["read", 200, '{"value":""}', "unknown"],
    ["read", 200, '{"value":null,"leader":"node2"}', "unknown"],
    ["read", 200, '{"success":true,"value":"a b = 7"}', "unknown"],
    ["read", 200, '{"success":false,"value":"7"}', "unknown"],
  ] as const) {
    reply = [status, body];
    assert.equal(
      brief(await lab.perform(0, { ...write, kind })),
      expected,
      `${kind} ${status} ${body}`,
    );
  }
  assert.deepEqual([...heard], ['PUT /kv/a%20b {"value":"7"}', "GET /kv/a%20b "]);
  assert.deepEqual(lab.seen(), []);
});

test("the setup names the fields of a response, and a refused value is never reported as read", async (context) => {
  const fields = { ok: "head.code=0", value: "found.text" };
  const calls = {
    write: { call: "POST /set", request: "k={key}&v={value}", ...fields },
    read: { call: "GET /get?k={key}", ...fields },
  };
  const lab = await wiredNodes(context, { client: calls });
  let code = 1;
  const bodies = new Set<string>();
  await lab.run(
    0,
    createServer((incoming, response) => {
      void text(incoming).then((body) => {
        bodies.add(body);
        return response.end(
          JSON.stringify({ head: { code }, found: { text: "7" }, leader: "node2" }),
        );
      });
    }),
  );
  assert.equal(brief(await lab.perform(0, write)), "refused 1");
  code = 0;
  assert.equal(brief(await lab.perform(0, { ...write, kind: "read" })), "unknown");
  assert.equal(brief(await lab.perform(0, write)), "ok");
  assert.equal(brief(await lab.perform(0, { ...write, kind: "read" })), "ok 7");
  assert.deepEqual([...bodies], ["k=a%20b&v=7", ""]);
});

test("a write may have happened if the node called others before it refused, or never responds", async (context) => {
  const lab = await wiredNodes(context, { client });
  await lab.run(
    0,
    createServer((_incoming, response) => {
      void post(lab.relay(0, 1), "/append").then(() =>
        response.writeHead(400).end("not the leader"),
      );
    }),
    lab.nodeAt(0).port2,
  );
  assert.equal(brief(await lab.perform(0, write)), "unknown");
  const timeout = new AbortController();
  await lab.run(
    2,
    createServer(() => timeout.abort()),
    lab.nodeAt(2).port2,
  );
  assert.equal(brief(await lab.perform(2, write, timeout.signal)), "unknown");
});

test("a node that is down refuses connections, until it listens again", async (context) => {
  const lab = await wiredNodes(context, {});
  await lab.run(1, createServer());
  const knock = () =>
    new Promise<string>((resolve) => {
      const socket = connect(lab.relay(0, 1), "127.0.0.1");
      socket.on("error", ({ message }) => resolve(message));
      socket.on("connect", () => resolve(socket.destroy().destroyed ? "open" : ""));
    });
  lab.wire.ended(1);
  assert.match(await knock(), /ECONNREFUSED/);
  lab.start(1);
  await until("the door", async () => (await knock()) === "open" || undefined);
});
