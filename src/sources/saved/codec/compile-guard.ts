import type * as v from "valibot";

type Guard = (value: unknown) => boolean;

/** The public properties of a schema or an action of Valibot. Each has only those of its type. */
interface SchemaNode {
  readonly type: string;
  readonly pipe?: readonly SchemaNode[];
  readonly entries?: Readonly<Record<string, SchemaNode>>;
  readonly wrapped?: SchemaNode;
  readonly item?: SchemaNode;
  readonly options?: readonly (SchemaNode | string)[];
  readonly literal?: unknown;
  readonly requirement?: unknown;
  readonly default?: unknown;
}

/**
 * A fast path for parsed JSON. The guard accepts only values that the schema would return unchanged, and copies
 * nothing. It refuses whatever it does not know, so after a refusal the schema must decide.
 */
export function compileGuard<Schema extends v.GenericSchema>(schema: Schema) {
  const guard = guardOf(schema);
  return (value: unknown): value is v.InferOutput<Schema> => guard(value);
}

const refuse: Guard = () => false;

function guardOf(node: SchemaNode | undefined): Guard {
  if (node === undefined || node.default !== undefined) return refuse;
  const { type, pipe, entries = {}, options = [], literal, requirement } = node;
  if (pipe !== undefined)
    return pipe.map(guardOf).reduce((one, next) => (value) => one(value) && next(value));
  const inner = guardOf(node.wrapped ?? node.item);
  switch (type) {
    case "string":
    case "number":
    case "boolean":
      return (value) => typeof value === type;
    case "literal":
      return (value) => value === literal;
    case "picklist":
      return (value) => options.some((option) => option === value);
    case "safe_integer":
      return Number.isSafeInteger;
    case "finite":
      return Number.isFinite;
    case "min_value":
      return (value) => typeof value === "number" && value >= Number(requirement);
    case "readonly":
      return () => true;
    case "exact_optional":
      return inner;
    case "nullable":
      return (value) => value === null || inner(value);
    case "array":
      return (value) => Array.isArray(value) && value.every(inner);
    case "strict_object":
      return objectGuardOf(entries);
    case "variant": {
      const guards = options.filter((option) => typeof option === "object").map(guardOf);
      return (value) => guards.some((guard) => guard(value));
    }
    default:
      return refuse;
  }
}

function objectGuardOf(entries: Readonly<Record<string, SchemaNode>>): Guard {
  const fields = new Map(
    Object.entries(entries).map(([key, node]) => {
      const isRequired = node.type !== "exact_optional" || node.default !== undefined;
      return [key, { guard: guardOf(node), isRequired }];
    }),
  );
  const required = [...fields.values()].filter(({ isRequired }) => isRequired).length;
  return (value) => {
    if (!isJsonObject(value)) return false;
    let missing = required;
    for (const key in value) {
      const field = fields.get(key);
      if (field === undefined || !field.guard(value[key])) return false;
      if (field.isRequired) missing--;
    }
    return missing === 0;
  };
}

function isJsonObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
