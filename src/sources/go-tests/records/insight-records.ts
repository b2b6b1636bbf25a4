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
  /** No more records of this kind follow the `count` that were written. */
  | { readonly kind: "limit"; readonly of: "prints" | "changes"; readonly count: number };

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
}

export function isRawInsight(record: { readonly kind: string }): record is RawInsight {
  return record.kind === "printed" || record.kind === "changed" || record.kind === "limit";
}

interface InsightFields {
  readonly kind: string;
  readonly hasMore: boolean;
  int(): number;
  bool(): boolean;
  text(): string;
}

/** Undefined if the record is of another kind. */
export function insightIn(fields: InsightFields): RawInsight | undefined {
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
        values.push({ name: fields.text(), type: fields.text(), text: fields.text() });
      }
      return { kind: "changed", node, values };
    }
    case "l": {
      const of = fields.text() === "prints" ? "prints" : "changes";
      return { kind: "limit", of, count: fields.int() };
    }
    default:
      return undefined;
  }
}
