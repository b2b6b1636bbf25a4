import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { checkHistory, type Operation } from "../../../../src/rules/linearizability/index.ts";
import { StepBudget } from "../../../../src/rules/linearizability/step-budget.ts";
import { isLinearizable } from "../../../../src/rules/linearizability/one-key.ts";
import { writeSpansOf } from "../../../../src/rules/linearizability/violation.ts";
import { caseCount } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";
import {
  applyOperation,
  faults,
  generateSingleCopyHistory,
  type Workload,
} from "../../../support/single-copy.ts";
import { historyOf } from "./timeline.ts";

const budget = { steps: 100_000 };

interface Wrong {
  readonly name: string;
  readonly lines: readonly string[];
  /** The sentence that describes the violation. */
  readonly explanation: string;
}

const wrong: readonly Wrong[] = [
  {
    name: "a read is stale",
    lines: [
      "a  [put 1]                         ",
      "b           [put 2]                ",
      "c                    [get 1]       ",
    ],
    explanation: "a put 1, then b put 2, then c read 1",
  },
  {
    name: "a write is lost",
    lines: ["a  [put 1]                         ", "b           [get -]                "],
    explanation: "a put 1, then b read no value",
  },
  {
    name: "a write is applied twice, which shows when text is appended",
    lines: ["a  [append 1]                      ", "b              [get 11]            "],
    explanation: "a appended 1, then b read 11",
  },
  {
    name: "two writes are done in the wrong order",
    lines: ["a  [append 1]  [append 2]          ", "b                          [get 21]"],
    explanation: "a appended 1, then a appended 2, then b read 21",
  },
  {
    name: "a read sees the future",
    lines: ["a           [put 1]                ", "b  [get 1]                         "],
    explanation: "b read 1, then a put 1",
  },
  {
    name: "a read goes back behind another one",
    lines: [
      "a  [put 1]  [put 2                ]",
      "b              [get 2]             ",
      "c                       [get 1]    ",
    ],
    explanation: "a put 1, then b read 2, then c read 1",
  },
  {
    name: "a read finds what nobody wrote",
    lines: ["a  [put 1]                         ", "b           [get 3]                "],
    explanation: "b read 3",
  },
  {
    name: "a cas that failed has taken effect",
    lines: [
      "a  [put 1       ]                  ",
      "b      [cas 1>2 no]                ",
      "c                    [get 2]       ",
    ],
    explanation: "b could not change 1 to 2, then c read 2",
  },
  {
    name: "a cas fails on the value that is there",
    lines: ["a  [put 1]                         ", "b           [cas 1>2 no]           "],
    explanation: "a put 1, then b could not change 1 to 2",
  },
  {
    name: "two cas succeed from one value",
    lines: [
      "a  [put 1]                         ",
      "b           [cas 1>2 yes]          ",
      "c             [cas 1>3 yes]        ",
    ],
    explanation: "a put 1, then b changed 1 to 2, meanwhile c changed 1 to 3",
  },
  {
    name: "a cas succeeds on a value that was overwritten",
    lines: ["a  [put 1]  [put 2]                ", "b                    [cas 1>3 yes] "],
    explanation: "a put 1, then a put 2, then b changed 1 to 3",
  },
  {
    name: "a write without a reply takes effect, and is then forgotten",
    lines: ["a  [put 1?                         ", "b           [get 1]  [get -]       "],
    explanation: "b read 1, then b read no value",
  },
  {
    name: "a write without a reply takes effect twice",
    lines: ["a  [append 1?                      ", "b              [get 1]  [get 11]   "],
    explanation: "a appended 1, without a reply, then b read 11",
  },
  {
    name: "two clients see two writes in different orders",
    lines: [
      "a  [put 1                       ]  ",
      "b  [put 2                       ]  ",
      "c     [get 1]  [get 2]             ",
      "d     [get 2]  [get 1]             ",
    ],
    explanation:
      "a put 1, meanwhile b put 2, meanwhile c read 1, meanwhile d read 2, then c read 2, meanwhile d read 1",
  },
];

for (const { name, lines, explanation } of wrong) {
  test(`a history is not linearizable in which ${name}`, () => {
    const verdict = checkHistory(historyOf(...lines), budget);
    assert(verdict.kind === "violation");
    assert.equal(verdict.text.split(": ")[1], `${explanation}.`);
  });
}

const right: readonly Pick<Wrong, "name" | "lines">[] = [
  { name: "nothing happens", lines: [] },
  {
    name: "a read sees a write that is not yet answered, and a later one does not see an earlier write",
    lines: [
      "a  [put 1]                         ",
      "b           [put 2             ]   ",
      "c               [get 2]  [get 2]   ",
    ],
  },
  {
    name: "of two reads at the same time one sees the old value and one the new",
    lines: [
      "a  [put 1]  [put 2             ]   ",
      "b              [get 2    ]         ",
      "c              [get 1    ]         ",
    ],
  },
  {
    name: "what was called last took effect first",
    lines: [
      "a  [put 1          ]               ",
      "b       [put 2 ]                   ",
      "c                     [get 1]      ",
    ],
  },
  {
    name: "a cas fails on a value that comes back while it runs",
    lines: [
      "a  [put 1]  [put 2]  [put 1]       ",
      "b           [cas 1>3 no    ]       ",
      "c                            [get 1]",
    ],
  },
  {
    name: "a cas fails on a value that was put over by what was called before it",
    lines: [
      "a  [put 2         ]                ",
      "b    [put 1         ]              ",
      "c                     [cas 1>3 no] ",
    ],
  },
  {
    name: "two cas that begin together succeed one after the other",
    lines: [
      "a  [put 1]                         ",
      "b           [cas 2>3 yes]          ",
      "c           [cas 1>2 yes]          ",
    ],
  },
  {
    name: "a write without a reply took effect",
    lines: ["a  [put 1]  [put 2?                ", "b                    [get 2]       "],
  },
  {
    name: "a write without a reply took effect, but late",
    lines: ["a  [put 1]  [put 2?                ", "b                    [get 1] [get 2]"],
  },
  {
    name: "a write without a reply never took effect",
    lines: ["a  [put 1]  [put 2?                ", "b                    [get 1] [get 1]"],
  },
  {
    name: "a cas fails because of a write without a reply that nobody read",
    lines: ["a  [put 1]  [put 2?                ", "b                    [cas 1>3 no]  "],
  },
  {
    name: "a cas without a reply made another one fail, and a third succeed",
    lines: ["a  [put 1]  [cas 1>2?              ", "b        [cas 1>3 no] [cas 2>4 yes]"],
  },
  {
    name: "only what two clients were never told explains what was appended to",
    lines: [
      "a  [put 1?                         ",
      "b  [cas 1>2?                       ",
      "c              [append 3]  [get 23]",
    ],
  },
  {
    name: "texts of which one begins with the other are appended at once",
    lines: [
      "a  [append 1  ]                    ",
      "b  [append 12 ]                    ",
      "c                 [get 112]        ",
    ],
  },
  {
    name: "text is appended to what a write left",
    lines: [
      "a  [append 1]  [put 2]  [append 3] ",
      "b              [get 1]             ",
      "c                        [get 23]  ",
    ],
  },
];

for (const { name, lines } of right) {
  test(`a history is linearizable in which ${name}`, () => {
    assert.deepEqual(checkHistory(historyOf(...lines), budget), { kind: "linearizable" });
  });
}

test("operations of which one is called when the other returns can come in either order", () => {
  const put = {
    client: "a",
    op: "put",
    key: "x",
    call: 0,
    ret: 5,
    value: "1",
    result: null,
  } as const;
  const get = { client: "b", op: "get", key: "x", call: 5, ret: 9, value: null } as const;
  for (const result of [null, "1"]) {
    assert.equal(checkHistory([put, { ...get, result }], budget).kind, "linearizable");
  }
  const later = { ...get, call: 5.001, result: null };
  assert.equal(checkHistory([put, later], budget).kind, "violation");
});

test("each key is checked by itself, and a violation is told with its key", () => {
  const x = historyOf("a  [put 1]", "b          [get 1]");
  const y = historyOf("a  [put 1]", "b          [get -]").map((each) => ({ ...each, key: "y" }));
  const verdict = checkHistory([...x, ...y], budget);
  assert(verdict.kind === "violation");
  assert.equal(verdict.key, "y");
  assert.deepEqual(verdict.operations, y);
  assert.equal(
    verdict.text,
    "No order explains the replies to clients about y: a put 1, then b read no value.",
  );
});

/**
 * Adds these operations to a history of 400 right ones on the same key. Returns the explanation of the
 * violation.
 */
function explanationAfterMuch(values: number | undefined, ...lines: readonly string[]): string {
  const load = { clients: 8, operations: 400, keys: 1, unknown: 0, ops: ["put", "get"] } as const;
  const all = values === undefined ? load : { ...load, values };
  const sound = generateSingleCopyHistory({ ...all, seed: 1 });
  const end = Math.max(...sound.map(({ call, ret }) => ret ?? call));
  const late = historyOf(...lines).map((each) => {
    return { ...each, key: "k0", call: end + each.call, ret: end + (each.ret ?? 0) };
  });
  const verdict = checkHistory([...sound, ...late], budget);
  assert(verdict.kind === "violation");
  return verdict.text.split(": ")[1] ?? "";
}

test("of many operations those are told that cannot all be true", () => {
  assert.equal(
    explanationAfterMuch(
      undefined,
      "p  [put old]  [put new]",
      "q                        [get old]",
    ),
    "p put old, then p put new, then q read old.",
  );
});

test("of many writes of the same few values only the last is told that a read has missed", () => {
  assert.equal(
    explanationAfterMuch(
      3,
      "p  [put 0.]  [put 1.]  [put 2.]",
      "q                                [get 0.]",
    ),
    "p put 1., then q read 0..",
  );
});

/** Whether there is a valid order, found by trying all orders. */
function hasAnyOrder(left: readonly Operation[], value: string | null = null): boolean {
  if (left.every(({ ret }) => ret === null)) return true;
  return left.some((next) => {
    if (left.some(({ ret }) => ret !== null && ret < next.call)) return false;
    const done = applyOperation(next, value);
    if (next.ret !== null && done.operation.result !== next.result) return false;
    return hasAnyOrder(
      left.filter((each) => each !== next),
      done.value,
    );
  });
}

/**
 * Small histories. The responses come from a single copy, so that most histories are linearizable, or
 * are random, so that most are not.
 */
function smallHistory(ops: readonly Operation["op"][]): fc.Arbitrary<readonly Operation[]> {
  const load = { clients: 4, operations: 7, keys: 1, unknown: 0.2, values: 3, ops };
  const said = fc
    .record({ seed: fc.nat(), fault: fc.option(fc.constantFrom(...faults)) })
    .map(({ seed, fault }) =>
      generateSingleCopyHistory(fault === null ? { ...load, seed } : { ...load, seed, fault }),
    );
  return fc.oneof(said, anyHistory(ops));
}

/**
 * Random histories with few texts and few moments, so that many values are equal and many things
 * happen at once.
 */
function anyHistory(ops: readonly Operation["op"][]): fc.Arbitrary<readonly Operation[]> {
  const text = ops.includes("append")
    ? fc.constantFrom("", "a", "b", "ab", "aba")
    : fc.constantFrom("a", "b", "c", "d");
  const value = fc.option(text, { freq: 4 });
  const operation = fc
    .record({
      op: fc.constantFrom(...ops),
      call: fc.nat(12),
      takes: fc.option(fc.nat(6), { freq: 3 }),
      text,
      value,
      hit: fc.boolean(),
    })
    .map(({ op, call, takes, text: to, value: from, hit }): Operation => {
      const ret = takes === null ? null : call + takes;
      const frame = { client: "c", key: "x", call, ret };
      switch (op) {
        case "get":
          return { ...frame, op, value: null, result: ret === null ? null : from };
        case "cas":
          return { ...frame, op, value: { from, to }, result: ret === null ? null : hit };
        default:
          return { ...frame, op, value: to, result: null };
      }
    });
  return fc.array(operation, { maxLength: 7 });
}

const kinds: readonly (readonly Operation["op"][])[] = [
  ["put", "get"],
  ["put", "get", "cas"],
  ["append", "get"],
  ["put", "get", "append"],
  ["put", "get", "append", "cas"],
];

for (const ops of kinds) {
  test(`of small histories of ${ops.join(", ")} the search says what trying all orders says`, async () => {
    await fc.assert(
      fc.property(smallHistory(ops), (history) => {
        const verdict = checkHistory(history, budget);
        assert.equal(verdict.kind, hasAnyOrder(history) ? "linearizable" : "violation");
        if (verdict.kind === "violation") assertSmallest(verdict.operations, history);
      }),
      { numRuns: caseCount(4000) },
    );
  });
}

/**
 * Checks that the part is a violation by itself, and no longer one if any of its operations is left
 * out.
 */
function assertSmallest(part: readonly Operation[], history: readonly Operation[]): void {
  assert(!hasAnyOrder(part));
  const spans = writeSpansOf(history);
  for (const dispensable of part) {
    const leftOut = new Map(spans);
    for (const kept of part) if (kept !== dispensable) leftOut.delete(kept);
    assert.equal(isLinearizable(history, new StepBudget(budget.steps), leftOut), true);
  }
}

function at(call: number, ret: number | null, text: string): readonly Operation[] {
  return historyOf(`c [${text}]`).map((operation) => ({ ...operation, call, ret }));
}

test("what is left out counts neither too early nor too late, if others write the same", () => {
  // An earlier, wrong search found too many or too few operations in each of these histories.
  const histories = [
    [
      ...at(0, 0, "put 1"),
      ...at(1, 1, "cas 1>1 yes"),
      ...at(1, null, "put 0"),
      ...at(1, 1, "put 0"),
      ...at(3, 5, "get 0"),
      ...at(4, 5, "get 1"),
    ],
    [
      ...at(3, 5, "append b"),
      ...at(5, 6, "put b"),
      ...at(6, 9, "cas ab>ab no"),
      ...at(6, 10, "get ab"),
      ...at(10, 12, "put a"),
    ],
    [
      ...at(0, 4, "append a"),
      ...at(0, 6, "put a"),
      ...at(5, 7, "append a"),
      ...at(8, null, "put a"),
      ...at(11, 14, "get aa"),
      ...at(14, 16, "get aaa"),
    ],
  ];
  for (const history of histories) {
    const verdict = checkHistory(history, budget);
    assert(verdict.kind === "violation");
    assertSmallest(verdict.operations, history);
  }
});

const loads: readonly Omit<Workload, "seed">[] = kinds.flatMap((ops) =>
  [undefined, 3].map((values) => {
    const load = { clients: 5, operations: 100, keys: 3, unknown: 0.1, ops };
    return values === undefined ? load : { ...load, values };
  }),
);
const seeds = Array.from({ length: 20 }, (_, i) => i + 1);

longTest(
  "what clients of a single copy are told is linearizable, however many there are at once",
  () => {
    for (const load of loads) {
      for (const seed of seeds) {
        const verdict = checkHistory(generateSingleCopyHistory({ ...load, seed }), budget);
        assert.equal(verdict.kind, "linearizable", JSON.stringify({ ...load, seed }));
      }
    }
  },
);

for (const fault of faults) {
  longTest(`it shows in what clients are told if ${fault}`, () => {
    for (const load of loads) {
      const isVisible = fault !== "writes are done twice" || load.ops.includes("append");
      const found = seeds.filter((seed) => {
        return (
          checkHistory(generateSingleCopyHistory({ ...load, seed, fault }), budget).kind ===
          "violation"
        );
      });
      assert.equal(found.length > 2, isVisible, `${JSON.stringify(load)}: seeds ${found.join()}`);
    }
  });
}

test("the verdict is unknown if the steps or the time do not suffice", () => {
  const load = {
    seed: 1,
    clients: 5,
    operations: 100,
    keys: 1,
    unknown: 0,
    ops: ["put", "get"],
  } as const;
  const history = generateSingleCopyHistory(load);
  assert.deepEqual(checkHistory(history, { steps: 10 }), { kind: "unknown", key: "k0" });
  const isOver = () => true;
  assert.deepEqual(checkHistory(history, { ...budget, isOver }), { kind: "unknown", key: "k0" });
  let asked = 0;
  const isOverSoon = () => ++asked > 2;
  const long = generateSingleCopyHistory({ ...load, operations: 2000 });
  assert.equal(checkHistory(long, { ...budget, isOver: isOverSoon }).kind, "unknown");
});
