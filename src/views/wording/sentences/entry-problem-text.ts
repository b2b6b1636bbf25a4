import {
  commandOfObject,
  pythonToJson,
  valueText,
  type ObjectCommand,
} from "../../../cluster/index.ts";
import { unreachable } from "../../../raft/index.ts";

export const objectEntryExample = '{"data_id": 2}';

type ParseFailure = Exclude<ObjectCommand, { readonly kind: "command" }>;

/** Why a typed text cannot be an entry. */
export function entryProblemText(problem: ParseFailure, text: string): string {
  switch (problem.kind) {
    case "empty":
      return "An entry cannot be empty. Type something like x=1.";
    case "tooLong":
      return `The entry is too long. The limit is ${problem.limit} characters.`;
    case "tooDeep":
      return "The value is nested too deeply.";
    case "malformed": {
      // The conversion may change a string, so the user sees its result, and we do not just store it.
      const json = commandOfObject(pythonToJson(text));
      return json.kind === "command"
        ? `An entry is JSON, not Python. Type ${valueText(json.command, 200)}.`
        : `This is not a valid JSON object yet. Write it like ${objectEntryExample}, with double quotes.`;
    }
    case "emptyObject":
      return `Only a new leader appends an empty entry. Set a key, as in ${objectEntryExample}.`;
    default:
      return unreachable(problem);
  }
}
