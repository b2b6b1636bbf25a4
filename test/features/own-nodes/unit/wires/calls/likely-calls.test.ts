import assert from "node:assert/strict";
import { test } from "node:test";
import { httpRoutesIn } from "../../../../../../src/features/own-nodes/wires/calls/likely-calls/http-routes.ts";
import { purposeOf } from "../../../../../../src/features/own-nodes/wires/calls/likely-calls/call-names.ts";
import { likelyCallsOf } from "../../../../../../src/features/own-nodes/wires/calls/likely-calls/index.ts";

function callsIn(text: string, kind = "py") {
  const { write, read } = likelyCallsOf({ methods: [], texts: [{ kind, text }], httpPorts: [""] });
  return [write, read].map((calls) =>
    calls.map(({ call, request }) => `${call} ${JSON.stringify(request) ?? ""}`.trim()),
  );
}

for (const [where, text, write, read] of [
  [
    "routes with a form and a query",
    `@app.route("/set", methods=["POST"])\ndef a():\n  request.form["key"], request.form["val"]\n@app.get("/get")\ndef b():\n  request.args.get("key")`,
    'POST /set "key={key}&val={value}"',
    "GET /get?key={key}",
  ],
  [
    "routes with the key in the path",
    `app.put("/kv/:key", (req, res) => {\n  const { value } = req.body;\n});\napp.get("/kv/:key", show);`,
    'PUT /kv/{key} {"value":"{value}"}',
    "GET /kv/{key}",
  ],
  [
    "a client that sends commands in one string",
    `requests.post(f"{url}/submit", json={"command": line})\nask(f"PUT {key}={value}")\nask(f"GET {key}")`,
    'POST /submit {"command":"PUT {key}={value}"}',
    'POST /submit {"command":"GET {key}"}',
  ],
  [
    "the functions of XML-RPC",
    `SimpleXMLRPCServer()\ndef set_value(self, key, value):\ndef put(self, key, value):\n  self.set_value(key, value)\ndef get(self, key):`,
    'XMLRPC put ["{key}","{value}"]',
    'XMLRPC get ["{key}"]',
  ],
] as const) {
  test(`the likeliest calls are found in ${where}`, () => {
    assert.deepEqual(
      callsIn(text).map(([first]) => first),
      [write, read],
    );
  });
}

test("no call is tried that is Raft's own, destroys or manages", () => {
  const names =
    "/append_entries /append RequestVote receiveLogRequest /set_leader AddServer /add_node /api/delete/{key} /kv/del /command/shutdown SetSuspend /admin/put /set_term /data/clear";
  for (const name of names.split(" ")) assert.equal(purposeOf(name), "forbidden", name);
  const routes = `@app.post("/add_peer")\n@app.route("/kv/<key>", methods=["DELETE"])\n@app.post("/crash")`;
  assert.deepEqual(callsIn(routes), [[], []]);
});

test("no key is put where a route takes an address", () => {
  assert.deepEqual(callsIn(`@app.post("/add/<address>")\n@app.get("/fetch/{targetUrl}")`), [
    [],
    [],
  ]);
});

const ifLeader = 'if (role !== "leader") return;';
const express = (path: string, ...lines: readonly string[]) =>
  `app.post("${path}", (req, res) => {\n  ${lines.join("\n  ")}\n});\n`;
const marked = '{"id":"{value}"}';

for (const [what, text, write] of [
  [
    "a route that is named after its thing",
    express("/pin", ifLeader, "log.push(req.body.pin);"),
    `POST /pin {"pin":${marked}}`,
  ],
  [
    "a known route that reads another field",
    express("/client-pin", ifLeader, "const { pin, boardId } = req.body;"),
    `POST /client-pin {"pin":${marked}}`,
  ],
  [
    "a route with append in its name, which reads no term",
    express("/append-pin", "const body = req.body;", "add(body.pin);") +
      `function add(pin) {\n  ${ifLeader}\n}`,
    `POST /append-pin {"pin":${marked}}`,
  ],
  [
    "a handler that stores its whole body",
    express("/intake", ifLeader, "log.push({ term, data: req.body });"),
    `POST /intake ${marked}`,
  ],
  [
    "a handler that checks its fields in another function",
    express("/pin", ifLeader, "if (!isPin(req.body.pin)) return;") +
      'function isPin(pin) {\n  if (pin.type !== "dot" || typeof pin.size !== "number") return;\n  return Array.isArray(pin.tags) && pin.text.trim();\n}',
    'POST /pin {"pin":{"type":"dot","size":1,"tags":["{value}","{value}"],"text":"{value}"}}',
  ],
  [
    "a route that only names its handler",
    `router.put("/pin", onPin);\nconst onPin = async (req, res) => {\n  ${ifLeader}\n  const { x, y } = req.body;\n};`,
    'PUT /pin {"x":"{value}","y":"{value}"}',
  ],
  [
    "a server without a framework",
    `if (request.url === "/pin") reply = role === "leader" && submit(body.pin);`,
    `POST /pin {"pin":${marked}}`,
  ],
  [
    "a handler of Flask",
    `@app.route("/pin", methods=["POST"])\ndef on_pin():\n  if not is_leader(): return\n  data = request.get_json(force=True)\n  log.append(data.get("pin"))`,
    `POST /pin {"pin":${marked}}`,
  ],
  [
    "a model of FastAPI",
    `class Pin(BaseModel):\n  size: float\n  colour: str = "red"\n@app.post("/pin")\nasync def on_pin(pin: Pin):\n  if not is_leader(): return`,
    'POST /pin {"size":1,"colour":"{value}"}',
  ],
  [
    "a struct of Go",
    'type Pin struct {\n\tSize int `json:"size"`\n\tColour string `json:"colour"`\n}\nmux.HandleFunc("/pin", n.onPin)\nfunc (n *Node) onPin(w Writer, r *Request) {\n\tvar pin Pin\n\tjson.NewDecoder(r.Body).Decode(&pin)\n\tif n.role != Leader {}\n}',
    'POST /pin {"size":1,"colour":"{value}"}',
  ],
] as const) {
  test(`the first write has the value where it is read, for ${what}`, () => {
    assert.equal(callsIn(text, "js")[0]?.[0], write);
  });
}

test("no handler is tried that reads Raft's fields, manages, or does not ask who leads", () => {
  for (const text of [
    express("/push", ifLeader, "const { pin, term: theirs } = req.body;"),
    express("/push", "node.take(req.body);") + `take({ pin, leaderId }) {\n  ${ifLeader}\n}`,
    express("/push", ifLeader, "add(req.body.pin);") + express("/push", "see(req.body.term);"),
    express("/append-pin", ifLeader),
    express("/merge", "log.push(req.body.pin);"),
    ...["/clear", "/undo", "/stepdown", "/remove-pin"].map((path) =>
      express(path, ifLeader, "log.push(req.body.pin);"),
    ),
  ])
    assert.deepEqual(callsIn(text, "js")[0], [], text);
});

test("a write with a key comes before one that only a handler suggests", () => {
  const text =
    express("/pin", ifLeader, "add(req.body.pin);") +
    express("/put", ifLeader, "const { key, value } = req.body;");
  assert.equal(callsIn(text, "js")[0]?.[0], 'POST /put {"key":"{key}","value":"{value}"}');
});

test("a path in Python's do_POST is served by POST, whatever else its line says", () => {
  const lines = ["def do_POST(self):", '    if self.path == "/put": submit({"op": "put"})'];
  const [route] = httpRoutesIn([{ lines, isManual: false }]);
  assert.deepEqual([...(route?.verbs ?? [])], ["POST"]);
});
