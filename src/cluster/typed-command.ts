import { memberTextsOf } from "./python-json.ts";
import { shortened, valueText } from "./value-text.ts";

/** A command as a user types it: `x=1`. A long command is cut to `maxLength` characters. */
export function typedCommand(command: string, maxLength: number): string {
  const members = memberTextsOf(command);
  if (members === undefined || members.size === 0)
    return withoutControls(shortened(command, maxLength));
  const parts: string[] = [];
  let length = 0;
  for (const [name, value] of members) {
    if (length > maxLength) break;
    const part = `${withoutControls(shortened(name, maxLength))}=${valueText(value, maxLength)}`;
    parts.push(part);
    length += part.length;
  }
  return shortened(parts.join(", "), maxLength);
}

/** Replaces control characters, because they would turn or hide the text around them. */
function withoutControls(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu, "�");
}
