/** What the Go side sees only in virtual time. The files in `virtual/go/insight` write it. */
export type RawInsight =
  | {
      readonly kind: "printed";
      /** Null if the goroutine works for no node that we know. */
      readonly node: number | null;
      /** True if the node has restarted since the goroutine began. */
      readonly isLeftOver: boolean;
      readonly text: string;
      /** The innermost comes first. The paths begin in the folder that holds the lab's packages. */
      readonly callers: readonly CodeLine[];
    }
  | { readonly kind: "changed"; readonly node: number; readonly values: readonly RawValue[] }
  /** How far the student's code has come at the next record. */
  | {
      readonly kind: "position";
      /** How many statements have begun. */
      readonly statement: number;
      /** The first statement of the step that makes the next record; 0 if no step does. */
      readonly step: number;
      /** The sites that have run for the first time. */
      readonly firstRuns: readonly number[];
    }
  | RawHandlerReturn
  | RawSideEffect
  /** No more records of this kind follow the `count` that were written. */
  | { readonly kind: "limit"; readonly of: (typeof limited)[number]; readonly count: number };

const limited = ["prints", "changes", "handlings", "acts"] as const;

const acts = ["sent", "saved", "applied", "panicked"] as const;

/** A goroutine of a node is about to send a request, to save or to send on applyCh, or it has panicked. */
export interface RawSideEffect {
  readonly kind: "acted";
  readonly act: (typeof acts)[number];
  readonly node: number;
  readonly step: number;
  /** The statement itself, and then those that have called its function. A panic has only the outermost. */
  readonly sites: readonly number[];
  /** The number of the goroutine's newest statement. */
  readonly statement?: number;
}

/** A handler has returned. A site is the position of a statement among those that have probes. */
export interface RawHandlerReturn {
  readonly kind: "handled";
  readonly node: number;
  /** Its first step and its last one. They differ if it has waited for something other than a lock. */
  readonly first: number;
  readonly step: number;
  /** The handler's own last statement. */
  readonly lastSite: number;
  /** All that it has run, also in other functions. */
  readonly sites: readonly number[];
  /** The fields of the reply that it has changed. */
  readonly reply: readonly { readonly name: string; readonly writes: readonly RawWrite[] }[];
}

/** A statement has changed a value. */
export interface RawWrite {
  /** The index or key of the only item that has changed; otherwise empty. */
  readonly index: string;
  /** The whole value after the write. */
  readonly text: string;
  readonly statement: number;
  readonly step: number;
  /** The statement itself, and then those that have called its function. */
  readonly sites: readonly number[];
  /** The step that its goroutine was in before, such as one that has ended with a call. */
  readonly previousStep?: number;
}

export interface CodeLine {
  readonly file: string;
  readonly line: number;
}

export interface RawValue {
  readonly name: string;
  /** The name of the student's own type; empty for a type of Go. */
  readonly type: string;
  /** Empty if the variable is gone. */
  readonly text: string;
  /** Since the variable was read last, oldest first. None if they are not known. */
  readonly writes?: readonly RawWrite[];
}

export function isRawInsight(record: { readonly kind: string }): record is RawInsight {
  return kinds.has(record.kind);
}

const kinds = new Set(["printed", "changed", "position", "handled", "acted", "limit"]);

export interface RecordFieldReader {
  readonly kind: string;
  readonly hasMore: boolean;
  int(): number;
  bool(): boolean;
  text(): string;
}

/** Undefined if the record is of another kind. */
export function decodeInsight(fields: RecordFieldReader): RawInsight | undefined {
  switch (fields.kind) {
    case "p": {
      const [node, isLeftOver, text] = [fields.int(), fields.bool(), fields.text()];
      const callers: CodeLine[] = [];
      while (fields.hasMore) callers.push({ file: fields.text(), line: fields.int() });
      return { kind: "printed", node: node < 0 ? null : node, isLeftOver, text, callers };
    }
    case "c": {
      const node = fields.int();
      const values: RawValue[] = [];
      while (fields.hasMore) {
        const [name, type, text] = [fields.text(), fields.text(), fields.text()];
        values.push({ name, type, text, writes: writesIn(fields) });
      }
      return { kind: "changed", node, values };
    }
    case "k": {
      const [statement, step] = [fields.int(), fields.int()];
      return { kind: "position", statement, step, firstRuns: intsIn(fields) };
    }
    case "h": {
      const [node, first, step] = [fields.int(), fields.int(), fields.int()];
      const [lastSite, sites] = [fields.int(), intsIn(fields)];
      const reply = [];
      while (fields.hasMore) reply.push({ name: fields.text(), writes: writesIn(fields) });
      return { kind: "handled", node, first, step, lastSite, sites, reply };
    }
    case "a": {
      const [name, node, step] = [fields.text(), fields.int(), fields.int()];
      const act = acts.find((each) => each === name);
      return (
        act && { kind: "acted", act, node, step, sites: intsIn(fields), statement: fields.int() }
      );
    }
    case "l": {
      const what = fields.text();
      const of = limited.find((each) => each === what) ?? "changes";
      return { kind: "limit", of, count: fields.int() };
    }
    default:
      return undefined;
  }
}

function intsIn(fields: RecordFieldReader): readonly number[] {
  return Array.from({ length: fields.int() }, () => fields.int());
}

function writesIn(fields: RecordFieldReader): readonly RawWrite[] {
  return Array.from({ length: fields.int() }, () => {
    const [index, text] = [fields.text(), fields.text()];
    return {
      index,
      text,
      statement: fields.int(),
      step: fields.int(),
      sites: intsIn(fields),
      previousStep: fields.int(),
    };
  });
}
