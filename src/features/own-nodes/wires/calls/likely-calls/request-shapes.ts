import type { RequestField } from "../grpc-methods.ts";
import { nameParts } from "./call-names.ts";
import type { CommandForms, ReadOrWrite } from "./command-forms.ts";

export type FieldRole = "key" | "value" | "operation" | "command" | "serial";

const roles: readonly (readonly [FieldRole, RegExp])[] = [
  ["key", /^(?:key|k|keyname|var|variable)$/],
  ["value", /^(?:value|val|v|newvalue)$/],
  ["operation", /^(?:op|operation|action|type|kind|(?:op|operation|command|cmd|request)type)$/],
  ["command", /^(?:command|cmd|request|query|entry|data|payload|message|msg|content|text)$/],
  [
    "serial",
    /^(?:(?:client|request|req|command|cmd)id|(?:seq|sequence|serial)(?:no|num|number)?)$/,
  ],
];

export function fieldRoleOf(name: string): FieldRole | undefined {
  const whole = nameParts(name).join("");
  return roles.find(([, pattern]) => pattern.test(whole))?.[0];
}

export interface RequestShape {
  readonly request: Readonly<Record<string, unknown>>;
  /** True if the request itself says whether it writes or reads. */
  readonly hasVerb: boolean;
}

/** The ways to fill these fields for a write or a read, the likeliest first. Other fields are left out. */
export function requestShapesOf(
  fields: readonly RequestField[],
  intent: ReadOrWrite,
  forms: CommandForms,
): readonly RequestShape[] {
  const usable = fields.filter(({ kind }) => kind !== "other");
  const having = (role: FieldRole) => usable.find(({ name }) => fieldRoleOf(name) === role);
  const serials = usable.filter(({ name }) => fieldRoleOf(name) === "serial");
  const withSerials = (request: object, hasVerb: boolean): RequestShape => ({
    request: { ...request, ...Object.fromEntries(serials.map(({ name }) => [name, "{serial}"])) },
    hasVerb,
  });
  const [key, value, command] = [having("key"), having("value"), having("command")];
  if (key !== undefined) {
    const holder = value ?? (command && !isCommandName(command) ? command : undefined);
    const operation =
      having("operation") ?? (command && isCommandName(command) ? command : undefined);
    const verb = operation && verbFor(operation, intent, forms);
    // The default of an enum may well be DELETE.
    const hasOpenChoice = usable.some((field) => field.kind === "choice" && field !== operation);
    if (hasOpenChoice || (operation !== undefined && verb === undefined)) return [];
    if (intent === "write" && holder === undefined) return [];
    const request = {
      ...(operation && { [operation.name]: verb }),
      [key.name]: "{key}",
      ...(intent === "write" && holder && { [holder.name]: "{value}" }),
    };
    return [withSerials(request, operation !== undefined)];
  }
  const group = usable.find((field) => field.kind === "group");
  if (group !== undefined) {
    return requestShapesOf(group.fields, intent, forms).map(({ request, hasVerb }) =>
      withSerials({ [group.name]: request }, hasVerb),
    );
  }
  const others = usable.filter((field) => !serials.includes(field));
  const only =
    command ?? having("operation") ?? value ?? (others.length === 1 ? others[0] : undefined);
  if (only === undefined || others.some(({ kind }) => kind === "choice")) return [];
  const bare = withSerials({ [only.name]: intent === "write" ? "{value}" : "{key}" }, false);
  if (only.kind === "number" || only === value) return [bare];
  // A program without a word for reading would only store our reads as commands.
  const commands = intent === "read" && forms.verb === undefined ? [] : forms.commands;
  const fitting = commands.filter((each) => only.kind === "any" || typeof each === "string");
  const shapes = fitting.map((each) => withSerials({ [only.name]: each }, true));
  return intent === "read" ? [...shapes, bare] : shapes;
}

/** Beside a key, `command` holds the verb, and `data` holds the value. */
function isCommandName({ name }: RequestField): boolean {
  return /^(?:command|cmd|request|query)$/i.test(name);
}

function verbFor(
  field: RequestField,
  intent: ReadOrWrite,
  forms: CommandForms,
): string | undefined {
  const verbs = intent === "write" ? ["set", "put", "write"] : ["get", "read"];
  if (field.kind === "choice")
    return field.choices.find((choice) => verbs.includes(nameParts(choice).at(-1) ?? ""));
  if (field.kind !== "text" && field.kind !== "any") return undefined;
  return forms.verb ?? (intent === "write" ? "SET" : "GET");
}
