import { basename } from "node:path";
import * as v from "valibot";
import type { ProbedStatement } from "../lines/probed-statement.ts";
import type { DebuggedRun } from "./debugged-run.ts";
import type { Halt, StudentThread } from "./debuggee-protocol.ts";

/** A part of the struct `Raft` of one life of a node. */
export interface WatchedField {
  /** As the user reads it, such as `nextIndex[1]`. */
  readonly name: string;
  readonly life: number;
  readonly path: readonly string[];
}

const scopesSchema = v.object({
  scopes: v.array(v.looseObject({ variablesReference: v.number() })),
});
const variablesSchema = v.object({
  variables: v.array(
    v.looseObject({
      name: v.string(),
      type: v.optional(v.string(), ""),
      evaluateName: v.optional(v.string(), ""),
      variablesReference: v.optional(v.number(), 0),
      indexedVariables: v.optional(v.number(), 0),
    }),
  ),
});

type ShownVariable = v.InferOutput<typeof variablesSchema>["variables"][number];

const noCalls = "The debugger cannot call functions, because that would change the run.";

/** Handles DAP's requests about one stop. Delve's numbers for frames and variables hold only that long. */
export class StopInspector {
  readonly run: DebuggedRun;
  readonly halt: Halt;
  readonly #statements: readonly ProbedStatement[];
  readonly #threadOfFrame = new Map<number, StudentThread>();
  readonly #frameOfReference = new Map<number, number | undefined>();
  readonly #children = new Map<number, readonly ShownVariable[]>();

  constructor(run: DebuggedRun, halt: Halt, statements: readonly ProbedStatement[]) {
    [this.run, this.halt, this.#statements] = [run, halt, statements];
  }

  /** A thread's id is the same after a step back. */
  get threads(): readonly { readonly id: number; readonly name: string }[] {
    const all = [this.halt.thread, ...this.halt.others].toSorted((one, other) => {
      return (
        one.group.localeCompare(other.group) ||
        (one.node ?? -1) - (other.node ?? -1) ||
        one.serial - other.serial
      );
    });
    return all.map(({ serial, node, group, isLeftOver, entry }) => {
      const job = this.#statements[entry]?.function || "package variables";
      const owner = `${group && `group ${group}, `}node ${node}${isLeftOver ? " before its crash" : ""}`;
      return { id: serial, name: node === null ? job : `${owner} · ${job}` };
    });
  }

  /** The one that has stopped, unless the id names another. */
  thread(id: number | undefined): StudentThread {
    return this.halt.others.find(({ serial }) => serial === id) ?? this.halt.thread;
  }

  async stack(threadId: number | undefined, from: number, count: number) {
    const thread = this.thread(threadId);
    const frames = await this.run.framesOf(thread.goroutine, Math.max(thread.depth, 1));
    for (const { id } of frames) this.#threadOfFrame.set(id, thread);
    const wanted = frames.slice(from, count === 0 ? undefined : from + count);
    const stackFrames = wanted.map(({ id, name, path, line, hasProbes }) => {
      const source = { name: basename(path), path };
      return {
        id,
        name,
        source,
        line,
        column: 0,
        ...(!hasProbes && { presentationHint: "subtle" }),
      };
    });
    return { stackFrames, totalFrames: frames.length };
  }

  async scopes(frameId: number) {
    const body = v.parse(scopesSchema, await this.run.delve.request("scopes", { frameId }));
    for (const scope of body.scopes) this.#frameOfReference.set(scope.variablesReference, frameId);
    return body;
  }

  async variables(wanted: { readonly variablesReference: number }) {
    const { variablesReference: reference } = wanted;
    let variables = await this.#variablesIn(wanted);
    // Delve shows `rf` as a pointer with one nameless child, which has the fields.
    const [only, second] = variables;
    const isStruct =
      only?.name === "" && only.variablesReference > 0 && only.indexedVariables === 0;
    if (isStruct && second === undefined) {
      variables = await this.#variablesIn({ variablesReference: only.variablesReference });
    }
    // These are the results that have no name in the student's code.
    variables = variables.filter(
      ({ name }) => !["raftlab", "(raftlab", "~"].some((ours) => name.startsWith(ours)),
    );
    const frame = this.#frameOfReference.get(reference);
    for (const each of variables) this.#frameOfReference.set(each.variablesReference, frame);
    this.#children.set(reference, [...variables, ...(this.#children.get(reference) ?? [])]);
    return { variables };
  }

  async evaluate(expression: string, frameId: number | undefined, context?: string) {
    const [word, next] = expression.trim().split(/\s+/, 2);
    if (word === "call" && next !== undefined) throw new Error(noCalls);
    // Delve's own innermost frame is a probe.
    const frame = frameId ?? (await this.run.frameOf(this.halt));
    const value = await this.run.evaluate(expression, frame, context).catch((error: unknown) => {
      const isCall = error instanceof Error && error.message.includes("without using 'call'");
      throw isCall ? new Error(noCalls) : error;
    });
    this.#frameOfReference.set(value.variablesReference, frame);
    return value;
  }

  /** Delve looks for a variable that is set in its own innermost frame. So we name it by its address. */
  async setVariable(reference: number, name: string, expression: string) {
    const variable = this.#children.get(reference)?.find((each) => each.name === name);
    if (!variable?.evaluateName) throw new Error(`${name} cannot be set.`);
    const frame = this.#frameOfReference.get(reference);
    const value = plainValue((await this.evaluate(expression, frame)).result);
    if (value !== "true" && value !== "false" && Number.isNaN(Number(value))) {
      throw new Error("Only a number, true or false can be set.");
    }
    const address = await this.evaluate(`uintptr(&${variable.evaluateName})`, frame);
    const pointer = `(*${JSON.stringify(variable.type)})(${plainValue(address.result)})`;
    const { variablesReference } = await this.evaluate(pointer, frame);
    const [target] = await this.#variablesIn({ variablesReference });
    await this.run.delve.request("setVariable", { variablesReference, name: target?.name, value });
    this.run.alteredAt ??= this.halt.statement + (this.halt.isLeaving ? 1 : 0);
    return { value: (await this.evaluate(variable.evaluateName, frame)).result };
  }

  /** The field that an expression names. An index in it has its value of now. */
  async fieldOf(expression: string, frameId: number | undefined): Promise<WatchedField> {
    const { life } = this.#threadOfFrame.get(frameId ?? -1) ?? this.halt.thread;
    const [root, ...rest] = partsOf(expression);
    const local = root && (await this.evaluate(root.text, frameId).catch(() => undefined));
    const isNode = local === undefined ? root?.text === "rf" : local.type.endsWith(".Raft");
    const parts = isNode ? rest : root && local === undefined ? [root, ...rest] : [];
    if (parts[0]?.isIndex !== false || life === 0) {
      const examples = "such as rf.votedFor or rf.nextIndex[1]";
      throw new Error(`Go to the Last Write needs a field of your Raft, ${examples}.`);
    }
    const path: string[] = [];
    let name = "";
    for (const { text, isIndex } of parts) {
      const key = isIndex ? plainValue((await this.evaluate(text, frameId)).result) : text;
      name += isIndex ? `[${key}]` : name === "" ? key : `.${key}`;
      path.push(key);
    }
    return { name, life, path };
  }

  async #variablesIn(wanted: object): Promise<readonly ShownVariable[]> {
    return v.parse(variablesSchema, await this.run.delve.request("variables", wanted)).variables;
  }
}

/** Delve writes a constant like `Leader (2)`, and a number without a sign like `2 = 0x2`. */
function plainValue(shown: string): string {
  if (shown.startsWith('"')) return shown;
  if (shown.endsWith(")")) return shown.slice(shown.lastIndexOf("(") + 1, -1);
  return shown.split(" = ", 1)[0] ?? "";
}

/** The names and indexes of an expression like `(*rf).log[i+1].Term`; none if it has another form. */
function partsOf(expression: string): readonly { text: string; isIndex: boolean }[] {
  let part = { text: "", isIndex: false };
  const parts = [part];
  let depth = 0;
  for (const sign of expression) {
    if (sign === "]" && --depth === 0) parts.push((part = { text: "", isIndex: false }));
    else if (sign === "[" && depth++ === 0) parts.push((part = { text: "", isIndex: true }));
    else if (depth > 0) part.text += sign;
    else if (sign === ".") parts.push((part = { text: "", isIndex: false }));
    else if (/[\p{L}\p{N}_]/u.test(sign)) part.text += sign;
    else if (!"() ".includes(sign) && (sign !== "*" || parts.length > 1 || part.text !== ""))
      return [];
  }
  return depth === 0 ? parts.filter(({ text }) => text !== "") : [];
}
