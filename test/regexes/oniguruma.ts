/**
 * Translates a pattern of a grammar for JavaScript's engine, because the tool knows no other. Returns
 * undefined if JavaScript has no such syntax. Both engines backtrack in the same way, so what the tool
 * finds is also true of the original.
 *
 * A grammar sees one line at a time. So `\G`, the end of the previous match, can become `^`.
 */
export function asJavaScript(source: string): string | undefined {
  if (onlyOniguruma.some((pattern) => pattern.test(withoutEscapedBackslashes(source)))) {
    return undefined;
  }
  const translated = source.replace(/\\(.)/g, (escape, letter: string) => same[letter] ?? escape);
  try {
    return new RegExp(translated).source;
  } catch {
    return undefined;
  }
}

/** Escapes of Oniguruma that JavaScript writes in another way. */
const same: Readonly<Record<string, string>> = {
  G: "^",
  A: "^",
  z: "$",
  Z: "$",
  h: "[0-9a-fA-F]",
  H: "[^0-9a-fA-F]",
};

/** Syntax that has another meaning in JavaScript, or none. */
const onlyOniguruma: readonly RegExp[] = [
  /\\[RXKgkpP]/,
  /\\x\{/,
  // Atomic groups, options inside a pattern, comments, absent operators.
  /\(\?(?![:=!]|<[=!a-zA-Z])/,
  /\[\[:|&&/,
  // Possessive quantifiers. JavaScript refuses them with "Nothing to repeat".
  /[*+?}]\+/,
  // A reference such as \1 may mean a group in the `begin` pattern of the same rule, which is not known
  // here.
  /\\[1-9]/,
];

function withoutEscapedBackslashes(source: string): string {
  return source.replaceAll("\\\\", "");
}
