/** A goroutine in the stacks that Go prints. */
export interface Goroutine {
  readonly id: number;
  /** Go's word for what it does, such as `running` or `chan send`. */
  readonly state: string;
  /** The innermost call comes first. */
  readonly frames: readonly StackFrame[];
}

export interface StackFrame {
  /** The function with its package, such as `6.824/raft.(*Raft).ticker`. */
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** The first parameter, which is the receiver of a method; undefined if Go is not sure of its value. */
  readonly receiver: number | undefined;
}

export function parseGoroutines(stacks: string): readonly Goroutine[] {
  return stacks.split("\n\n").flatMap((stack) => {
    const [first = "", ...lines] = stack.split("\n");
    const head = parseGoroutineHeader(first);
    return head === undefined ? [] : [{ ...head, frames: parseStackFrames(lines) }];
  });
}

/** Reads a line such as `goroutine 7 [chan send, 2 minutes]:`. */
export function parseGoroutineHeader(line: string): Omit<Goroutine, "frames"> | undefined {
  const [, id, state] = /^goroutine (\d+) [^[]*\[([^\],(]+)/.exec(line) ?? [];
  return state === undefined ? undefined : { id: Number(id), state: state.trim() };
}

/** Each frame has two lines: the call, and its location. Lines that the program printed meanwhile are skipped. */
export function parseStackFrames(lines: readonly string[]): readonly StackFrame[] {
  const frames: StackFrame[] = [];
  let call = "";
  for (const line of lines) {
    if (line.startsWith("created by ")) break;
    const text = line.trim();
    const ending = text.lastIndexOf(".go:");
    if (ending === -1 || !/^\s/.test(line)) {
      if (text.endsWith(")") && text.includes("(")) call = text;
      continue;
    }
    const open = call.lastIndexOf("(");
    if (open === -1) continue;
    const receiver = /^\((0x[\da-f]+)[,)]/.exec(call.slice(open))?.[1];
    frames.push({
      name: call.slice(0, open),
      file: text.slice(0, ending + ".go".length),
      line: Number.parseInt(text.slice(ending + ".go:".length), 10),
      receiver: receiver === undefined ? undefined : Number(receiver),
    });
    call = "";
  }
  return frames;
}
