import {
  commandOfObject,
  pythonToJson,
  valueText,
  type ObjectCommand,
} from "../../../cluster/index.ts";
import { unreachable } from "../../../raft/index.ts";
import type { Translate } from "../index.ts";

export const objectEntryExample = '{"data_id": 2}';

type ParseFailure = Exclude<ObjectCommand, { readonly kind: "command" }>;

/** Why a typed text cannot be an entry. */
export function entryProblemText(problem: ParseFailure, text: string, t: Translate): string {
  switch (problem.kind) {
    case "empty":
      return t("An entry cannot be empty. Type something like x=1.");
    case "tooLong":
      return t("The entry is too long. The limit is {0} characters.", problem.limit);
    case "tooDeep":
      return t("The value is nested too deeply.");
    case "malformed": {
      // The conversion may change a string, so the user sees its result, and we do not just store it.
      const json = commandOfObject(pythonToJson(text));
      return json.kind === "command"
        ? t("An entry is JSON, not Python. Type {0}.", valueText(json.command, 200))
        : t(
            "This is not a valid JSON object yet. Write it like {0}, with double quotes.",
            objectEntryExample,
          );
    }
    case "emptyObject":
      return t(
        "Only a new leader appends an empty entry. Set a key, as in {0}.",
        objectEntryExample,
      );
    default:
      return unreachable(problem);
  }
}
