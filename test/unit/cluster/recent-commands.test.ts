import assert from "node:assert/strict";
import { test } from "node:test";
import { memberTextsOf } from "../../../src/cluster/python-json.ts";
import { generationLimit, RecentCommands } from "../../../src/cluster/recent-commands.ts";

const command = '{"x": 1, "y": [2]}';

/** Whether the command is read only once, although `count` other commands of this length come in between. */
function isReadOnce(count: number, length = 0): boolean {
  const recent = new RecentCommands();
  const first = recent.membersOf(command);
  for (let i = 0; i < count; i++) recent.membersOf(`{"z": "${String(i).padEnd(length)}"}`);
  const second = recent.membersOf(command);
  assert.deepEqual(second, memberTextsOf(command));
  return first === second;
}

test("a command is read once, even if a whole generation of others comes in between", () => {
  assert.equal(isReadOnce(0), true);
  assert.equal(isReadOnce(generationLimit.commands), true);
});

test("a command is forgotten after two generations of others", () => {
  assert.equal(isReadOnce(2 * generationLimit.commands), false);
});

test("long commands fill a generation sooner", () => {
  const length = generationLimit.characters / 16;
  assert.equal(isReadOnce(16, length), true);
  assert.equal(isReadOnce(33, length), false);
});

test("a new generation has room for as many characters as the first", () => {
  const recent = new RecentCommands();
  recent.membersOf(`{"z": "${" ".repeat(generationLimit.characters)}"}`);
  const first = recent.membersOf(command);
  for (let i = 0; i < 10; i++) recent.membersOf(`{"z": ${i}}`);
  assert.equal(recent.membersOf(command), first);
});

test("a text that is no command has no members, however often it is read", () => {
  const recent = new RecentCommands();
  for (const text of ["[]", "[]", '{"x": 1', '{"x": 1']) {
    assert.equal(recent.membersOf(text), undefined);
  }
});
