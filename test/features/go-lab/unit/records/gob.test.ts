import assert from "node:assert/strict";
import { test } from "node:test";
import { GobDecoder, maxGobDepth } from "../../../../../src/features/go-lab/records/gob.ts";
import { longTest } from "../../../../support/long-test.ts";

/** Written by Go 1.19: a struct with entries, a number, a list, a text and bytes. */
const written =
  "6cff81030101044172677301ff8200010701045465726d01040001084c65616465724964010400010c507265764c6f67496e6465780104000107456e747269657301ff8600010c4c6561646572436f6d6d697401040001054e616d657301ff88000105536861726501080000001bff850201010c5b5d6d61696e2e456e74727901ff860001ff84000028ff8303010105456e74727901ff8400010201045465726d0104000107436f6d6d616e6401100000001fff870401010f6d61705b737472696e675d626f6f6c01ff8800010c0102000048ff8201060201010401020103696e74040300ffca0001040106737472696e670c050003783d310001060001060103696e74040a00f8f234622ff416de3c00020101610101fee03f000304000d12ff86000101020103696e74040400fe025800070c000474657874060a0003010203";

const bytes = Buffer.from(written, "hex");

function valuesOf(text: Buffer) {
  return new GobDecoder().values({ stream: "", number: 0, bytes: text, runs: [0, text.length] });
}

test("values have the field names of the Go program, and fields with zero values are filled in", () => {
  assert.equal(
    JSON.stringify(valuesOf(bytes)),
    JSON.stringify([
      {
        Term: 3,
        LeaderId: 0,
        PrevLogIndex: -1,
        Entries: [
          { Term: 1, Command: 101 },
          { Term: 2, Command: "x=1" },
          { Term: 3, Command: null },
          // Too large for a JavaScript number.
          { Term: 3, Command: "8726341207032819486" },
        ],
        LeaderCommit: 0,
        Names: { a: true },
        Share: 0.5,
      },
      -7,
      [{ Term: 1, Command: 300 }],
      "text",
      "3 bytes",
    ]),
  );
});

test("integers of seven and of eight bytes keep their sign and all their digits", () => {
  const integers = [
    "0a0400f920000000000003",
    "0b0400f8ffffffffffffffff",
    "0b0400f8fffffffffffffffe",
  ];
  assert.deepEqual(valuesOf(Buffer.from(integers.join(""), "hex")), [
    "-4503599627370498",
    "-9223372036854775808",
    "9223372036854775807",
  ]);
});

longTest("damaged data does not throw, and data from elsewhere has no value", () => {
  for (let end = 1; end < bytes.length; end++) valuesOf(bytes.subarray(0, end));
  for (let at = 0; at < bytes.length; at++) {
    const damaged = Buffer.from(bytes);
    damaged.writeUInt8(255 - damaged.readUInt8(at), at);
    valuesOf(damaged);
  }
  assert.equal(valuesOf(Buffer.from("no gob at all")), undefined);
});

test("elements that have not changed are the same objects as before", () => {
  const decoder = new GobDecoder();
  const first = decoder.values({ stream: "a", number: 0, bytes, runs: [0, bytes.length] });
  const same = decoder.values({
    stream: "a",
    number: 1,
    bytes,
    runs: [bytes.length, bytes.length],
  });
  const [before, after] = [first?.[2], same?.[2]];
  assert(Array.isArray(before) && Array.isArray(after));
  assert.equal(before[0], after[0]);
  // Blob 2 is missing, so the decoder cannot know what has changed.
  const later = decoder.values({
    stream: "a",
    number: 3,
    bytes,
    runs: [bytes.length, bytes.length],
  });
  const list = later?.[2];
  assert(Array.isArray(list));
  assert.notEqual(list[0], after[0]);
  assert.deepEqual(list, after);
});

/** Written by Go 1.19: two entries whose commands are structs. The first has a map. */
const commands = Buffer.from(
  "0dff83020102ff840001ff82000028ff8103010105456e74727901ff8200010201045465726d0104000107436f6d6d616e64011000000033ff840002010201076d61696e2e4f70ff85030101024f7001ff8600010201034b6579010c00010653686172647301ff880000001eff870401010e6d61705b737472696e675d696e7401ff8800010c0104000023ff860c01016101020179040178020000010201076d61696e2e4f70ff86040101620000",
  "hex",
);

test("a command leaves out the contents of its maps, because their order changes", () => {
  assert.match(JSON.stringify(valuesOf(commands)), /\{"Key":"a","Shards":"a map"\}/);
});

test("a changed command is read although the unchanged one before it describes its type", () => {
  const [decoder, { length }] = [new GobDecoder(), commands];
  const blob = { stream: "a", bytes: commands };
  const first = decoder.values({ ...blob, number: 0, runs: [0, length] });
  assert.notEqual(first, undefined);
  assert.deepEqual(decoder.values({ ...blob, number: 1, runs: [length - 3, length] }), first);
});

/** Go 1.19's description of `type Op struct { V int; Next *Op }`. */
const opType = "20ff81030101024f7001ff8200010201015601040001044e65787401ff82000000";

test("a list that grows, shrinks, or changes in its middle is read as it is now", () => {
  // The first two messages describe a list of entries.
  const types = commands.subarray(0, 55);
  const decoder = new GobDecoder();
  let before = Buffer.alloc(0);
  const logs = [[1, 2], [1, 2, 3], [1, 2, 3], [1, 4, 3], [1, 0, 0, 0, 3], [1, 0], [], [1, 0, 5]];
  for (const [number, terms] of logs.entries()) {
    const entries = terms.flatMap((term) => (term === 0 ? [0] : [1, 2 * term, 0]));
    const list = [0xff, 0x84, 0, terms.length, ...entries];
    const now = Buffer.from([...types, list.length, ...list]);
    const runs: number[] = [];
    for (const [at, byte] of now.entries()) {
      if ((byte === before[at]) !== (runs.length % 2 === 0)) runs.push(at);
    }
    const values = decoder.values({ stream: "a", number, bytes: now, runs: [...runs, now.length] });
    const expected = [terms.map((Term) => ({ Term, Command: null }))];
    assert.equal(JSON.stringify(values), JSON.stringify(expected));
    before = now;
  }
});

test("a nil pointer ends a type that has itself in it, also by way of another type", () => {
  const list = valuesOf(Buffer.from(`${opType}09ff8201020101040000`, "hex"));
  assert.equal(JSON.stringify(list), '[{"V":1,"Next":{"V":2,"Next":null}}]');
  const tree =
    "26ff83030101045472656501ff8400010201044c65667401ff860001044b69647301ff8800000024ff85030101064272616e636801ff8600010201014e01040001045472656501ff840000001aff870201010b5b5d6d61696e2e5472656501ff880001ff8400000aff840101060001010000";
  assert.equal(
    JSON.stringify(valuesOf(Buffer.from(tree, "hex"))),
    '[{"Left":{"N":3,"Tree":null},"Kids":[{"Left":null,"Kids":[]}]}]',
  );
});

test("a value is read up to the stated depth, and no deeper", () => {
  const listOf = (length: number) => {
    const value = `ff82${"02".repeat(length - 1)}${"00".repeat(length)}`;
    const size = (value.length / 2).toString(16).padStart(4, "0");
    return valuesOf(Buffer.from(`${opType}fe${size}${value}`, "hex"));
  };
  assert.equal(JSON.stringify(listOf(maxGobDepth)).split("Next").length - 1, maxGobDepth);
  assert.equal(listOf(maxGobDepth + 1), undefined);
});

test("a time is not taken for bytes, in which entries may travel", () => {
  // Written by Go 1.19: a struct with a time.Time and a *big.Int.
  const struct =
    "22ff81030101014101ff82000102010453656e7401ff840001034f776e01ff8600000010ff830501010454696d6501ff840000000aff85050102ff8800000018ff82010f010000000e7791f70100000000ffff0102020700";
  assert.equal(
    JSON.stringify(valuesOf(Buffer.from(struct, "hex"))),
    '[{"Sent":"a time","Own":"2 bytes"}]',
  );
});
