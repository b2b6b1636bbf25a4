import type { BookRuleId, Finding, SourceLocation } from "../../../rules/index.ts";
import { idOf } from "../../message-checks/index.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { StudentFunction } from "../lab/student-function.ts";
import { handlerNamed } from "./handlers.ts";
import { functionLocation } from "./source-locations.ts";

/** The rules that one reply breaks by itself. For any other, a reply only shows an earlier mistake. */
const rulesOfReplies: readonly (BookRuleId | null)[] = [
  "conflict-is-removed",
  "entries-are-saved",
  "late-request-keeps-log",
  "leader-accepts-commands",
  "old-terms-are-refused",
  "one-vote-per-term",
  "start-returns-index",
  "start-returns-term",
  "up-to-date-log-gets-vote",
  "vote-for-up-to-date-log",
  "vote-is-saved",
];

/** The function whose reply has broken the rule. The call names it, so it is known without the lines that ran. */
export function replyingFunctionLocations(
  finding: Finding,
  code: StudentCode,
): readonly SourceLocation[] {
  const owner = rulesOfReplies.includes(finding.rule)
    ? replyingFunctionOf(finding, code)
    : undefined;
  return owner === undefined ? [] : [{ ...functionLocation(owner), did: { kind: "returned" } }];
}

function replyingFunctionOf(finding: Finding, code: StudentCode): StudentFunction | undefined {
  const { clues: [clue] = [], node } = finding;
  const at = finding.movedFrom ?? finding.at;
  if (clue?.kind === "start") return code.start;
  if (clue?.kind !== "handler" || at.kind !== "sent" || node === undefined) return undefined;
  const isOwnReply = at.node === idOf(node) && at.message.kind.endsWith("Reply");
  return isOwnReply ? handlerNamed(clue.method, code) : undefined;
}
