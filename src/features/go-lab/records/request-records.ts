import type { CodeLine, RecordFieldReader } from "./insight-records.ts";

/** A step of a request in a lab on top of Raft. `recorder/requests.go` writes it. */
export type RawRequestStep = {
  readonly kind: "request";
  /** That of a call through the network. The call of a clerk has a negative number. */
  readonly id: number;
} & (
  | {
      readonly step: "asked";
      /** Counted from 1; 0 if the test itself calls `Submit`. */
      readonly clerk: number;
      readonly goroutine: number;
      readonly method: string;
      readonly values: readonly string[];
    }
  | { readonly step: "answered"; readonly exit: CodeLine; readonly values: readonly string[] }
  /** The call through the network is a try of this request. */
  | { readonly step: "tried"; readonly request: number }
  | { readonly step: "entered"; readonly goroutine: number }
  /** A handler or `Submit` has returned at this line. */
  | { readonly step: "left"; readonly exit: CodeLine }
  /** `Start` has returned. `id` is 0 if its goroutine works for no request. */
  | {
      readonly step: "proposed";
      readonly life: number;
      readonly isLeader: boolean;
      readonly index: number;
      readonly term: number;
      readonly command: string;
    }
);

export function decodeRequestStep(fields: RecordFieldReader): RawRequestStep | undefined {
  const [kind, step, id] = ["request", fields.text(), fields.int()] as const;
  const exit = () => ({ file: fields.text(), line: fields.int() });
  switch (step) {
    case "asked": {
      const [clerk, goroutine, method] = [fields.int(), fields.int(), fields.text()];
      return { kind, step, id, clerk, goroutine, method, values: textsIn(fields) };
    }
    case "answered":
      return { kind, step, id, exit: exit(), values: textsIn(fields) };
    case "tried":
      return { kind, step, id, request: fields.int() };
    case "entered":
      return { kind, step, id, goroutine: fields.int() };
    case "left":
      return { kind, step, id, exit: exit() };
    case "proposed": {
      const [life, isLeader] = [fields.int(), fields.bool()];
      const [index, term, command] = [fields.int(), fields.int(), fields.text()];
      return { kind, step, id, life, isLeader, index, term, command };
    }
    default:
      return undefined;
  }
}

function textsIn(fields: RecordFieldReader): readonly string[] {
  const texts: string[] = [];
  while (fields.hasMore) texts.push(fields.text());
  return texts;
}
