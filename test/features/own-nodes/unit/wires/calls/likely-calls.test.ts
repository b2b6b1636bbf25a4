import assert from "node:assert/strict";
import { test } from "node:test";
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
