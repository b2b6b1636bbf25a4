import { getOrInsert } from "../../../../src/platform/index.ts";
import {
  isFields,
  type FieldValue,
} from "../../../../src/features/message-checks/translation/index.ts";

const texts = new Map<string, readonly number[]>();

const basic = { bool: 1, int: 2, bytes: 5, string: 6, interface: 8 };

/**
 * Encodes values as Go's `encoding/gob` does, with the types that the values suggest. An object is a struct, or a
 * map if its keys are numbers. With `isUntyped`, each value is a `map[string]interface{}`.
 */
export function encodeGob(values: readonly FieldValue[], isUntyped = false): Buffer {
  const out: number[] = [];
  const send = (bytes: readonly number[]) => void out.push(...uint(bytes.length), ...bytes);
  let lastId = 64;

  /** `field` is the position of the kind of type in Go's `wireType`. */
  function define(field: number, rest: readonly number[]): number {
    const id = ++lastId;
    send(int(-id).concat(field, 1, 2, int(id), 0, rest, 0, 0));
    return id;
  }

  const top = (type: GobType, value: FieldValue) => [
    ...(type.isStruct ? [] : [0]),
    ...type.of(value),
  ];

  const boxed: GobType = {
    id: basic.interface,
    of(value) {
      if (value === null) return [0];
      const type = typeOf([value]);
      const bytes = top(type, value);
      return [...text("any"), ...int(type.id), ...uint(bytes.length), ...bytes];
    },
  };

  function mapOf(key: "int" | "string", element: GobType): GobType {
    return {
      id: define(4, [1, ...int(basic[key]), 1, ...int(element.id)]),
      of(value) {
        const pairs = Object.entries(isFields(value) ? value : {}).map(([name, each]) => {
          return [...(key === "int" ? int(Number(name)) : text(name)), ...element.of(each)];
        });
        return [...uint(pairs.length), ...pairs.flat()];
      },
    };
  }

  /** The type that fits all these values. */
  function typeOf(all: readonly FieldValue[]): GobType {
    const [first = null] = all;
    if (first === null || all.includes(null)) return boxed;
    if (typeof first === "boolean") return { id: basic.bool, of: (value) => [Number(value)] };
    if (typeof first === "number") return { id: basic.int, of: (value) => int(Number(value)) };
    if (typeof first === "string") {
      const id = first.endsWith(" bytes") ? basic.bytes : basic.string;
      const own = id === basic.bytes ? "x".repeat(Number.parseInt(first, 10)) : undefined;
      return { id, of: (value) => text(own ?? (typeof value === "string" ? value : "")) };
    }
    if (!isFields(first)) {
      const element = typeOf(first);
      const of = () => uint(first.length).concat(...first.map((each) => element.of(each)));
      return { id: define(2, [1, ...int(element.id)]), of };
    }
    const names = Object.keys(first);
    if (names.every((name) => Number.isInteger(Number(name)))) {
      return mapOf("int", typeOf(Object.values(first)));
    }
    const fields = names.map((name) => [name, typeOf(all.map((each) => at(each, name)))] as const);
    const described = joined(fields.map(([name, { id }]) => [1].concat(text(name), 1, int(id), 0)));
    return {
      id: define(3, [1, ...uint(fields.length), ...described]),
      isStruct: true,
      of: (value) =>
        joined(fields.map(([name, type]) => [1].concat(type.of(at(value, name))))).concat(0),
    };
  }

  for (const value of values) {
    const type = isUntyped ? mapOf("string", boxed) : typeOf([value]);
    send([...int(type.id), ...top(type, value)]);
  }
  return Buffer.from(out);
}

interface GobType {
  readonly id: number;
  readonly isStruct?: boolean;
  of(value: FieldValue): readonly number[];
}

function at(value: FieldValue, name: string): FieldValue {
  return isFields(value) ? (value[name] ?? null) : null;
}

function uint(value: number): readonly number[] {
  if (value < 128) return [value];
  const bytes: number[] = [];
  for (let rest = value; rest > 0; rest = Math.floor(rest / 256)) bytes.unshift(rest % 256);
  return [256 - bytes.length, ...bytes];
}

function int(value: number): readonly number[] {
  return uint(value < 0 ? -2 * value - 1 : 2 * value);
}

function text(value: string): readonly number[] {
  return getOrInsert(texts, value, () => [...uint(value.length), ...Buffer.from(value, "latin1")]);
}

function joined(parts: readonly (readonly number[])[]): readonly number[] {
  return new Array<number>().concat(...parts);
}
