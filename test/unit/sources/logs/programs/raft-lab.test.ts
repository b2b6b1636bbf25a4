import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { leadersText } from "../leaders-text.ts";

const sample = new URL("../../../../../samples/class/blue/", import.meta.url);

test("the output of our own nodes gives the full history, with the crash", () => {
  const files = ["node1.log", "node2.log", "node3.log"].map((file) => [
    file,
    readFileSync(new URL(file, sample), "utf8").split("\n"),
  ]);
  const text = leadersText(Object.fromEntries(files));
  assert.match(text, /^Leaders: 2 leaderships \(node3 and node1\)/);
  assert.match(
    text,
    /node3 leads term 1 ended without a stop after 0\.37 s\n node3 crashes \(node3\.log:13\)/,
  );
  assert.match(text, /no leader for 0\.32 to 0\.33 s\n.* node1 leads term 2 leads at the end/);
  assert.match(text, /^Longest time without a leader: 0\.32 to 0\.33 s/m);
  assert.doesNotMatch(text, /guess|teach|before it/);
});
