import { inferCommonTemplate } from "./common-template.ts";

/** A key of the file, its value, and the comment above it. */
export type ProposedSetupKey = readonly [
  name: string,
  value: unknown,
  comment?: string | undefined,
];

/** What was found about the nodes. */
export interface FoundNodes {
  readonly count: number;
  /** One command for all, or one for each. */
  readonly commands: readonly string[];
  /** The id of the first node, or that of each. Undefined if no node is told its id. */
  readonly ids: readonly string[] | undefined;
  /** The ports, if the project fixes them, and the file that shows it. */
  readonly fixed:
    | { readonly host: string; readonly ports: readonly number[]; readonly path: string }
    | undefined;
}

/** The keys `nodes`, `address` and `id`. A value that follows no pattern is listed with each node. `source` says where the commands come from. */
export function proposeNodeKeys(
  { count, commands, ids, fixed }: FoundNodes,
  source: string,
): readonly ProposedSetupKey[] {
  const [first = 0] = fixed?.ports ?? [];
  const isRow = fixed?.ports.every((port, index) => port === first + index) ?? true;
  const reason = fixed && `The nodes seem to listen on these ports: see ${fixed.path}.`;
  const id = ids && (ids.length > 1 ? inferCommonTemplate(ids) : idFormOf(ids[0]));
  const hasNames = ids !== undefined && id === undefined;
  const listed = Array.from({ length: count }, (_, node) => {
    const address = isRow ? undefined : `${fixed?.host}:${fixed?.ports[node]}`;
    const command = commands.length > 1 ? commands[node] : undefined;
    if (!hasNames && command === undefined) return address;
    return { id: hasNames ? ids[node] : undefined, address, command };
  });
  const comments = [
    ...(commands.length > 1 ? [`Each node has its own command. ${source}`] : []),
    ...(isRow ? [] : [reason]),
  ];
  const keys: ProposedSetupKey[] = [
    ["nodes", listed.includes(undefined) ? count : listed, comments.join(" ") || undefined],
  ];
  if (fixed !== undefined && isRow)
    keys.push(["address", `${fixed.host}:{index+${first}}`, reason]);
  if (id !== undefined) keys.push(["id", id]);
  return keys;
}

/** The ids of all nodes, from the id of one: `node1` gives `node{number}`. */
function idFormOf(id = "0"): string {
  const [, name, digit] = /^([A-Za-z_-]{0,20})(\d)$/.exec(id) ?? [];
  if (name === undefined) return "{number}";
  return `${name}${digit === "0" ? "{index}" : "{number}"}`;
}
