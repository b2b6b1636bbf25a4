/** Finds the value of a variable in the style sheets: `--term` → `#857607`. */
export type StyleVariables = (name: string) => string | undefined;

/** Replaces `var()` and `color-mix()` in a value of a style sheet. */
export function resolveCssValue(value: string, variables: StyleVariables): string {
  if (!value.includes("(")) return value;
  // The innermost function comes first, so that the outer ones get plain colours.
  const plain = value.replace(/(var|color-mix)\(([^()]*)\)/, (_, name: string, text: string) =>
    name === "var" ? valueOf(text, variables) : mixed(text),
  );
  return plain === value ? value : resolveCssValue(plain, variables);
}

function valueOf(text: string, variables: StyleVariables): string {
  const comma = text.indexOf(",");
  const name = comma < 0 ? text : text.slice(0, comma);
  return variables(name.trim()) ?? (comma < 0 ? "none" : text.slice(comma + 1).trim());
}

/** Mixes two colours: `in srgb, #3b3b3b 78%, #ffffff`. */
function mixed(text: string): string {
  const [, first = "", part = "50", second = ""] =
    /^in srgb, (#\w{6}) ([\d.]+)%, (#\w{6})$/.exec(text) ?? [];
  const [one, other] = [channels(first), channels(second)];
  const share = Number(part) / 100;
  const all = one.map((value, at) => Math.round(value * share + (other[at] ?? 0) * (1 - share)));
  return `#${all.map((value) => value.toString(16).padStart(2, "0")).join("")}`;
}

function channels(colour: string): readonly number[] {
  return [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));
}
