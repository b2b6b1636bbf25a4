import { posix } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { unreachable } from "../../../raft/index.ts";
import type { NodeNumber, IndexNormalizer, Insight } from "../../message-checks/index.ts";
import type { VariableWrite } from "../../../trace/index.ts";
import { ConstantNames } from "./constant-names.ts";
import type { CodeLine, RawInsight, RawValue } from "./insight-records.ts";
import type { ProbedStatement } from "../lines/probed-statement.ts";
import { StudentCode } from "../lab/student-code.ts";
import type { StudentFunction } from "../lab/student-function.ts";

/** The source that names the values of variables and the lines that print. */
export interface InsightSource {
  readonly raft: StudentCode;
  /** In a lab on top of Raft, this has the service, too. */
  readonly all: StudentCode;
  /** The path to the folder of the tests, from the folder that holds the lab's packages. */
  readonly tests: string;
  /** Those that have probes, by their sites. */
  readonly statements?: readonly ProbedStatement[];
}

interface Cluster {
  readonly counting: IndexNormalizer;
  isRunning(node: NodeNumber): boolean;
}

const noCode = new StudentCode(new Map());

/** To find the names takes longer than a short test, and all seeds of a search have the same code. */
const namesOfCode = new WeakMap<StudentCode, ConstantNames>();

const limitTexts = {
  prints: (count: string) =>
    `The run shows only the first ${count} prints. The output has them all.`,
  changes: (count: string) =>
    `The run shows only the first ${count} changes of your variables, and no variables after them.`,
  handlings: (count: string) =>
    `The lines that your handlers ran are recorded only for the first ${count} requests.`,
  acts: (count: string) =>
    `The lines that sent, saved and applied are recorded only for the first ${count} times.`,
};

/** Puts the prints and the variables of a recording into the student's words. */
export class InsightReader {
  readonly #source: InsightSource;
  readonly #missing: string[] = [];
  /** Whether each line that has printed only passes a text on. */
  readonly #isWrapper = new Map<string, boolean>();

  constructor(source: InsightSource = { raft: noCode, all: noCode, tests: "" }) {
    this.#source = source;
  }

  /** The limits that were reached, as sentences for the user. */
  get missing(): readonly string[] {
    return this.#missing;
  }

  take(record: RawInsight, cluster: Cluster): Insight | undefined {
    switch (record.kind) {
      case "printed": {
        const { node } = record;
        const [text, location] = [plainText(record.text), this.#locationOf(record.callers)];
        if (text === "" || location === undefined) return undefined;
        const isLeftOver = record.isLeftOver || (node !== null && !cluster.isRunning(node));
        return { kind: "printed", node, isLeftOver, text, ...location };
      }
      case "changed": {
        const { node, values } = record;
        if (!cluster.isRunning(node)) return undefined;
        const { raft } = this.#source;
        const names = namesOfCode.get(raft) ?? new ConstantNames(raft.roots);
        namesOfCode.set(raft, names);
        // A variable may go and come in one record, if two roles have a field of one name.
        const texts = new Map(values.map((value) => [value.name, names.textOf(value)]));
        const changes = [...texts].map(([name, text]) => [name, text || null] as const);
        const writes = values.flatMap((value) => this.#writesOf(value));
        return { kind: "variablesChanged", node, changes, writes, normalizer: cluster.counting };
      }
      case "position":
        return { kind: "position", statement: record.statement, step: record.step };
      case "handled":
      case "acted":
        return undefined;
      case "limit":
        this.#missing.push(limitTexts[record.of](record.count.toLocaleString("en-US")));
        return record.of === "changes" ? { kind: "variablesEnded" } : undefined;
      default:
        return unreachable(record);
    }
  }

  #writesOf({ name, writes = [] }: RawValue): readonly VariableWrite[] {
    return writes.flatMap(({ index, statement, step, sites: [site = -1] }) => {
      const { file, line } = this.#source.statements?.[site] ?? {};
      if (file === undefined || line === undefined) return [];
      return [{ name, ...(index !== "" && { index }), file, line, statement, step }];
    });
  }

  /** The innermost line that does more than pass a text on. */
  #locationOf(callers: readonly CodeLine[]): CodeLine | undefined {
    const { tests } = this.#source;
    const locations = callers.map(({ file, line }) => {
      return { file: posix.relative(`/${tests}`, `/${file}`), line };
    });
    return locations.find((location) => !this.#passesOn(location)) ?? locations[0];
  }

  #passesOn({ file, line }: CodeLine): boolean {
    const key = `${file}:${line}`;
    let isWrapper = this.#isWrapper.get(key);
    if (isWrapper === undefined) {
      const { files } = this.#source.all;
      const owner = this.#source.all.functionAt(file, line);
      // Another package, such as a logger or labgob, prints on behalf of its caller.
      const isForeign = file.includes("/") && !files.includes(file) && !file.includes("/tester1/");
      isWrapper = isForeign || (owner !== undefined && isPrinter(owner));
      this.#isWrapper.set(key, isWrapper);
    }
    return isWrapper;
  }
}

/** Whether a function is like `DPrintf`: it takes any values, or it takes a text and has the name of a printer. */
function isPrinter({ name, parameters }: StudentFunction): boolean {
  const types = parameters.map(({ type }) => type);
  if (types.some((type) => /^\.\.\.(?:interface|any$|string$)/.test(type))) return true;
  if (name === "Write") return types.join() === "[]byte";
  return types.includes("string") && /print|debug|trace|info|warn|log|say|assert/i.test(name);
}

/** Without colours, and without the date that Go's package `log` puts first: the event has its moment. */
function plainText(text: string): string {
  return stripVTControlCharacters(text)
    .replace(/^(?:\d{4}\/\d\d\/\d\d )?(?:\d\d:\d\d:\d\d(?:\.\d{6})? )?/, "")
    .trimEnd();
}
