import type { NodeNumber } from "../../rules/observed/index.ts";
import type { VariableChange } from "../../trace/index.ts";
import type { IndexCounting } from "./index-counting.ts";

/** What the trace gets from inside the program. The rules never see it, so it can accuse nobody. */
export type Insight =
  | {
      readonly kind: "printed";
      readonly node: NodeNumber | null;
      readonly isLeftOver: boolean;
      readonly text: string;
      readonly file: string;
      readonly line: number;
    }
  | {
      readonly kind: "variablesChanged";
      readonly node: NodeNumber;
      readonly changes: readonly VariableChange[];
      readonly counting: Pick<IndexCounting, "commonShift" | "commitIndexOf">;
    }
  /** From now on we do not know the variables of any node. */
  | { readonly kind: "variablesEnded" };
