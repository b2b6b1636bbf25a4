import { realpath } from "node:fs/promises";
import { relative, sep } from "node:path";
import { errorText } from "../../../platform/node/index.ts";
import type { DebugProgram } from "./debug-program.ts";
import type { DebuggedRun } from "./debugged-run.ts";
import type { Halt } from "./debuggee-protocol.ts";

export interface RequestedBreakpoint {
  readonly line: number;
  readonly condition?: string | undefined;
  readonly logMessage?: string | undefined;
}

interface PlacedBreakpoint {
  readonly site: number;
  /** Empty if it has none. */
  readonly condition: string;
}

/** A breakpoint has stopped the program. `note` says that its condition is wrong. */
export interface BreakpointHit {
  readonly note?: string;
}

/** The student's breakpoints. Each belongs to a statement with a probe, so that each stop has a number. */
export class StudentBreakpoints {
  readonly #built: DebugProgram;
  readonly #byFile = new Map<string, readonly PlacedBreakpoint[]>();

  constructor(built: DebugProgram) {
    this.#built = built;
  }

  /** Replaces those of a file, and responds as DAP does. A line without a statement stands for the next one. */
  async set(path: string, wanted: readonly RequestedBreakpoint[]): Promise<readonly object[]> {
    const real = (each: string) => realpath(each).catch(() => each);
    const file = relative(await real(this.#built.lab.folder), await real(path)).replaceAll(
      sep,
      "/",
    );
    const own = [...this.#built.program.statements.entries()].filter(
      ([, each]) => each.file === file,
    );
    const placed: PlacedBreakpoint[] = [];
    const responses = wanted.map(({ line, condition = "", logMessage = "" }) => {
      const [site, statement] =
        own.find(([, each]) => each.line === line) ??
        own.find(([, each]) => each.lastLine >= line) ??
        [];
      if (site === undefined) {
        return {
          verified: false,
          message: "The debugger stops only at the statements of your own code.",
        };
      }
      if (logMessage !== "") {
        return {
          verified: false,
          message: "Add a print instead of a logpoint: a print does not change the run.",
        };
      }
      placed.push({ site, condition: condition.trim() });
      return { verified: true, line: statement?.line };
    });
    this.#byFile.set(file, placed);
    return responses;
  }

  /** The sites, as a stop request has them. */
  get sites() {
    const sitesOf = (hasCondition: boolean) => {
      const chosen = this.#all.filter(({ condition }) => (condition !== "") === hasCondition);
      return chosen.map(({ site }) => site).toSorted((one, other) => one - other);
    };
    return { breakpoints: sitesOf(false), conditional: sitesOf(true) };
  }

  /** Undefined if the halt is at no breakpoint, or if the condition is false. */
  async hitAt(run: DebuggedRun, halt: Halt): Promise<BreakpointHit | undefined> {
    for (const { condition } of this.#all.filter(({ site }) => site === halt.site)) {
      if (condition === "") return {};
      const evaluation = await run.evaluate(condition, await run.frameOf(halt)).then(
        ({ result }) => result,
        (error: unknown) => ({ why: errorText(error) }),
      );
      if (evaluation === "true") return {};
      if (evaluation === "false") continue;
      const why = typeof evaluation === "string" ? `Its value is ${evaluation}` : evaluation.why;
      return { note: `The condition "${condition}" is neither true nor false here. ${why}.` };
    }
    return undefined;
  }

  get #all(): readonly PlacedBreakpoint[] {
    return [...this.#byFile.values()].flat();
  }
}
