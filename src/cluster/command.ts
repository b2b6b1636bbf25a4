import { invariant } from "../raft/index.ts";
import {
  depthLimit,
  isDeeperThan,
  memberTextsOf,
  objectText,
  reformat,
  stringText,
} from "./python-json.ts";
import { recentCommands } from "./recent-commands.ts";

/** The longest command, in characters. Commands are ASCII, so this is also their length in bytes. */
export const commandLimit = 64 * 1024;

/** If the user types a text without a name, it is stored under this name. */
const defaultName = "data";

/** A command, or the reason why the text is no command. */
export type CommandText =
  | { readonly kind: "command"; readonly command: string }
  | { readonly kind: "empty" }
  | { readonly kind: "tooLong"; readonly limit: number }
  | { readonly kind: "tooDeep" };

/**
 * Makes a command from the text that a user has typed.
 *
 * `NAME=VALUE` sets NAME, which is the part before the first `=`. If VALUE is valid JSON, it is stored as
 * JSON. Otherwise it is stored as a string, so `n=007` and `n=1e400` set strings. Any other text sets `data`
 * to that text. White space around NAME, around VALUE and around the whole text is removed.
 */
export function commandOf(text: string): CommandText {
  const whole = text.trim();
  if (whole === "") return { kind: "empty" };

  const equals = whole.indexOf("=");
  const name = whole.slice(0, Math.max(0, equals)).trim();
  if (name === "") return assignmentCommand(defaultName, stringTextWithinLimit(whole));

  const value = whole.slice(equals + 1).trim();
  // The command is nested one level deeper than its value. We also refuse text that only looks like deeply
  // nested JSON, because only parsing could show the difference.
  if (/^[[{]/.test(value) && isDeeperThan(depthLimit - 1, value)) return { kind: "tooDeep" };
  return assignmentCommand(name, reformat(value) ?? stringTextWithinLimit(value));
}

/** The command that a JSON object is, or the reason why the text is no command. */
export type ObjectCommand =
  | CommandText
  | { readonly kind: "malformed" }
  /** A node's `.log` could not tell `{}` from a leader's empty entry. */
  | { readonly kind: "emptyObject" };

/** Takes a JSON object as the command itself, as raftos does: `{"data_id": 2}` sets `data_id`. */
export function commandOfObject(text: string): ObjectCommand {
  const tooLong = { kind: "tooLong", limit: commandLimit } as const;
  if (text.length > commandLimit) return tooLong;
  if (isDeeperThan(depthLimit, text)) return { kind: "tooDeep" };
  const members = memberTextsOf(text.trim());
  if (members === undefined) return { kind: "malformed" };
  if (members.size === 0) return { kind: "emptyObject" };
  const command = objectText(members);
  return command.length > commandLimit ? tooLong : { kind: "command", command };
}

/** Whether this text can be a command in a log: a JSON object that `reformat` accepts. */
export function isCommand(text: string): boolean {
  return recentCommands.membersOf(text) !== undefined;
}

/**
 * The names that a command sets, to be shown in a line of text. Several names are separated by commas.
 * Control and format characters are escaped, because they could break the line or change its direction.
 */
export function nameOf(command: string): string {
  return Array.from(membersOfCommand(command).keys(), visible).join(", ");
}

/** The values that a command sets, by name. */
export function membersOfCommand(command: string): ReadonlyMap<string, string> {
  const members = recentCommands.membersOf(command);
  invariant(members !== undefined, "every command is a JSON object");
  return members;
}

function assignmentCommand(name: string, value: string | undefined): CommandText {
  // The name is measured first: with its escapes, a very long name would not fit into any JavaScript string.
  if (value !== undefined && name.length <= commandLimit) {
    const command = objectText(new Map([[name, value]]));
    if (command.length <= commandLimit) return { kind: "command", command };
  }
  return { kind: "tooLong", limit: commandLimit };
}

/** The text as a JSON string; undefined if the text itself is too long already. */
function stringTextWithinLimit(text: string): string | undefined {
  return text.length > commandLimit ? undefined : stringText(text);
}

/** Escapes control and format characters, because they could break a line of text or change its direction. */
export function visible(name: string): string {
  return name.replace(/[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu, (found) =>
    stringText(found).slice(1, -1),
  );
}
