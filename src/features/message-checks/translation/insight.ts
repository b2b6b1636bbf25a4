import type { NodeNumber } from "../observed/index.ts";
import type { VariableChange, VariableWrite } from "../../../trace/index.ts";
import type { IndexNormalizer } from "./index-normalizer.ts";

/** What the trace gets from inside the program. The rules see only the variables of Figure 2. */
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
      readonly writes?: readonly VariableWrite[];
      readonly normalizer: Pick<IndexNormalizer, "commonShift" | "commitIndexOf">;
    }
  /** The next events get these numbers. A step of 0 is not known. */
  | { readonly kind: "position"; readonly statement: number; readonly step: number }
  /** From now on we do not know the variables of any node. */
  | { readonly kind: "variablesEnded" };
